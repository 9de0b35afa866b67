//! Checks the references to the local values of other files.
//!
//! ```hcl
//! inputs = {
//!   region = include.root.locals.region # from an included file
//!   stage  = local.env.locals.stage     # with `env = read_terragrunt_config("env.hcl")`
//! }
//! ```

use super::imported_files::{ImportKind, resolve_import};
use super::{INCLUDE, checked_unit};
use crate::languages::table_checker::{
    LOCAL, NameMention, TableChecker, TableItem, failure, named_step, unknown_name,
};
use crate::languages::terragrunt::model::placement::is_run;
use crate::languages::terragrunt::model::possible_names::fitting_names;
use crate::messages::unknown_symbol;
use crate::semantic::types::{ResolvedSymbol, Type, TypeProblem, ValueReference};
use crate::text::PathText;

/// The number of steps after `include` in `include.root.locals.region`.
const LOCAL_STEPS: usize = 3;

/// Checks a reference that starts with `include`. The `include` block has to exist and to be exposed.
pub(super) fn check_include<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<ResolvedSymbol> {
    // This call is only needed to record the use of the block, and to report an unknown label.
    checker.resolve(&INCLUDE, attribute, reference, problems);

    let label = named_step(reference, 0)?;
    let block = checker.defining_item(checker.definition(&INCLUDE, label.name, attribute.file)?);
    if !may_be_exposed(checker, block) {
        let address = format!("include.{}", label.name);
        let help = "add `expose = true` to the `include` block";
        problems.push(failure(unknown_symbol::unavailable(reference.span_to(1), &address, help)));
        return None;
    }

    check_imported_local(checker, attribute, reference, ImportKind::Include, problems)
}

/// Checks whether an `include` block may have `expose = true`.
fn may_be_exposed<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>) -> bool {
    let Some(expose) = block.attribute("expose") else { return false };
    checker.type_of(expose).as_bool() != Some(false)
}

/// Checks a reference such as `include.root.locals.region`, and records it as a use of `region` in the
/// other file. Resolves the reference if the type of the local value is known.
pub(super) fn check_imported_local<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    kind: ImportKind,
    problems: &mut Vec<TypeProblem>,
) -> Option<ResolvedSymbol> {
    let import = named_step(reference, 0)?;
    if named_step(reference, 1)?.name != "locals" {
        return None;
    }
    let local = named_step(reference, 2)?;

    let unit = checked_unit(checker)?;
    let config = resolve_import(&unit, kind, import.name, checker.files)?;
    let mention = NameMention::new(&LOCAL, local.name, attribute, local.span);
    checker.names.add_imported(mention, config.path.clone());

    // The local value exists, and there is no type to return. This saves the search in `is_run`.
    let local_type = config.locals.field(local.name);
    if local_type.is_some_and(Type::is_unknown) {
        return None;
    }

    // In another directory, the same path can lead to a different file.
    if !is_run(&unit, checker.files) {
        return None;
    }

    let Some(local_type) = local_type else {
        let candidates = fitting_names(&config.locals, reference, LOCAL_STEPS);
        let suggestion = checker.similar_name_budget.similar_name(local.name, candidates);

        let label =
            format!("not defined in `{}`", checker.files.shown(&config.path).with_slashes());
        let diagnostic = unknown_name(attribute, local.span, LOCAL.noun, local.name, suggestion);
        problems.push(failure(diagnostic.label(label)));
        return None;
    };
    Some(ResolvedSymbol::new(local_type.clone(), LOCAL_STEPS))
}
