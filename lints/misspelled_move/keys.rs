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

use super::{MovedAway, NAME, address_in};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::address::{AddressStep, ObjectAddress};
use crate::languages::terraform::evaluation::ScenarioValues;
use crate::languages::terraform::model::{Declaration, ModuleFile, ModuleSources, Repetition};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::purpose::is_library;
use crate::languages::terraform::typing::Typing;
use crate::semantic::types::{Marks, Type};
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use foldhash::HashSet;
use std::sync::Arc;

/// The addresses in the `from` of all `moved` and `removed` blocks of a module.
#[derive(Default)]
pub(super) struct MoveStarts {
    /// The addresses, and all of their starts.
    prefixes: HashSet<Vec<AddressStep>>,
    /// The addresses of whole resources and calls. With `to = a[0]`, `from = a` only means one instance.
    with_all_instances: HashSet<Vec<AddressStep>>,
}

impl MoveStarts {
    pub(super) fn of(sources: &ModuleSources<'_>) -> Self {
        let blocks = ["moved", "removed"]
            .into_iter()
            .flat_map(|block_type| sources.blocks(block_type, ModuleFile::is_primary));

        let mut starts = Self::default();
        for block in blocks {
            let Some(from) = block.attribute("from").and_then(address_in) else { continue };
            starts.prefixes.extend(prefixes(&from.steps).map(<[_]>::to_vec));

            let to = block.attribute("to").and_then(address_in);
            if !from.is_instance() && !to.is_some_and(|to| to.is_instance()) {
                starts.with_all_instances.insert(from.steps);
            }
        }
        starts
    }

    /// Checks whether a block moves an `instance`, or the whole resource or call around it.
    fn cover(&self, instance: &[AddressStep]) -> bool {
        self.prefixes.contains(instance)
            || prefixes(instance).any(|outer| self.with_all_instances.contains(outer))
    }
}

fn prefixes(steps: &[AddressStep]) -> impl Iterator<Item = &[AddressStep]> {
    (1..=steps.len()).map(|length| &steps[..length])
}

/// The two addresses of a `moved` block.
pub(super) struct Move<'a> {
    /// Whether `from` has a key at its end. `to` then names one instance too, even without a key.
    pub(super) is_of_instance: bool,
    pub(super) to: &'a ObjectAddress,
    pub(super) to_span: Span,
}

/// Reports a move if an object in its `to` lacks the instance that the address names. `starts` has each `from`
/// in the module with the `moved` block.
pub(super) fn check_keys(
    block: &Move<'_>,
    starts: &MoveStarts,
    context: &ModuleContext<'_>,
) -> Option<Diagnostic> {
    let Move { to, to_span, .. } = *block;
    let files = context.files();
    let mut child: Option<Arc<Typing>> = None;

    for object in to.objects() {
        let typing = child.as_deref().unwrap_or(context.typing());
        let module = &*typing.interface.module;
        let symbol = to.object_symbol(object);
        let declaration = module.symbol(&symbol)?;
        if !module.is_reliable(declaration) || module.may_be_overridden() {
            return None;
        }

        // Another block may move the instance on, in this module or in the called module.
        if starts.cover(&to.steps[..object.end]) {
            return None;
        }
        if child.is_some() && files.get::<MovedAway>(&module.directory).0.contains(&symbol) {
            return None;
        }

        let names_instance = block.is_of_instance || object.end < to.steps.len();
        let problem = match (to.instance_key_of(object), declaration.repetition) {
            (Some(AddressStep::Key(key)), _) => {
                explain_missing_key(declaration, key, typing, files)
                    .map(|help| (format!("`{symbol}` has no instance with the key `{key}`"), help))
            }
            (None, Some(repetition)) if names_instance => Some((
                format!("`{symbol}` has no instance without a key"),
                format!("add a key, since the block has `{}`", repetition.argument()),
            )),
            _ => None,
        };
        if let Some((message, help)) = problem {
            let diagnostic = Diagnostic::new(NAME, to_span, message);
            return Some(
                diagnostic.label("the resource will be destroyed instead of moved").help(help),
            );
        }

        // Only a local module has the callers that give it its keys.
        declaration.source()?.local_path()?;
        child = Some(files.get(&module.call_directory(declaration, files).ok()?));
    }
    None
}

/// Returns a help if a block certainly has no instance with a `key`, which is written as in an address.
fn explain_missing_key(
    block: &Declaration,
    key: &str,
    typing: &Typing,
    files: Files<'_>,
) -> Option<String> {
    let is_string = key.starts_with('"');
    match block.repetition {
        None => {
            return Some("remove the key, since the block has no `count` or `for_each`".to_owned());
        }
        Some(Repetition::Count) if is_string => {
            return Some(
                "this block uses `count`; replace the key with an index, such as `[0]`".to_owned(),
            );
        }
        Some(Repetition::ForEach) if !is_string => {
            return Some(format!(
                "this block uses `for_each`; replace `[{key}]` with one of its keys"
            ));
        }
        Some(_) => {}
    }

    // The callers in other repositories can give a library any keys.
    let module = &*typing.interface.module;
    let has_fixed_keys = typing.known_instance_blocks.contains(&block.id);
    if !has_fixed_keys && is_library(module, files) {
        return None;
    }

    // A block without any instance is turned off on purpose.
    let values = files.get::<ScenarioValues>(&module.directory);
    let keys = values.instance_keys(block)?;
    let written_keys: Vec<String> =
        keys.iter().map(|key| as_written(key)).collect::<Option<_>>()?;
    if written_keys.is_empty() || written_keys.iter().any(|existing| existing == key) {
        return None;
    }

    let is_secret = keys.iter().any(|key| key.marks().intersects(Marks::SECRET));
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
