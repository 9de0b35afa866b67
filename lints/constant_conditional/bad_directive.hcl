a = "%{if true}on%{else}off%{endif}"
b = <<-EOT
  %{if false && var.x}
  debug
  %{endif}
EOT
