service "web" {
  check {
    path = "/health"
  }
  name = "${var.name}" # shown in logs
  port = (8080)
}
