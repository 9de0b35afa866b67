//! IDs in the `security_groups` of an instance, which takes names.
//!
//! ```hcl
//! resource "aws_instance" "web" {
//!   security_groups = [aws_security_group.web.id]
//! }
//! ```
//!
//! The provider reads the groups back as names, so each plan sees a change that replaces the instance.

use super::NAME;
use super::identifiers::AwsIdentifier;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::ignore_changes::may_cover;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::origins::ValueOrigin;
use crate::languages::terraform::pass::ModuleContext;
use crate::semantic::types::Type;

const ARGUMENT: &str = "security_groups";

const INSTANCE_TYPES: [&str; 2] = ["aws_instance", "aws_spot_instance_request"];

const GROUP_TYPES: [&str; 3] =
    ["aws_security_group", "aws_default_security_group", "data.aws_security_group"];

pub(super) fn check(context: &ModuleContext<'_>) {
    for type_name in INSTANCE_TYPES {
        for instance in context.resources(type_name) {
            check_instance(instance, context);
        }
    }
}

fn check_instance(instance: &Declaration, context: &ModuleContext<'_>) {
    let Some(argument) = context.argument(instance, ARGUMENT) else { return };

    let ignore_changes = context.lifecycle(instance, "ignore_changes");
    if ignore_changes.is_some_and(|list| may_cover(list, ARGUMENT)) || context.is_disabled(instance)
    {
        return;
    }

    let diagnostic = || {
        Diagnostic::new(NAME, argument.value_span(), "`security_groups` needs names, found IDs")
            .label("each apply replaces the instance")
            .help("pass the IDs in `vpc_security_group_ids` instead")
            .quoting_no_secret()
    };

    let values = context.values_in_all_instances(argument);
    if let Some(value) = values.iter().find(|value| value.parts().any(is_group_id)) {
        context.report_value(value, diagnostic());
    } else if context.origins(argument).iter().any(is_id_of_group) {
        context.report(argument.file, diagnostic());
    }
}

/// Checks for a string such as `sg-0a1b2c3d`. The name of a group cannot start with `sg-`.
fn is_group_id(value: &Type) -> bool {
    let identifier = value.as_str().and_then(AwsIdentifier::for_id);
    identifier.is_some_and(|identifier| identifier.resource_type == "aws_security_group")
}

fn is_id_of_group(origin: &ValueOrigin) -> bool {
    let ValueOrigin::Attribute(attribute) = origin else { return false };
    let (resource_type, _) = attribute.address.rsplit_once('.').unwrap_or_default();
    GROUP_TYPES.contains(&resource_type) && attribute.whole_selection("id").is_some()
}
