variable "image" {
  type = string
}

job "web" {
  type = "servise"

  group "frontend" {
    count=2

    task "server" {
      driver = "docker"

      config {
        image = var.imgae
      }

      resources {
        cpu    = 200
        memroy = 256
      }
    }
  }
}
