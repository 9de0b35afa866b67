//! Checks the data source `terraform_remote_state`, whose `config` has the settings of a backend.
//!
//! ```hcl
//! data "terraform_remote_state" "network" {
//!   backend = "s3"
//!   config  = { bucket = "states", key = "network" }
//! }
//! ```

use crate::languages::terraform::grammar;
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::messages::invalid_value::{self, AcceptedWords};
use crate::messages::{unknown_attribute, wrong_type};
use crate::schema::Item;
use crate::semantic::types::{Certainty, Marks};
use crate::suggest::similar_name;
use crate::syntax::document::Node;

/// Checks the name of the backend and the names of its settings. Does nothing for the items of any other block.
pub(crate) fn check_remote_state(evaluator: &mut BlockEvaluator<'_>, items: &[Node<'_>]) {
    let Some(owner) = evaluator.owner else { return };
    if owner.symbol.type_name() != Some("terraform_remote_state") {
        return;
    }

    // The schema allows any value for these arguments, but Terraform does not.
    for &item in items {
        if (item.is("config") || item.is("defaults")) && item.value().is_some() {
            expect_object(evaluator, item);
        }
    }

    if let Some(backend) = item_named(items, "backend") {
        check_backend(evaluator, backend, item_named(items, "config"));
    }
}

/// Reports a known value that is not an object or a map.
fn expect_object(evaluator: &mut BlockEvaluator<'_>, attribute: Node<'_>) {
    let value = evaluator.infer_without_reporting(attribute);
    if !value.is_present() || value.is_keyed() {
        return;
    }

    let reason = value.hidden().instead_of("an object");
    let diagnostic = wrong_type::mismatch(attribute.value_span(), &attribute.name(), &reason, None);
    evaluator.enter_file(attribute.file);
    evaluator.report_failure(Certainty::of(&value), diagnostic);
}

/// Reports a backend or a setting that no known release has. These are warnings, since a later release may add them.
fn check_backend(evaluator: &mut BlockEvaluator<'_>, backend: Node<'_>, config: Option<Node<'_>>) {
    let Some(backends) = grammar::schemas_by_label("backend") else { return };

    let value = evaluator.infer_without_reporting(backend);
    let Some(name) = value.as_str() else { return };

    // The diagnostics would quote the name of the backend.
    if value.marks().intersects(Marks::CONFIDENTIAL) {
        return;
    }

    let Some((schema, body_id)) = backends.block_body(name) else {
        if let Some(suggestion) = similar_name(name, &backends.block_types()) {
            let accepted = AcceptedWords::Words(&[suggestion]);
            let diagnostic =
                invalid_value::unknown_word(backend.value_span(), "backend", name, accepted);
            evaluator.enter_file(backend.file);
            evaluator.report_failure(Certainty::of(&value), diagnostic.likely_mistake());
        }
        return;
    };

    // An open body accepts settings with any name.
    let body = schema.body(body_id);
    if let Some(config) = config
        && !body.open
    {
        let settings: Vec<&str> =
            body.items.iter().map(Item::key).map(|(_, name)| &**name).collect();
        check_config(evaluator, config, name, &settings);
    }
}

/// Reports the keys in `config` that are not among the `settings` of the backend.
fn check_config(
    evaluator: &mut BlockEvaluator<'_>,
    config: Node<'_>,
    backend: &str,
    settings: &[&str],
) {
    let value = evaluator.infer_without_reporting(config);
    let Some(fields) = value.fields() else { return };

    // The diagnostics would quote the keys.
    if value.marks().intersects(Marks::CONFIDENTIAL) {
        return;
    }

    evaluator.enter_file(config.file);
    for field in fields.iter().filter(|field| !settings.contains(&&*field.name)) {
        let mut diagnostic =
            unknown_attribute::missing_in_type(config.name_span(), backend, &field.name, settings);
        // The diagnostic points at `config` and not at the key, so a suggested name cannot replace it.
        diagnostic.fix = None;
        evaluator.report_failure(Certainty::of(&value), diagnostic.likely_mistake());
    }
}
