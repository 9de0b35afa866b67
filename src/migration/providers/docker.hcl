release "4.0.0" {
  source = "https://registry.terraform.io/providers/kreuzwerker/docker/4.0.0/docs/resources/service"

  migration "network-by-id" {
    blocks = ["resource.docker_service.*.task_spec.networks_advanced"]
    from   = "name"
    to     = "id"
    help   = "use the network's ID: a name replaces the service on every apply"
    reference {
      types = ["docker_network"]
      from  = "id"
      to    = "id"
    }
  }

  migration "network-by-name" {
    blocks = ["resource.docker_service.*.task_spec.networks_advanced"]
    from   = "name"
    to     = "id"
    reference {
      types = ["docker_network"]
      from  = "name"
      to    = "id"
    }
  }
}
