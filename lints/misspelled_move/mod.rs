//! `misspelled-move`: a `moved` block whose `to` has a misspelled name, or a key that no instance has.
//!
//! ```hcl
//! resource "terraform_data" "database" {}
//!
//! moved {
//!   from = terraform_data.db
//!   to   = terraform_data.databse
//! }
//! ```

mod generic_names;
mod keys;

use crate::db::Derived;
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::address::{AddressedObject, ObjectAddress};
use crate::languages::terraform::model::{Module, ModuleFile, ModuleSources};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::suggest::{SuggestionBudget, are_siblings, did_you_mean, similar_name};
use crate::syntax::document::Node;
use foldhash::HashSet;
use generic_names::suggest_only_resource;
use keys::{Move, MoveStarts, check_keys};
use std::path::Path;
use std::sync::Arc;

declare_lint! {
    name: "misspelled-move",
    group: Suspicious,
    summary: "`moved` block with a misspelled destination",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let has_moves = context.references().files.iter().any(|file| !file.moved_addresses.is_empty());
    if !has_moves {
        return;
    }

    let mut finder = TargetFinder {
        module: context.module,
        from_addresses: from_addresses(context.sources()),
        budget: SuggestionBudget::default(),
        files: context.files(),
    };

    let starts = MoveStarts::of(context.sources());

    for block in context.sources().blocks("moved", ModuleFile::is_primary) {
        let Some(to) = block.attribute("to") else { continue };
        let Some(address) = address_in(to) else { continue };

        let from = block.attribute("from").and_then(address_in);
        let is_of_instance = from.is_some_and(|from| from.is_instance());
        let addresses = Move { is_of_instance, to: &address, to_span: to.value_span() };
        if let Some(diagnostic) = check_keys(&addresses, &starts, context) {
            context.report(block.file, diagnostic);
            continue;
        }

        let Some(undefined) = finder.find_undefined(&address) else { continue };
        let module = undefined.child_module.as_deref().unwrap_or(context.module);
        let Some(help) = similar_address(&undefined.symbol, undefined.object, module)
            .map(|intended| did_you_mean(&intended))
            .or_else(|| suggest_only_resource(&address, &undefined, context))
        else {
            continue;
        };

        let message = format!("`{}` is not defined", undefined.symbol);
        let diagnostic = Diagnostic::new(NAME, to.value_span(), message)
            .label("the resource will be destroyed instead of moved")
            .help(help);
        context.report(block.file, diagnostic);
    }
}

/// A part of an address that is not defined.
struct UndefinedObject {
    object: AddressedObject,
    /// Its address in its own module.
    symbol: String,
    /// The module that lacks it, unless that is the module with the `moved` block.
    child_module: Option<Arc<Module>>,
}

/// The search for undefined objects in the `to` addresses of one module.
struct TargetFinder<'a> {
    module: &'a Module,
    /// The result of [`from_addresses`] for `module`.
    from_addresses: HashSet<String>,
    budget: SuggestionBudget,
    files: Files<'a>,
}

impl TargetFinder<'_> {
    /// Follows an address such as `module.db.aws_db_instance.main` into the called modules. Returns the first object in
    /// it that is not defined, unless another block accounts for it.
    fn find_undefined(&mut self, to: &ObjectAddress) -> Option<UndefinedObject> {
        let mut child_module: Option<Arc<Module>> = None;

        for object in to.objects() {
            let module = child_module.as_deref().unwrap_or(self.module);
            let symbol = to.object_symbol(object);
            if let Some(declaration) = module.symbol(&symbol) {
                child_module = Some(module.child_module_of(declaration, self.files)?);
                continue;
            }

            // A file that cannot be read may define the object.
            let name = symbol.rsplit('.').next()?;
            if module.may_hide(&[name]) {
                return None;
            }

            // Another block in this module moves the object on, or removes it.
            if self.from_addresses.contains(&path_to(to, object)) {
                return None;
            }

            if !self.budget.spend() {
                return None;
            }

            // Such a block can also be in the called module.
            if from_addresses(&ModuleSources::new(module, self.files)).contains(&symbol) {
                return None;
            }

            return Some(UndefinedObject { object, symbol, child_module });
        }
        None
    }
}

fn address_in(attribute: Node<'_>) -> Option<ObjectAddress> {
    ObjectAddress::of(attribute.document().text(), attribute.value()?)
}

/// Returns the `from` addresses of the `moved` and `removed` blocks in a module, without instance keys.
///
/// The calls in an address count too: `module.a[0].aws_vpc.b` gives `module.a` and `module.a.aws_vpc.b`.
fn from_addresses(sources: &ModuleSources<'_>) -> HashSet<String> {
    let mut addresses = HashSet::default();
    for block_type in ["moved", "removed"] {
        for block in sources.blocks(block_type, ModuleFile::is_primary) {
            if let Some(from) = block.attribute("from").and_then(address_in) {
                addresses.extend(from.objects().map(|object| path_to(&from, object)));
            }
        }
    }
    addresses
}

/// The [`from_addresses`] of a called module, into which many blocks can move something.
struct MovedAway(HashSet<String>);

impl Derived for MovedAway {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self(from_addresses(&ModuleSources::new(&files.get::<Module>(directory), files)))
    }
}

/// Returns an address up to one of its objects, without instance keys.
fn path_to(address: &ObjectAddress, last: AddressedObject) -> String {
    let objects = address.objects().take_while(|object| object.end <= last.end);
    objects.map(|object| address.object_symbol(object)).collect::<Vec<_>>().join(".")
}

/// Returns the defined address that differs from `symbol` by a typo in its name.
fn similar_address(symbol: &str, object: AddressedObject, module: &Module) -> Option<String> {
    let (prefix, name) = symbol.rsplit_once('.')?;

    let defined_names: Vec<&str> = module
        .symbols(object.kind)
        .filter_map(|declaration| declaration.symbol.address.rsplit_once('.'))
        .filter(|(defined_prefix, _)| *defined_prefix == prefix)
        .map(|(_, defined_name)| defined_name)
        .collect();
    let intended = similar_name(name, &defined_names)?;

    // `zone_a` was probably removed on purpose after its move, although `zone_b` remains.
    if are_siblings(name, intended) {
        return None;
    }
    Some(format!("{prefix}.{intended}"))
}
