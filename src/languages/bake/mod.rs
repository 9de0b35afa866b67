//! Build definitions of Docker Bake. With `-f`, any file of the repository can add names.

mod matrix;
mod other_files;
mod overlays;
mod platforms;
mod tags;
mod targets;
mod user_functions;

use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::name_remedies::{ESCAPE_HELP, starts_interpolation};
use crate::languages::table_checker::{
    self, AttributeCall, COMMON_FUNCTIONS, DiagnosticFilter, NameDefiner, ReferenceForm,
    RepeatPolicy, TableChecker, TableItem, ToolLanguage, ToolNameKind, ToolRules, functions,
};
use crate::messages::{
    unknown_attribute, unknown_block, unknown_function, unknown_symbol, unused_definition,
};
use crate::schema::built_in::BuiltIn;
use crate::schema::match_body::names;
use crate::semantic::types::{FunctionTable, ResolvedSymbol, Type, TypeProblem, ValueReference};
use crate::source::file_types::FileType;
use crate::source::file_types::{Family, Language};
use crate::source::path::is_named_any;
use foldhash::HashSet;
use matrix::MatrixLookup;
use other_files::{RepositoryNames, are_separate, is_compose_service, is_default_file};
use std::path::Path;
use std::sync::LazyLock;

pub(crate) static BAKE: ToolLanguage = ToolLanguage {
    name: "bake",
    language: Language::Bake,
    family: Family::Bake,
    schema: BuiltIn::new(include_str!("bake.schema.hcl")),
    functions: &FUNCTIONS,
    kinds: &[&VARIABLE, &TARGET, &FUNCTION],
    durations: &[],
    patterns: &[],
    reads_directory: true,
    rules: &BakeRules,
};

static FUNCTIONS: LazyLock<FunctionTable> =
    LazyLock::new(|| functions(&[COMMON_FUNCTIONS, include_str!("functions.txt")]));

/// Variables, which references name without a root. An attribute at the top level defines one too.
const VARIABLE: ToolNameKind = ToolNameKind {
    reference: ReferenceForm::Bare,
    definers: &[NameDefiner::label("variable"), NameDefiner::TopLevel],
    repeats: RepeatPolicy::Allowed,
    ..table_checker::VARIABLE
};

/// Targets and groups, which share their names.
const TARGET: ToolNameKind =
    ToolNameKind::block("target", &[NameDefiner::label("target"), NameDefiner::label("group")]);

/// The functions that `function` blocks define.
const FUNCTION: ToolNameKind = ToolNameKind {
    reference: ReferenceForm::Custom,
    ..ToolNameKind::block("function", &[NameDefiner::label("function")])
};

struct BakeRules;

impl ToolRules for BakeRules {
    fn loads_automatically(&self, path: &Path) -> bool {
        let kind = FileType::of(path).kind;
        is_named_any(path, kind.files) || is_named_any(path, kind.json_files)
    }

    fn is_separate(&self, unit: &Path, path: &Path, _: &ParsedFile) -> bool {
        are_separate(unit, path)
    }

    fn resolve<'a>(
        &self,
        checker: &mut TableChecker<'a>,
        attribute: TableItem<'a>,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> Option<ResolvedSymbol> {
        // The parameters of a function and the keys of a matrix hide all other names.
        if user_functions::has_parameter(attribute.top(), reference.root) {
            return Some(ResolvedSymbol::UNKNOWN);
        }
        let lookup = matrix::look_up_key(checker, attribute, reference.root);
        match lookup {
            MatrixLookup::Key => return Some(ResolvedSymbol::UNKNOWN),
            MatrixLookup::NoKey => {}
            MatrixLookup::UnknownKeys => {
                matrix::add_ambiguous_use(checker, attribute, reference);

                // `target.app.tags` is still taken for a reference to a target.
                if reference.root != "target" {
                    return Some(ResolvedSymbol::UNKNOWN);
                }
            }
        }

