# A table and its roles, written for AWS. Nothing here is specific to Covey: see docs/terraform.md.

terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 6.46"
    }
  }
}

variable "kms_key_arn" {
  description = "Covey records this key, but does not use it."
  default     = "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab"
}

variable "warm_read_units" {
  default = 15000
}

variable "point_in_time_recovery" {
  type    = bool
  default = true
}

variable "global_indexes" {
  description = "The partition key of each global index, by index name."
  type        = map(string)
  default     = { by_status = "status" }
}

variable "tags" {
  type    = map(string)
  default = { team = "shop" }
}

resource "aws_dynamodb_table" "orders" {
  name             = "orders"
  billing_mode     = "PAY_PER_REQUEST"
  hash_key         = "tenant"
  range_key        = "order_id"
  stream_enabled   = true
  stream_view_type = "NEW_AND_OLD_IMAGES"
  tags             = var.tags

  dynamic "attribute" {
    for_each = toset(concat(["tenant", "order_id", "placed_at"], values(var.global_indexes)))
    content {
      name = attribute.value
      type = "S"
    }
  }

  local_secondary_index {
    name            = "by_time"
    range_key       = "placed_at"
    projection_type = "KEYS_ONLY"
  }

  dynamic "global_secondary_index" {
    for_each = var.global_indexes
    content {
      name            = global_secondary_index.key
      projection_type = "ALL"

      key_schema {
        attribute_name = global_secondary_index.value
        key_type       = "HASH"
      }

      warm_throughput {
        read_units_per_second  = var.warm_read_units
        write_units_per_second = 4500
      }
    }
  }

  ttl {
    enabled        = true
    attribute_name = "expires_at"
  }

  point_in_time_recovery {
    enabled                 = var.point_in_time_recovery
    recovery_period_in_days = 14
  }

  warm_throughput {
    read_units_per_second  = var.warm_read_units
    write_units_per_second = 5000
  }

  server_side_encryption {
    enabled     = true
    kms_key_arn = var.kms_key_arn
  }
}

resource "aws_iam_user" "backend" {
  name          = "backend"
  force_destroy = true
}

# The backend can read every table through this role.
resource "aws_iam_role" "reports" {
  name = "reports"
  tags = var.tags
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Principal = { AWS = aws_iam_user.backend.arn }, Action = "sts:AssumeRole" }]
  })
}

data "aws_iam_policy" "read_only" {
  name = "AmazonDynamoDBReadOnlyAccess"
}

resource "aws_iam_role_policy_attachment" "reports" {
  role       = aws_iam_role.reports.name
  policy_arn = data.aws_iam_policy.read_only.arn
}

# A session of this role can use only the items of the tenant in its session tag.
resource "aws_iam_role" "tenant" {
  name = "tenant"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { AWS = aws_iam_user.backend.arn }
      Action    = ["sts:AssumeRole", "sts:TagSession"]
    }]
  })
}

resource "aws_iam_policy" "own_orders" {
  name = "own-orders"
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = ["dynamodb:GetItem", "dynamodb:PutItem", "dynamodb:Query"]
      Resource  = aws_dynamodb_table.orders.arn
      Condition = { "ForAllValues:StringEquals" = { "dynamodb:LeadingKeys" = "$${aws:PrincipalTag/tenant}" } }
    }]
  })
}

resource "aws_iam_role_policy_attachment" "tenant" {
  role       = aws_iam_role.tenant.name
  policy_arn = aws_iam_policy.own_orders.arn
}
