name    = var.name
greeting = "hello"
nested  = upper(var.name)
list    = [a.b, "b", c.d /* third */]
tags    = { team = var.team, stage : "test" }
call    = max(a.b, (a +
  b))
lines   = (var.first ||
  var.second)
noted   = ( # from the environment
  var.region)
text    = "${<<E
hello
E
}"
index   = a[b.c].c
