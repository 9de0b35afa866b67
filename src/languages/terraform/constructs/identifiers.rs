//! What is known about the attributes that identify a resource, although only an apply gives their values.
//!
//! Such a value can be known in part. Its text then has a *gap*, a control character, in place of each
//! unknown part. For example, `aws_s3_bucket.a.arn` is `arn:…:s3:::…`, with a gap for each `…`.

use crate::semantic::types::partial::{BUCKET_ARN, ONE_FIELD, SOME_ARN};
use crate::semantic::types::{StepAccess, TraversalStep};
use crate::syntax::parse::unwrapped;
use hcl_edit::expr::{Expression, TraversalOperator};
use smallvec::SmallVec;

/// The attributes that identify a resource.
const IDENTIFIERS: [&str; 5] = ["account_id", "arn", "bucket", "id", "name"];

/// The data sources whose attributes are whole documents.
const DOCUMENT_SOURCES: [&str; 2] = ["aws_iam_policy_document", "template_file"];

/// The suffixes that show that a value is one field of an ARN, as in `var.aws_region`.
const ARN_FIELD_SUFFIXES: [&str; 3] = ["account_id", "partition", "region"];

/// Checks whether a reference is certainly a string that is not empty. This holds for an identifier of a
/// resource, such as `aws_vpc.a.id`, and for a document that a data source renders.
pub(crate) fn is_always_set(root: &str, steps: &[TraversalStep<'_>]) -> bool {
    let [first, .., last] = steps else { return false };
    let StepAccess::Attribute(first_name) = first.access else { return false };
    let StepAccess::Attribute(last_name) = last.access else { return false };

    // Unlike `var` or `local`, the type of a resource contains a `_`, as in `aws_vpc`.
    let is_resource = root == "data" || root.contains('_');
    let is_identifier =
        is_resource && IDENTIFIERS.contains(&last_name) && is_own_attribute(root, steps);
    let is_document = root == "data" && DOCUMENT_SOURCES.contains(&first_name);
    if !is_identifier && !is_document {
        return false;
    }

    // A splat gives a list, not a string.
    !steps.iter().any(|step| matches!(step.access, StepAccess::Splat | StepAccess::LegacySplat))
}

/// Checks whether a reference ends in an attribute of the resource itself. A nested `id` or `name` identifies
/// nothing and can be null, as in `data.terraform_remote_state.base.outputs.id`.
fn is_own_attribute(root: &str, steps: &[TraversalStep<'_>]) -> bool {
    let address_length = if root == "data" { 2 } else { 1 };
    let attributes = steps.iter().filter(|step| matches!(step.access, StepAccess::Attribute(_)));
    attributes.count() == address_length + 1
}

/// Returns the text, with gaps, of a reference to an ARN or to one field of an ARN.
pub(crate) fn partial_arn_text(expression: &Expression) -> Option<&'static str> {
    match reference_names(expression)?[..] {
        ["aws_s3_bucket", _, "arn"] => Some(BUCKET_ARN),
        [type_name, _, "arn"] if type_name.starts_with("aws_") => Some(SOME_ARN),
        ["aws_s3_bucket", _, "id" | "bucket"] | [.., "aws_region", "current", "name" | "id"] => {
            Some(ONE_FIELD)
        }
        [.., last] if ARN_FIELD_SUFFIXES.iter().any(|suffix| last.ends_with(suffix)) => {
            Some(ONE_FIELD)
        }
        _ => None,
    }
}

/// Returns the root and the attributes of a reference to one value: `["a", "b", "c"]` for `a.b[0].c`.
pub(crate) fn reference_names(expression: &Expression) -> Option<SmallVec<[&str; 6]>> {
    let traversal = unwrapped(expression).as_traversal()?;

    let mut names = SmallVec::new();
    names.push(unwrapped(&traversal.expr).as_variable()?.as_str());
    for step in &traversal.operators {
        match step.value() {
            TraversalOperator::GetAttr(name) => names.push(name.as_str()),
            TraversalOperator::Index(_) | TraversalOperator::LegacyIndex(_) => {}
            TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_) => return None,
        }
    }
    Some(names)
}

/// Like [`reference_names`], but returns `None` if the reference has an index.
pub(crate) fn plain_reference(expression: &Expression) -> Option<SmallVec<[&str; 6]>> {
    let step_count = unwrapped(expression).as_traversal()?.operators.len();
    let names = reference_names(expression)?;

    // The names are the root and one name for each step that is not an index.
    let has_index = names.len() != 1 + step_count;
    if has_index { None } else { Some(names) }
}
