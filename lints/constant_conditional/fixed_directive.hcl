a = "on"
b = <<-EOT
  %{if false && var.x}
  debug
  %{endif}
EOT
