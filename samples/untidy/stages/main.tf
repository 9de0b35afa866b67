variable "stage" {
  type = string
}

resource "aws_lb_target_group" "checkout" {
  name        = "shop-${var.stage}-checkout-backend"
  target_type = "lambda"
}

resource "aws_dynamodb_table" "orders" {
  name         = "orders"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"

  attribute {
    name = "id"
    type = "S"
  }
}

moved {
  from = aws_dynamodb_table.main
  to   = aws_dynamodb_table.ordres
}

data "aws_iam_policy_document" "read_orders" {
  statement {
    actions   = ["dynamodb:GetItems"]
    resources = [aws_dynamodb_table.orders.arn]
  }
}

resource "aws_iam_policy" "read_orders" {
  policy = data.aws_iam_policy_document.read_orders.json
}
