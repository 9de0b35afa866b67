//! Checks the arguments of provisioners and their connections, whose types are built into Terraform.
//!
//! ```hcl
//! provisioner "remote-exec" {
//!   inline = "uptime" # needs a list
//! }
//! ```
//!
//! The types are not in the grammar, because Terraform does not evaluate a `connection` that no provisioner uses.

use super::check_item;
use crate::diagnostic::edit::Edit;
use crate::languages::terraform::constructs::abbreviation::abbreviate;
use crate::languages::terraform::constructs::provisioners::ProvisionedResource;
use crate::languages::terraform::grammar::is_connection_setting;
use crate::languages::terraform::typing::analysis::context::{BlockSection, Occasions};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::inputs::ValueSite;
use crate::semantic::types::{CollectionKind, Type};
use crate::syntax::document::Node;

/// The type of an argument.
#[derive(Clone, Copy)]
enum ArgumentType {
    String,
    /// A string that a shell runs.
    Command,
    Number,
    Bool,
    StringList,
    StringMap,
}

impl ArgumentType {
    /// Returns the type of an argument in a `connection` or in a built-in provisioner, such as `local-exec`.
    ///
    /// Source: <https://developer.hashicorp.com/terraform/language/provisioners>.
    fn of(block: &str, argument: &str) -> Option<Self> {
        Some(match (block, argument) {
            ("local-exec", "command") => Self::Command,
            ("local-exec", "environment") => Self::StringMap,
            ("local-exec", "interpreter") | ("remote-exec", "inline" | "scripts") => {
                Self::StringList
            }
            ("local-exec", "quiet")
            | ("connection", "agent" | "https" | "insecure" | "use_ntlm") => Self::Bool,
            ("connection", "port" | "bastion_port" | "proxy_port") => Self::Number,
            ("local-exec", "working_dir")
            | ("remote-exec", "script")
            | ("file", "source" | "content" | "destination") => Self::String,
            ("connection", _) if is_connection_setting(argument) => Self::String,
            _ => return None,
        })
    }

    fn constraint(self) -> Type {
        match self {
            Self::String | Self::Command => Type::STRING,
            Self::Number => Type::NUMBER,
            Self::Bool => Type::BOOL,
            Self::StringList => Type::collection(CollectionKind::List, Type::STRING),
            Self::StringMap => Type::collection(CollectionKind::Map, Type::STRING),
        }
    }

    /// Returns the edits that follow the [help](Self::help), if it has no rival.
    fn edits(self, argument: Node<'_>, value: &Type) -> Option<[Edit; 2]> {
        let code = argument.text(argument.value_span());
        let can_be_wrapped = !argument.document().is_json() && !code.contains("<<");
        if !matches!(self, Self::StringList) || argument.name() == "interpreter" || !can_be_wrapped
        {
            return None;
        }

        let (before, after) = match value {
            _ if value.is_primitive() => ("[", "]"),
            _ if value.is_sequence() && value.parts().any(Type::is_sequence) => ("flatten(", ")"),
            _ => return None,
        };
        Some(Edit::around(argument.value_span(), before, after))
    }

    /// Returns the help for an argument whose `value` does not have this type.
    fn help(self, argument: Node<'_>, value: &Type) -> String {
        let name = argument.name();
        let code = abbreviate(argument.text(argument.value_span()));

        match self {
            Self::Command if value.is_sequence() => {
                format!("to run several commands, write `{name} = join(\" && \", {code})`")
            }
            Self::String if name == "content" => {
                format!("to upload JSON, write `{name} = jsonencode({code})`")
            }
            Self::String if name == "script" && value.is_sequence() => {
                "write `scripts` to run several files".to_owned()
            }
            Self::String if name == "source" && value.is_sequence() => {
                "write one provisioner for each file, or upload their directory".to_owned()
            }
            Self::String if argument.elements().is_some() => {
                "write one string without brackets".to_owned()
            }
            Self::String if value.kind() == Some(CollectionKind::Set) => {
                format!("select one element, as in `{name} = tolist({code})[0]`")
            }
            Self::String if value.is_sequence() => {
                format!("select one element, as in `{name} = {code}[0]`")
            }
            Self::String | Self::Command => "select an attribute that is a string".to_owned(),
            Self::Number => format!("write a number, as in `{name} = 22`"),
            Self::Bool => format!("write `{name} = true` or `{name} = false`"),
            Self::StringList if name == "interpreter" => {
                "list the program and each of its arguments, as in `[\"bash\", \"-c\"]`".to_owned()
            }
            Self::StringList if value.is_primitive() => {
                format!("put the string in a list: write `{name} = [{code}]`")
            }
            Self::StringList if value.is_sequence() && value.parts().any(Type::is_sequence) => {
                format!("write `{name} = flatten({code})`")
            }
            Self::StringList => format!("write a list of strings, as in `{name} = [\"…\"]`"),
            Self::StringMap if value.is_keyed() => {
                "convert each list or object to a string with `jsonencode`".to_owned()
            }
            Self::StringMap => format!("write a map, as in `{name} = {{ NAME = \"…\" }}`"),
        }
    }
}

