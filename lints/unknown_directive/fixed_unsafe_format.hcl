# rf-fmt: skip
ports = [80,  8080]

# rf-fmt: off
hosts = ["a",  "b", /* rf-fmt: skip */ "c"]

service "web" {
  tags = {
    team  = "network"
    # rf-fmt: skip
  }
  # rf-fmt:

  // rf-fmt: skip

  name =  "b"
  /* rf-fmt: skip */
}
