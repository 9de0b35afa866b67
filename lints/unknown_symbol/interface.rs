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
use crate::languages::terraform::model::{Module, NameAbsence, Place, SymbolKind};
use crate::messages::unknown_symbol::probable_typo;
use crate::suggest::SuggestionBudget;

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
        None => describe().help(format!("declare `{} \"{name}\"` in the module", kind.noun())),
    };
    if absence == NameAbsence::Probable {
        diagnostic.doubt();
    }
    Some(diagnostic)
}
