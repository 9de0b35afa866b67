//! What is known about the attributes that identify a resource, although only an apply gives their values.

use crate::syntax::parse::unwrapped;
use crate::types::{Access, Step};
use hcl_edit::expr::{Expression, TraversalOperator};
use smallvec::SmallVec;

/// The gap in a [partial](crate::types::Type::partial) string for one field of an ARN, such as the region.
/// Unlike other gaps, it has no `:`.
pub(crate) const FIELD: char = '\u{3}';

const ONE_FIELD: &str = "\u{3}";
const BUCKET_ARN: &str = "arn:\u{3}:s3:::\u{3}";

/// The attributes that identify a resource.
const IDENTIFIERS: [&str; 5] = ["account_id", "arn", "bucket", "id", "name"];

/// The data sources whose attributes are whole documents.
const DOCUMENT_SOURCES: [&str; 2] = ["aws_iam_policy_document", "template_file"];

/// The ends of the names of values that are one field of an ARN.
const FIELD_NAMES: [&str; 3] = ["account_id", "partition", "region"];

/// Checks whether a reference is an identifier of a resource, or a document that a data source renders.
pub(super) fn is_always_set(root: &str, steps: &[Step<'_>]) -> bool {
    let [first, .., last] = steps else { return false };
    let (Access::Attribute(first), Access::Attribute(last)) = (first.access, last.access) else {
        return false;
    };

    // The type of a resource has the name of its provider before a `_`.
    let is_resource = root == "data" || root.contains('_');
    let is_document = root == "data" && DOCUMENT_SOURCES.contains(&first);
    let has_splat =
        || steps.iter().any(|step| matches!(step.access, Access::Splat | Access::LegacySplat));
    (is_document || (is_resource && IDENTIFIERS.contains(&last))) && !has_splat()
}

/// Returns the text, with gaps, of a reference to the ARN of a bucket or to one field of an ARN.
pub(super) fn form_of(expression: &Expression) -> Option<&'static str> {
    match reference_names(expression)?[..] {
        ["aws_s3_bucket", _, "arn"] => Some(BUCKET_ARN),
        [.., "aws_region", "current", "name" | "id"] => Some(ONE_FIELD),
        [.., last] if FIELD_NAMES.iter().any(|end| last.ends_with(end)) => Some(ONE_FIELD),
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
