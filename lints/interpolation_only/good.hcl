name  = var.name
text  = "${a}${b}"
space = "${a} "
keys  = { "${a}" = 1, "${b}" : 2 }
first = ["${for}"]
equal = "${a}" == b
both  = "${a}" + "${b}"
yes   = "%{if a}b%{endif}"
plain = "$${a}"
# Replaced before the file is read as HCL.
url   = "${url}"
