//! The identifiers of AWS resources, and the names of the arguments that need them.

use foldhash::HashMap;
use std::sync::LazyLock;

/// An attribute that identifies a resource, such as the `id` of an `aws_vpc`, and the arguments that need it.
pub(super) struct AwsIdentifier {
    pub(super) resource_type: &'static str,
    pub(super) attribute: &'static str,
    /// For an ID of EC2, the text before the hexadecimal digits, such as `vpc-`.
    pub(super) prefix: Option<&'static str>,
    arguments: &'static [&'static str],
}

impl AwsIdentifier {
    /// Returns the identifier that an argument such as `vpc_id` needs.
    pub(super) fn for_argument(name: &str) -> Option<&'static Self> {
        BY_ARGUMENT.get(name).copied()
    }

    /// Recognizes an ID of EC2 such as `vpc-0a1b2c3d`, which has 8 or 17 digits after its prefix.
    pub(super) fn for_id(text: &str) -> Option<&'static Self> {
        let (prefix, digits) = text.split_at(text.find('-')? + 1);
        if !matches!(digits.len(), 8 | 17) || !digits.bytes().all(|digit| digit.is_ascii_hexdigit())
        {
            return None;
        }
        IDENTIFIERS.iter().find(|identifier| identifier.prefix == Some(prefix))
    }

    pub(super) fn exists_for_type(resource_type: &str) -> bool {
        IDENTIFIERS.iter().any(|identifier| identifier.resource_type == resource_type)
    }
}

const fn ec2_id(
    resource_type: &'static str,
    prefix: &'static str,
    arguments: &'static [&'static str],
) -> AwsIdentifier {
    AwsIdentifier { resource_type, attribute: "id", prefix: Some(prefix), arguments }
}

// Source of the prefixes: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/resource-ids.html
static IDENTIFIERS: [AwsIdentifier; 7] = [
    ec2_id("aws_vpc", "vpc-", &["vpc_id", "peer_vpc_id"]),
    ec2_id("aws_subnet", "subnet-", &["subnet_id", "subnet_ids"]),
    ec2_id(
        "aws_security_group",
        "sg-",
        &[
            "security_group_id",
            "security_group_ids",
            "source_security_group_id",
            "vpc_security_group_ids",
        ],
    ),
    ec2_id("aws_route_table", "rtb-", &["route_table_id", "route_table_ids"]),
    ec2_id("aws_nat_gateway", "nat-", &["nat_gateway_id"]),
    ec2_id("aws_network_acl", "acl-", &["network_acl_id"]),
    AwsIdentifier {
        resource_type: "aws_cloudwatch_log_group",
        attribute: "name",
        prefix: None,
        arguments: &["log_group_name"],
    },
];

/// The identifier that each argument takes, by the name of the argument.
static BY_ARGUMENT: LazyLock<HashMap<&str, &AwsIdentifier>> = LazyLock::new(|| {
    let mut identifiers = HashMap::default();
    for identifier in &IDENTIFIERS {
        identifiers.extend(identifier.arguments.iter().map(|name| (*name, identifier)));
    }
    identifiers
});
