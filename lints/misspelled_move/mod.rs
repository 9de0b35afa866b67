//! `misspelled-move`: a `moved` block whose `to` does not exist, but is close to an address that does.

use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::suggest::{Budget, are_siblings, did_you_mean, similar_name};
use crate::syntax::document::Node;
use crate::terraform::address::{Address, Object};
use crate::terraform::model::{Module, ModuleFile, Sources};
use crate::terraform::pass::{ModuleContext, ModulePass};
use foldhash::HashSet;
use std::sync::Arc;

declare_lint! {
    name: "misspelled-move",
    group: Suspicious,
    summary: "`moved` block that leads to a misspelled address",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let has_moves = context.references().files.iter().any(|file| !file.moved.is_empty());
    if !has_moves {
        return;
    }

    let mut search = Search {
        module: context.module,
        continued: continued_addresses(context.sources()),
        budget: Budget::default(),
        files: context.files(),
    };
    for block in context.sources().blocks("moved", ModuleFile::is_primary) {
        let Some(attribute) = block.attribute("to") else { continue };
        let Some(to) = address_in(attribute) else { continue };

        if let Some((missing, intended)) = search.find_typo(&to) {
            let diagnostic = Diagnostic::new(
                NAME,
                attribute.value_span(),
                format!("`{missing}` is not defined"),
            )
            .label("the object is destroyed, and not moved")
            .help(did_you_mean(&intended));
            context.report(block.file, diagnostic);
        }
    }
}

fn address_in(attribute: Node<'_>) -> Option<Address> {
    Address::of(attribute.document().text(), attribute.value()?)
}

/// Returns the addresses at which the `moved` and `removed` blocks of a module start, and those of the calls in
/// them. They have no instance keys.
fn continued_addresses(sources: &Sources<'_>) -> HashSet<String> {
    let blocks =
        ["moved", "removed"].map(|block_type| sources.blocks(block_type, ModuleFile::is_primary));

    let mut addresses = HashSet::default();
    for from in blocks.iter().flatten().filter_map(|block| address_in(block.attribute("from")?)) {
        addresses.extend(from.objects().map(|object| path_to(&from, object)));
    }
    addresses
}

/// Returns an address up to one of its objects, without instance keys.
fn path_to(address: &Address, last: Object) -> String {
    let objects = address.objects().take_while(|object| object.end <= last.end);
    objects.map(|object| address.symbol_of(object)).collect::<Vec<_>>().join(".")
}

struct Search<'a> {
    module: &'a Module,
    /// See [`continued_addresses`].
    continued: HashSet<String>,
    budget: Budget,
    files: Files<'a>,
}

impl Search<'_> {
    /// Follows an address into called modules. Returns the first object in it that is not defined, and the one that
    /// was probably meant.
    fn find_typo(&mut self, to: &Address) -> Option<(String, String)> {
        let mut called: Option<Arc<Module>> = None;
        for object in to.objects() {
            let module = called.as_deref().unwrap_or(self.module);
            let symbol = to.symbol_of(object);
            if let Some(declaration) = module.symbol(&symbol) {
                called = Some(module.called(declaration, self.files)?);
                continue;
            }

            // Another block can move the object on, also in the called module.
            if module.may_hide(&[symbol.rsplit('.').next()?])
                || self.continued.contains(&path_to(to, object))
                || !self.budget.spend()
                || continued_addresses(&Sources::new(module, self.files)).contains(&symbol)
            {
                return None;
            }
            return Some((symbol.clone(), similar_address(&symbol, object, module)?));
        }
        None
    }
}

/// Returns the defined address that differs from `symbol` by a typo in its name.
fn similar_address(symbol: &str, object: Object, module: &Module) -> Option<String> {
    let (prefix, name) = symbol.rsplit_once('.')?;
    let defined =
        module.symbols(object.kind).filter_map(|found| found.symbol.address.rsplit_once('.'));
    let names: Vec<&str> =
        defined.filter(|(other, _)| *other == prefix).map(|(_, name)| name).collect();

    // `zone_a` was probably removed on purpose after its move, although `zone_b` remains.
    let intended = similar_name(name, &names).filter(|intended| !are_siblings(name, intended))?;
    Some(format!("{prefix}.{intended}"))
}
