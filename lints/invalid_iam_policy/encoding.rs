//! A policy that is encoded twice, so that it is a JSON string instead of an object.
//!
//! ```hcl
//! policy = jsonencode(file("policy.json"))
//! ```

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::pass::encoded_json::EncodedJson;
use crate::languages::terraform::pass::policies::PolicyArgument;
use crate::semantic::types::{Type, TypeShape, is_gap};
use crate::syntax::document::Node;

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;

    for resource in module.symbols(SymbolKind::Resource) {
        let Some(policy) = resource.symbol.type_name().and_then(PolicyArgument::of) else {
            continue;
        };
        if !module.is_reliable(resource) {
            continue;
        }

        let items = context.sources().items(resource).into_iter();
        let inline_policies = items
            .filter(|item| item.is("inline_policy"))
            .flat_map(|item| item.blocks(0))
            .filter_map(|block| block.attribute("policy"));
        for argument in context.argument(resource, policy.name).into_iter().chain(inline_policies) {
            check_argument(argument, resource, context);
        }
    }
}

fn check_argument<'a>(argument: Node<'a>, resource: &'a Declaration, context: &ModuleContext<'a>) {
    for instance in context.instances(resource) {
        // Fast path: a text that starts like an object isn't encoded twice, and needn't be decoded.
        if instance.value_of(argument).text().is_some_and(|text| text.trim_start().starts_with('{'))
        {
            continue;
        }

        let Some(json) = EncodedJson::of(argument, instance, context) else { continue };
        if !may_be_json_object(&json.decoded) {
            continue;
        }

        let span = json.attribute.value_span();
        let diagnostic = Diagnostic::new(NAME, span, "the policy is encoded twice")
            .label("this gives a JSON string instead of an object")
            .help(json.help_for_double_encoding())
            .quoting_no_secret();
        context.report_in_instance(instance.id, json.attribute.file, diagnostic);
    }
}

/// Checks for a string that might be the JSON of an object.
fn may_be_json_object(value: &Type) -> bool {
    let may_start_object = |text: &str| text.trim_start().starts_with(|c| c == '{' || is_gap(c));
    matches!(value.shape(), TypeShape::String(_))
        && !value.is_null()
        && value.text().is_none_or(may_start_object)
}
