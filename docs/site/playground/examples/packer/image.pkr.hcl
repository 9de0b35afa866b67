variable "greeting" {
  type = string
  default = "hello"
}

source "null" "base" {
  communicator = "none"
}

build {
  sources = ["source.null.bsae"]

  provisioner "shell-local" {
    inline = ["echo ${var.greting}"]
  }
}
