//! Checks the data source `terraform_remote_state`, whose `config` has the settings of a backend.

use super::evaluator::{Evaluator, find};
use crate::messages::invalid_value::{self, Accepted};
use crate::messages::{unknown_attribute, wrong_type};
use crate::schema::Item;
use crate::suggest::similar_name;
use crate::syntax::document::Node;
use crate::terraform::grammar;
use crate::types::{Certainty, Marks};

/// Checks the name of the backend and the names of its settings. Does nothing for the items of any other block.
pub(crate) fn check_remote_state(evaluator: &mut Evaluator<'_>, items: &[Node<'_>]) {
    if evaluator
        .owner
        .is_none_or(|owner| owner.symbol.type_name() != Some("terraform_remote_state"))
    {
        return;
    }

    // The schema allows any value for these, but Terraform does not.
    for attribute in items
        .iter()
        .filter(|item| (item.is("config") || item.is("defaults")) && item.value().is_some())
    {
        let value = evaluator.infer_without_reporting(*attribute);
        if value.is_present() && !value.is_keyed() {
            let reason = value.hidden().instead_of("an object");
            evaluator.file = attribute.file;
            evaluator.fail(
                Certainty::of(&value),
                wrong_type::mismatch(attribute.value_span(), &attribute.name(), &reason, None),
            );
        }
    }

    if let Some(backend) = find(items, "backend") {
        check_settings(evaluator, backend, find(items, "config"));
    }
}

/// Reports names that no known release has. They are warnings, since a later release may add them.
fn check_settings(
    evaluator: &mut Evaluator<'_>,
    backend: Node<'_>,
    config: Option<Node<'_>>,
) -> Option<()> {
    let backends = grammar::by_label("backend")?;
    let value = evaluator.infer_without_reporting(backend);
    let name = value.as_str().filter(|_| !value.marks().has(Marks::CONFIDENTIAL))?;

    let Some((schema, body)) = backends.named(name) else {
        let similar = similar_name(name, &backends.names())?;
        let unknown = invalid_value::unknown_word(
            backend.value_span(),
            "backend",
            name,
            Accepted::Words(&[similar]),
        );
        evaluator.file = backend.file;
        evaluator.fail(Certainty::of(&value), unknown.warning());
        return None;
    };

    let (config, body) = (config?, Some(schema.body(body)).filter(|body| !body.open)?);
    let known: Vec<&str> = body.items.iter().map(Item::key).map(|(_, name)| &**name).collect();
    let settings = evaluator.infer_without_reporting(config);
    let fields = settings.fields().filter(|_| !settings.marks().has(Marks::CONFIDENTIAL))?;

    evaluator.file = config.file;
    for setting in fields.iter().filter(|field| !known.contains(&&*field.name)) {
        let mut unknown =
            unknown_attribute::of_named(config.name_span(), name, &setting.name, &known);
        unknown.fix = None;
        evaluator.fail(Certainty::of(&settings), unknown.warning());
    }
    Some(())
}
