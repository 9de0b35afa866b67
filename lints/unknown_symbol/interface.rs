//! The names of variables and outputs that are used from outside of their module.
//!
//! ```hcl
//! module "network" {
//!   source = "./network"
//!   regoin = "north" # needs a variable in `./network`
//! }
//!
//! output "id" {
//!   value = module.network.id # needs an output in `./network`
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::name_remedies::name_remedy;
use crate::languages::terraform::model::{Declaration, Module, NameAbsence, Place, SymbolKind};
use crate::messages::unknown_symbol::probable_typo;
use crate::suggest::{SuggestionBudget, suggest_related};

/// Returns a diagnostic if `module` does not define the name at `place`, which names a variable or an output.
/// `describe` creates the diagnostic without a help.
pub(crate) fn check_interface_name(
    module: &Module,
    kind: SymbolKind,
    place: &Place,
    budget: &mut SuggestionBudget,
    describe: &dyn Fn() -> Diagnostic,
) -> Option<Diagnostic> {
    let name = &place.name;
    if module.find_by_names(kind, &[name]).is_some() {
        return None;
    }

    let absence = module.absence(name);
    match absence {
        NameAbsence::Certain | NameAbsence::Probable => {}
        // A part that cannot be read may define the name, so only a typo is reported.
        NameAbsence::Possible => {
            if !budget.spend() {
                return None;
            }
            return Some(probable_typo(describe(), module.name_correction(kind, name)?));
        }
        // A part that cannot be read probably defines the name.
        NameAbsence::Unlikely => return None,
    }

    let defined_names = module.symbols(kind).map(|declaration| declaration.symbol.name());
    let mut diagnostic = match budget.similar_name(name, defined_names) {
        Some(suggestion) => describe().suggest(place.span, suggestion),
        // The prefix is only for the environment.
        None if name.starts_with("TF_VAR_") => {
            let variable = &name["TF_VAR_".len()..];
            describe().fix(Fix::write(place.span, variable).suggesting(variable))
        }
        None => describe().help(help_without_typo(module, kind, name, budget)),
    };
    if absence == NameAbsence::Probable {
        diagnostic.doubt();
    }
    Some(diagnostic)
}

/// Returns the help for the `name` of a variable or an output that is not similar to a defined name.
fn help_without_typo(
    module: &Module,
    kind: SymbolKind,
    name: &str,
    budget: &mut SuggestionBudget,
) -> String {
    let noun = kind.noun();
    if let Some(help) = name_remedy(&format!("module-{noun}"), name) {
        return help;
    }

    let declaration = format!("declare `{noun} \"{name}\"` in the module");
    if !budget.spend() {
        return declaration;
    }

    // module.network.aws_vpc.main.id
    let is_resource_type = |resource: &Declaration| resource.symbol.type_name() == Some(name);
    if kind == SymbolKind::Output && module.symbols(SymbolKind::Resource).any(is_resource_type) {
        return name_remedy("module-output", "resource").unwrap_or(declaration);
    }

    let names: Vec<_> = module.symbols(kind).map(|declaration| declaration.symbol.name()).collect();
    match suggest_related(name, &names) {
        Some(question) => format!("{question} if not, {declaration}"),
        None => declaration,
    }
}
