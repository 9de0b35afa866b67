service "shop" {
  check {
    path="/ready"
  }
  name = "${var.name}" # shown in logs
  protocol = true ? "https" : "http"
  timeout = 2 * "30s"
}
