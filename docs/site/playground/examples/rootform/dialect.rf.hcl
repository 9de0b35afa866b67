dialect "shop" {
  version = "0.3.0"

  provider "acme/shop" {
    version = ">= 1.4.0"
  }
}

concept "warehouse" {
  description = "A place where goods are kept."
}

rule "warehouse" {
  as = "${concept.warehous}"

  match {
    where = source.open == true && source.shelves >= 1.0
    type="shop_warehouse"
  }
}
