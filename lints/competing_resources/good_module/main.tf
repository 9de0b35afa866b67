resource "aws_route_table" "private" {
  vpc_id = "vpc-0a1b2c3d"
}

resource "aws_route" "internet" {
  route_table_id         = aws_route_table.private.id
  destination_cidr_block = "0.0.0.0/0"
  nat_gateway_id         = "nat-0a1b2c3d"
}

resource "aws_route" "office" {
  route_table_id         = aws_route_table.private.id
  destination_cidr_block = "10.8.0.0/16"
  transit_gateway_id     = "tgw-0a1b2c3d"
}
