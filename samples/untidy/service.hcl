service web {
  check {
    path = "/health"
  }

  # Shown in logs.
  name = "${var.name}"
  kind = true ? "http" : "grpc"
}
