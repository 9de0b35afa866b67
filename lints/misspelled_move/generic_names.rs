//! A move into a local module that names its only resource of the type differently.
//!
//! ```hcl
//! moved {
//!   from = aws_s3_bucket.orders
//!   to   = module.store.aws_s3_bucket.orders # the module has `aws_s3_bucket.this`
//! }
//! ```
//!
//! An old move to a deleted resource is fine, so the names have to suggest that both are the same object.

use super::{UndefinedObject, address_in, path_to};
use crate::languages::terraform::constructs::address::{AddressStep, ObjectAddress};
use crate::languages::terraform::model::{
    Declaration, Module, ModuleFile, ModuleSources, Repetition, SymbolKind,
};
use crate::languages::terraform::pass::ModuleContext;

/// The names that modules give to their only resource of a type.
const GENERIC_NAMES: [&str; 3] = ["this", "main", "default"];

/// Returns the help for a move to an `undefined` resource, if the child module has the resource that was meant.
pub(super) fn suggest_only_resource(
    to: &ObjectAddress,
    undefined: &UndefinedObject,
    context: &ModuleContext<'_>,
) -> Option<String> {
    let child = undefined.child_module.as_deref()?;
    if undefined.object.kind != SymbolKind::Resource || !has_only_local_calls(to, context) {
        return None;
    }

    let (type_name, name) = undefined.symbol.split_once('.')?;
    let intended = only_resource(child, type_name)?;
    if !GENERIC_NAMES.contains(&name) && !GENERIC_NAMES.contains(&intended.symbol.name()) {
        return None;
    }

    // If another object is moved to the resource, this object is not meant to be there.
    let address = &*intended.symbol.address;
    let calls = path_to(to, undefined.object);
    let calls = calls.strip_suffix(&undefined.symbol)?;
    if is_moved_to(&format!("{calls}{address}"), context.sources())
        || is_moved_to(address, &ModuleSources::new(child, context.files()))
    {
        return None;
    }
    Some(help(to, undefined, intended))
}

/// Checks the calls that an address leads through. An installed module can have another version than the move is for.
fn has_only_local_calls(to: &ObjectAddress, context: &ModuleContext<'_>) -> bool {
    let mut child_module = None;

    for object in to.objects().filter(|object| object.kind == SymbolKind::Module) {
        let module: &Module = child_module.as_deref().unwrap_or(context.module);
        let Some(call) = module.symbol(&to.object_symbol(object)) else { return false };
        if call.source().is_none_or(|source| source.local_path().is_none()) {
            return false;
        }
        child_module = module.child_module_of(call, context.files());
    }
    true
}

fn only_resource<'m>(module: &'m Module, type_name: &str) -> Option<&'m Declaration> {
    let mut resources = module
        .symbols(SymbolKind::Resource)
        .filter(|resource| resource.symbol.type_name() == Some(type_name));

    let first = resources.next()?;
    if resources.next().is_some() || module.may_hide(&[type_name]) { None } else { Some(first) }
}

/// Checks whether a `moved` block leads to an `address` without instance keys.
fn is_moved_to(address: &str, sources: &ModuleSources<'_>) -> bool {
    let blocks = sources.blocks("moved", ModuleFile::is_primary);
    let mut targets = blocks.iter().filter_map(|block| address_in(block.attribute("to")?));
    targets.any(|to| to.objects().last().is_some_and(|last| path_to(&to, last) == address))
}

/// Returns the help that replaces the `undefined` object in `to` with the `intended` resource.
fn help(to: &ObjectAddress, undefined: &UndefinedObject, intended: &Declaration) -> String {
    let key_of = |object| match to.instance_key_of(object) {
        Some(AddressStep::Key(key)) => format!("[{key}]"),
        _ => String::new(),
    };

    let calls = to.objects().filter(|object| object.kind == SymbolKind::Module);
    let mut steps: Vec<String> = calls.map(|call| to.object_symbol(call) + &key_of(call)).collect();
    steps.push(intended.symbol.address.to_string());
    let address = steps.join(".");

    match intended.repetition {
        None => format!("write `to = {address}`"),
        Some(_) if to.is_instance() => {
            format!("write `to = {address}{}`", key_of(undefined.object))
        }
        Some(repetition) => {
            let key = if repetition == Repetition::Count { "[0]" } else { "[\"…\"]" };
            let argument = repetition.argument();
            format!("write `to = {address}`, and append `{key}` if the object had no `{argument}`")
        }
    }
}
