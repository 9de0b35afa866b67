//! The lists in a resource whose entries can also be separate resources.
//!
//! The source of each row is the warning in the documentation of the provider for its `owner_type` or its
//! `entry_type`, at `https://registry.terraform.io/providers/hashicorp/PROVIDER/latest/docs/resources/TYPE`.

/// A list that is authoritative once it is set: an apply removes the entries that it does not have.
pub(super) struct InlineList {
    /// The resource type with the list.
    pub(super) owner_type: &'static str,
    /// The name of the argument or the nested blocks.
    pub(super) name: &'static str,
    /// The resource type for one entry.
    pub(super) entry_type: &'static str,
    /// The argument of `entry_type` that refers to the owner.
    pub(super) link: &'static str,
    /// The condition under which a resource of `entry_type` adds to this list, unless it always does.
    pub(super) only_if: Option<EntryCondition>,
}

/// An argument of a separate resource with the value that selects a list, such as `type = "ingress"`.
#[derive(Clone, Copy)]
pub(super) struct EntryCondition {
    pub(super) argument: &'static str,
    pub(super) value: &'static str,
}

/// Creates a row from two pairs, each with a resource type and the name of one of its arguments.
const fn row(
    (owner_type, name): (&'static str, &'static str),
    (entry_type, link): (&'static str, &'static str),
) -> InlineList {
    InlineList { owner_type, name, entry_type, link, only_if: None }
}

impl InlineList {
    const fn only_if(self, argument: &'static str, value: &'static str) -> Self {
        Self { only_if: Some(EntryCondition { argument, value }), ..self }
    }
}

#[rustfmt::skip]
pub(super) static INLINE_LISTS: [InlineList; 20] = [
    row(("aws_default_route_table", "route"), ("aws_route", "route_table_id")),
    row(("aws_ec2_managed_prefix_list", "entry"), ("aws_ec2_managed_prefix_list_entry", "prefix_list_id")),
    row(("aws_iam_role", "inline_policy"), ("aws_iam_role_policy", "role")),
    row(("aws_iam_role", "managed_policy_arns"), ("aws_iam_role_policy_attachment", "role")),
    row(("aws_network_acl", "egress"), ("aws_network_acl_rule", "network_acl_id")).only_if("egress", "true"),
    row(("aws_network_acl", "ingress"), ("aws_network_acl_rule", "network_acl_id")).only_if("egress", "false"),
    row(("aws_route_table", "route"), ("aws_route", "route_table_id")),
    row(("aws_s3_access_point", "policy"), ("aws_s3control_access_point_policy", "access_point_arn")),
    row(("aws_security_group", "egress"), ("aws_security_group_rule", "security_group_id")).only_if("type", "egress"),
    row(("aws_security_group", "egress"), ("aws_vpc_security_group_egress_rule", "security_group_id")),
    row(("aws_security_group", "ingress"), ("aws_security_group_rule", "security_group_id")).only_if("type", "ingress"),
    row(("aws_security_group", "ingress"), ("aws_vpc_security_group_ingress_rule", "security_group_id")),
    row(("aws_wafv2_web_acl", "rule"), ("aws_wafv2_web_acl_rule", "web_acl_arn")),
    row(("azurerm_ip_group", "cidrs"), ("azurerm_ip_group_cidr", "ip_group_id")),
    row(("azurerm_key_vault", "access_policy"), ("azurerm_key_vault_access_policy", "key_vault_id")),
    row(("azurerm_network_security_group", "security_rule"), ("azurerm_network_security_rule", "network_security_group_name")),
    row(("azurerm_route_table", "route"), ("azurerm_route", "route_table_name")),
    row(("azurerm_virtual_network", "dns_servers"), ("azurerm_virtual_network_dns_servers", "virtual_network_id")),
    row(("azurerm_virtual_network", "subnet"), ("azurerm_subnet", "virtual_network_name")),
    row(("google_bigquery_dataset", "access"), ("google_bigquery_dataset_access", "dataset_id")),
];