/// Checks the provisioners of a resource, and the `connection` that they share.
pub(crate) fn check_provisioners(
    evaluator: &mut BlockEvaluator<'_>,
    resource: &ProvisionedResource<'_>,
) {
    for &provisioner in &resource.provisioners {
        evaluator.in_section(section_for(runs_on_destroy(provisioner)), |evaluator| {
            evaluator.context.limit(Occasions::InSomePlans);
            check_provisioner(evaluator, provisioner);
        });
    }

    let Some(connection) = resource.shared_connection.filter(|item| item.is_block()) else {
        return;
    };

    // All provisioners use this connection, so the rules for `when = destroy` also apply to it.
    let is_used_on_destroy = resource.provisioners.iter().copied().any(runs_on_destroy);
    evaluator.in_section(section_for(is_used_on_destroy), |evaluator| {
        evaluator.context.limit(Occasions::InSomePlans);
        for item in connection.items().iter() {
            if resource.inherits(&item.name()) {
                check_argument(evaluator, "connection", item);
            } else {
                check_item(evaluator, item);
            }
        }
    });
}

/// Returns the type of an `attribute` in a provisioner or a `connection` of a `resource`.
pub(crate) fn provisioner_argument_type(resource: Node<'_>, attribute: Node<'_>) -> Option<Type> {
    let block = match &resource.path_to(attribute)?[..] {
        [.., connection, _] if connection == "connection" => "connection".into(),
        [provisioner, _] if provisioner == "provisioner" => {
            let mut items = resource.items().iter();
            items.find(|item| item.extent().covers(attribute.extent()))?.label()?.text
        }
        _ => return None,
    };
    Some(ArgumentType::of(&block, &attribute.name())?.constraint())
}

fn runs_on_destroy(provisioner: Node<'_>) -> bool {
    provisioner.attribute("when").is_some_and(|when| when.word() == "destroy")
}

const fn section_for(runs_on_destroy: bool) -> BlockSection {
    if runs_on_destroy { BlockSection::BeforeDestroy } else { BlockSection::AfterApply }
}

fn check_provisioner(evaluator: &mut BlockEvaluator<'_>, provisioner: Node<'_>) {
    let provisioner_type = provisioner.label().map_or_default(|label| label.text);

    for item in provisioner.items().iter() {
        match &*item.name() {
            "when" | "on_failure" => {}
            "connection" if item.is_block() => {
                for argument in item.items().iter() {
                    check_argument(evaluator, "connection", argument);
                }
            }
            _ => check_argument(evaluator, &provisioner_type, item),
        }
    }
}

/// Checks an item in a `connection`, or in a provisioner of the type `block`.
fn check_argument(evaluator: &mut BlockEvaluator<'_>, block: &str, item: Node<'_>) {
    let expected = ArgumentType::of(block, &item.name()).filter(|_| item.value().is_some());
    let Some(expected) = expected else {
        check_item(evaluator, item);
        return;
    };

    let Some(value) = evaluator.try_infer(item) else { return };
    for mut problem in ValueSite::of(item).convert(&value, &expected.constraint()).problems {
        problem.diagnostic = problem
            .diagnostic
            .help_if_any(Some(expected.help(item, &value)))
            .fix_from_help(expected.edits(item, &value));
        evaluator.report_problem(problem);
    }
}
