//! Finds a `to` whose block exists, but has no instance with that key.
//!
//! ```hcl
//! resource "terraform_data" "database" {
//!   for_each = toset(["primary", "replica"])
//! }
//!
//! moved {
//!   from = terraform_data.database[0]
//!   to   = terraform_data.database["primay"]
//! }
//! ```

use super::{NAME, address_in};
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::terraform::address::{AddressStep, ObjectAddress};
use crate::terraform::evaluation::ScenarioValues;
use crate::terraform::model::{Declaration, ModuleFile, ModuleSources, Repetition};
use crate::terraform::pass::ModuleContext;
use crate::terraform::purpose::is_library;
use crate::types::{Marks, Type};

/// The `from` of a `moved` or `removed` block.
pub(super) struct MoveStart {
    address: ObjectAddress,
    /// Whether the block is about a whole resource or call. With `to = a[0]`, `from = a` only means one instance.
    takes_all_instances: bool,
}

impl MoveStart {
    pub(super) fn all(sources: &ModuleSources<'_>) -> Vec<Self> {
        let blocks = ["moved", "removed"]
            .into_iter()
            .flat_map(|block_type| sources.blocks(block_type, ModuleFile::is_primary));

        let mut starts = Vec::new();
        for block in blocks {
            let Some(address) = block.attribute("from").and_then(address_in) else { continue };
            let to = block.attribute("to").and_then(address_in);
            let takes_all_instances =
                !address.is_instance() && !to.is_some_and(|to| to.is_instance());
            starts.push(Self { address, takes_all_instances });
        }
        starts
    }
}

/// Reports the address `to` at `span` if its first object lacks the instance in it.
pub(super) fn check_key(
    to: &ObjectAddress,
    span: Span,
    starts: &[MoveStart],
    context: &ModuleContext<'_>,
) -> Option<Diagnostic> {
    let object = to.first_object()?;
    let AddressStep::Key(key) = to.instance_key_of(object)? else { return None };
    let block = context.module.symbol(&to.object_symbol(object))?;
    if !context.module.is_reliable(block) || context.module.may_be_overridden() {
        return None;
    }

    // Another block moves the instance on, or the whole resource or call around it.
    let instance = &to.steps[..object.end];
    let moves_on = |from: &MoveStart| {
        let steps = &from.address.steps;
        steps.starts_with(instance) || (from.takes_all_instances && instance.starts_with(steps))
    };
    if starts.iter().any(moves_on) {
        return None;
    }

    let help = explain_missing_key(block, key, context)?;
    let message = format!("`{}` has no instance with the key `{key}`", block.symbol.address);
    Some(
        Diagnostic::new(NAME, span, message)
            .label("the object is destroyed, and not moved")
            .help(help),
    )
}

/// Returns a help if a block certainly has no instance with a `key`, which is written as in an address.
fn explain_missing_key(
    block: &Declaration,
    key: &str,
    context: &ModuleContext<'_>,
) -> Option<String> {
    let is_string = key.starts_with('"');
    match block.repetition {
        None => {
            return Some("remove the key, since the block has no `count` or `for_each`".to_owned());
        }
        Some(Repetition::Count) if is_string => {
            return Some("the keys of `count` are numbers".to_owned());
        }
        Some(Repetition::ForEach) if !is_string => {
            return Some("the keys of `for_each` are strings".to_owned());
        }
        Some(_) => {}
    }

    // The callers in other repositories can give a library any keys.
    let files = context.files();
    let has_fixed_keys = context.typing().known_instance_blocks.contains(&block.id);
    if !has_fixed_keys && is_library(context.module, files) {
        return None;
    }

    // A block without any instance is turned off on purpose.
    let values = files.get::<ScenarioValues>(&context.module.directory);
    let keys = values.instance_keys(block)?;
    let written_keys: Vec<String> =
        keys.iter().map(|key| as_written(key)).collect::<Option<_>>()?;
    if written_keys.is_empty() || written_keys.iter().any(|existing| existing == key) {
        return None;
    }

    let is_secret = keys.iter().any(|key| key.marks().has(Marks::SECRET));
    let candidates: Vec<&str> = written_keys.iter().map(String::as_str).collect();
    Some(match similar_name(key, &candidates) {
        Some(intended) if is_string && !is_secret => did_you_mean(intended),
        _ => "use the key of an instance, or remove the `moved` block if it is outdated".to_owned(),
    })
}

/// Returns a known key as it is written in an address.
fn as_written(key: &Type) -> Option<String> {
    match key.as_str() {
        Some(text) => Some(format!("{text:?}")),
        None => Some(key.as_number()?.as_index()?.to_string()),
    }
}
