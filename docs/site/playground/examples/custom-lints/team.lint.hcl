lint "required-tags" {
  blocks    = ["resource.aws_s3_bucket", "resource.aws_sqs_queue"]
  condition = can(self.tags.owner) && can(self.tags.project)
  message   = "add the tags `owner` and `project`"
  help      = "Costs are billed by these tags."
}
