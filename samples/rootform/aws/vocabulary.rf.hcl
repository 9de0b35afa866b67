# Concepts have general names instead of the names of AWS services: "queue" instead of
# "sqs".

# Network

concept "region" {
  description = "A geographic region that contains resources."
}

concept "network-hub" {
  description = "A router that connects several virtual networks."
}

concept "gateway" {
  description = "A gateway between a virtual network and other networks."
}

concept "route-table" {
  description = "The routes for traffic that leaves a subnet."
}

concept "firewall" {
  description = "A set of rules that define which connections are allowed."
}

concept "private-endpoint" {
  description = "A private address for a service outside the network."
}

concept "load-balancer" {
  description = "An address that distributes connections or requests to several targets."
}

concept "target-pool" {
  description = "The targets of a load balancer."
}

concept "dns-zone" {
  description = "A DNS domain and its records."
}

concept "certificate" {
  description = "A TLS certificate for one or more names."
}

concept "content-distribution" {
  description = "A distributed cache in front of a server."
}

# Compute

concept "virtual-machine" {
  description = "A single virtual machine."
}

concept "machine-template" {
  description = "The settings for new virtual machines."
}

concept "machine-fleet" {
  description = "A group of identical virtual machines with a target size."
}

concept "container-cluster" {
  description = "A cluster that runs containers."
}

concept "container-service" {
  description = "Containers that run continuously from one definition."
}

concept "container-definition" {
  description = "The images, limits and permissions of a group of containers."
}

concept "container-registry" {
  description = "A repository for container images."
}

concept "function" {
  description = "Code that runs in response to an event."
}

# Data

concept "block-volume" {
  description = "A disk for one virtual machine."
}

concept "shared-file-system" {
  description = "A file system that several virtual machines can mount."
}

concept "key-value-table" {
  description = "A table with access by key."
}

concept "cache" {
  description = "Temporary data that can be rebuilt from its source."
}

concept "subnet-group" {
  description = "The subnets that a managed data service can use."
}

# Identity

concept "role" {
  description = "A set of permissions that a workload or a person can assume."
}

concept "permission-set" {
  description = "A reusable list of permissions."
}

concept "encryption-key" {
  description = "A managed encryption key."
}

concept "secret" {
  description = "A credential that is stored outside the code that uses it."
}

# Messaging and observability

concept "topic" {
  description = "A channel that sends each message to all subscribers."
}

concept "queue" {
  description = "Messages that are stored until a consumer has processed them."
}

concept "event-bus" {
  description = "A channel that routes events by their content."
}

concept "event-route" {
  description = "An event pattern and the consumers of matching events."
}

concept "stream" {
  description = "An ordered log of records with independent consumers."
}

concept "log-destination" {
  description = "A destination for logs, with a retention period."
}

concept "alarm" {
  description = "A condition on a metric that triggers a notification."
}

# Contexts

context "residency" {
  description = "The region that contains the resource."
}

context "protection" {
  description = "The key that encrypts the stored data of the resource."
}

context "admission" {
  description = "The firewall that controls connections to the resource."
}

context "scheduling" {
  description = "The cluster or group of machines that runs the resource."
}

# Relations

relation "assumes" {
  description = "Uses the permissions of another identity."
}

relation "grants" {
  description = "Assigns permissions to an identity."
}

relation "routes-to" {
  description = "Sends traffic to the target."
}

relation "serves-with" {
  description = "Uses a certificate for TLS connections."
}

relation "subscribes-to" {
  description = "Receives the messages that are published to the target."
}

relation "consumes" {
  description = "Processes records or messages from the target."
}

relation "dead-letters-to" {
  description = "Sends messages that cannot be processed to the target."
}

relation "logs-to" {
  description = "Writes logs to the target."
}

relation "notifies" {
  description = "Sends a notification to the target."
}

relation "built-from" {
  description = "Is created from a template or definition."
}

relation "stores-on" {
  description = "Stores its data on the target."
}