        let is_variable = !checker.names.find(&VARIABLE, reference.root).is_empty();
        match reference.root {
            "target" | "group" if !is_variable || !reference.steps.is_empty() => {
                if !is_variable && matches!(lookup, MatrixLookup::NoKey) {
                    targets::check_form(checker, attribute, reference);
                }
                targets::check_reference(checker, attribute, reference, problems);
                Some(ResolvedSymbol::UNKNOWN)
            }
            "BAKE_CMD_CONTEXT" | "BAKE_LOCAL_PLATFORM" if !is_variable => {
                Some(ResolvedSymbol::root(Type::STRING))
            }
            _ => Some(resolve_variable(checker, attribute, reference, problems)),
        }
    }

    fn check_function_call<'a>(
        &self,
        checker: &mut TableChecker<'a>,
        call: AttributeCall<'_, 'a>,
        problems: &mut Vec<TypeProblem>,
    ) -> bool {
        user_functions::check_call(checker, call, problems)
    }

    fn is_defined_elsewhere(
        &self,
        item: TableItem<'_>,
        kind: &ToolNameKind,
        name: &str,
        files: Files<'_>,
    ) -> bool {
        let path = item.path();
        if *kind == TARGET && is_compose_service(parent(path), name, files) {
            return true;
        }
        RepositoryNames::around(path, files).is_defined_for(path, name)
    }

    fn is_used_elsewhere(&self, item: TableItem<'_>, name: &str, files: Files<'_>) -> bool {
        // An attribute at the top level, or a file that needs `-f`, may set a variable of any other file.
        let path = item.path();
        if !item.is_block || !is_default_file(path) {
            return true;
        }
        RepositoryNames::around(path, files).is_used_with(path, name)
    }

    fn check(&self, checker: &mut TableChecker<'_>) {
        for block in checker.unit.top_level().filter(|item| item.is_block) {
            if block.body.is_none() {
                checker.report_unknown_block(block, &names(BAKE.top_level(), true));
                continue;
            }

            match block.name() {
                "target" | "group" => targets::check(checker, block),
                "function" => user_functions::check_parameters(checker, block),
                _ => {}
            }
        }

        targets::check_inheritance(checker);
        add_rename_refusals(checker);
    }

    fn diagnostic_filter<'a>(&self, checker: &TableChecker<'a>) -> DiagnosticFilter<'a> {
        let called_functions = checker.names.used(&FUNCTION);
        let overlays = overlays::find(checker);

        Box::new(move |item, mut diagnostic| {
            let Some(item) = item else { return Some(diagnostic) };

            // The other file may define or use any name, so a similar name is only a guess.
            if overlays.contains(&item.file) {
                match diagnostic.lint {
                    unused_definition::NAME => return None,
                    unknown_function::NAME | unknown_symbol::NAME => {
                        diagnostic.help = None;
                        diagnostic.replace_fix_with_help();
                        let label = "not defined, unless `-f` adds a file from another repository";
                        return Some(diagnostic.label(label).likely_mistake());
                    }
                    _ => {}
                }
            }

            let may_be_accepted = may_be_accepted(&diagnostic, item, &called_functions);
            Some(diagnostic.likely_mistake_if(may_be_accepted))
        })
    }
}

/// Resolves a bare name. An undefined one in `${…}` may be meant for the Dockerfile or a shell.
fn resolve_variable<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> ResolvedSymbol {
    let earlier_count = problems.len();
    let symbol = checker.resolve(&VARIABLE, attribute, reference, problems);

    if let Some(TypeProblem { diagnostic, .. }) = problems.get_mut(earlier_count)
        && diagnostic.fix.is_none()
        && diagnostic.help.is_none()
        && reference.steps.is_empty()
        && starts_interpolation(attribute.node.document().text(), reference.span)
    {
        let define = format!("define it with `variable \"{}\" {{ … }}`", reference.root);
        diagnostic.help = Some(match attribute.name() {
            "dockerfile-inline" => {
                format!("if the Dockerfile defines it, {ESCAPE_HELP}; otherwise, {define}")
            }
            // No image reference can contain a `$`.
            "tags" => define,
            _ => format!("{define}, or {ESCAPE_HELP}"),
        });
    }
    symbol
}

/// Checks whether Bake may accept a file although it has this diagnostic in `item`.
fn may_be_accepted(
    diagnostic: &Diagnostic,
    item: TableItem<'_>,
    called_functions: &HashSet<String>,
) -> bool {
    // Bake only evaluates the result of a function that is called.
    let is_never_evaluated = item.name() == "result"
        && item.is_in("function")
        && item.top().label().is_none_or(|function| !called_functions.contains(function));

    // Bake drops the items that it does not know.
    let is_dropped = [unknown_attribute::NAME, unknown_block::NAME].contains(&diagnostic.lint)
        && item.key().span == diagnostic.span;

    // A file that needs `-f` may be combined with a file that defines the name.
    let may_be_in_other_file = diagnostic.lint == unknown_symbol::NAME
        && diagnostic.fix.is_none()
        && !is_default_file(item.path());

    is_never_evaluated || is_dropped || may_be_in_other_file
}

/// Records why definitions cannot be renamed. A definition that already has a reason keeps it.
fn add_rename_refusals(checker: &mut TableChecker<'_>) {
    for id in 0..checker.names.definitions.len() {
        let reason = rename_refusal(checker, id);
        let definition = &mut checker.names.definitions[id];
        definition.rename_refusal = definition.rename_refusal.or(reason);
    }
}

/// Returns the reason why a definition cannot be renamed, if there is one.
fn rename_refusal(checker: &mut TableChecker<'_>, id: usize) -> Option<&'static str> {
    let kind = checker.names.definitions[id].mention.kind;
    let block = checker.defining_item(id);
    let name = block.label()?;

    if *kind == VARIABLE && !has_default(checker, block) {
        return Some("its value comes from the environment");
    }
    if *kind == FUNCTION && BAKE.functions.get(name).is_some() {
        return Some("a built-in function has the same name");
    }
    if *kind == TARGET && name == "default" {
        return Some("Bake builds it if no target is given");
    }
    if *kind == TARGET && block.children().next().is_none() {
        return Some("another file probably fills the empty target");
    }
    None
}

/// Checks whether a variable has a default other than `null` and `""`.
fn has_default<'a>(checker: &mut TableChecker<'a>, variable: TableItem<'a>) -> bool {
    let Some(default) = variable.attribute("default") else { return false };
    let value = checker.type_of(default);
    !value.is_null() && value.as_str() != Some("")
}
