variable "TAG" {
  default = "latest"
}

group "default" {
  targets = ["api", "wroker"]
}

target "api" {
  dockerfile = "api.Dockerfile"
  tags = ["shop/api:${TAG}"]
}

target "worker" {
  inherits = ["api"]
  tags     = ["shop/worker:${TAGS}"]
}
