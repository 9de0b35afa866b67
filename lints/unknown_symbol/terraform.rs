//! References in a Terraform module to symbols that it does not define.
//!
//! Parts of a module may not be readable, such as a file with a syntax error or a generated file. The more likely it
//! is that such a part defines a symbol, the less is reported. See [`NameAbsence`].

use super::NAME;
use super::guesses::UndefinedReference;
use super::interface::check_interface_name;
use super::suggestions::{
    how_to_define, review_suggestions, unknown_reference, unknown_with_suggestion,
};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::{Diagnostic, Severity};
use crate::id::{FileId, Id};
use crate::languages::terraform::guards::{Guard, GuardSource};
use crate::languages::terraform::model::{
    Module, NameAbsence, Place, Reference, Symbol, SymbolKind, Usage,
};
use crate::languages::terraform::pass::ModuleContext;
use crate::messages::unknown_symbol::probable_typo;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::suggest::SuggestionBudget;
use crate::syntax::reach::visit_parts;
use crate::text::is_name_part;
use foldhash::HashMap;

pub(super) fn check(context: &ModuleContext<'_>) {
    context.fix_with(review_suggestions);

    let mut budget = SuggestionBudget::default();
    check_undefined_references(context, &mut budget);
    check_scoped_data_sources(context);
    check_test_targets(context, &mut budget);
    check_outputs_of_calls(context, &mut budget);
}

/// Reports a diagnostic, as a warning if Terraform may never evaluate its place.
fn report_with_severity_of_place(
    context: &ModuleContext<'_>,
    file: FileId,
    diagnostic: Diagnostic,
) {
    let severity = context.severity_at(file, diagnostic.span);
    context.report(file, diagnostic.at_most(severity));
}

/// Reports the references without a definition. If parts of the module cannot be read, the diagnostic
/// depends on how likely it is that they have the definition.
fn check_undefined_references(context: &ModuleContext<'_>, budget: &mut SuggestionBudget) {
    let module = context.module;
    // The same undefined name can occur many times, and each search for a typo spends the budget.
    let mut verdicts = HashMap::default();

    for (file, reference) in context.references().undefined_references(module) {
        let symbol = &reference.symbol;
        let verdict =
            verdicts.entry(symbol).or_insert_with(|| SymbolVerdict::decide(module, symbol, budget));

        let diagnostic = match verdict {
            SymbolVerdict::Undefined => {
                unknown_with_suggestion(&UndefinedReference { context, file, reference }, budget)
            }
            SymbolVerdict::TypoOf(intended) => {
                let misdeclared = UndefinedReference { context, file, reference }.as_misdeclared();
                probable_typo(unknown_reference(reference), &intended.address)
                    .help_if_any(misdeclared)
            }
            SymbolVerdict::ProbablyUndefined => unknown_reference(reference)
                .label("not defined, unless an ignored file is generated here")
                .help_if_any(how_to_define_or_generate(symbol, module))
                .likely_mistake(),
            SymbolVerdict::MayBeDefined => continue,
        };
        report_with_severity_of_place(context, file, diagnostic);
    }
}

/// Returns the help for a symbol that only an ignored file could define.
fn how_to_define_or_generate(symbol: &Symbol, module: &Module) -> Option<String> {
    let file = module.doubtful_file()?;
    let declare = format!(
        "if it comes from the ignored `{file}`, add `\"**/{file}\"` to `generated-files` under `[terraform]`"
    );
    Some(match how_to_define(symbol) {
        Some(define) => format!("{define}; {declare}"),
        None => declare,
    })
}

/// The conclusion about a symbol that the readable parts of a module do not define.
enum SymbolVerdict<'m> {
    /// No other part can define it.
    Undefined,
    /// Another part could define it, but it looks like a typo of this symbol: `var.regoin` for `var.region`.
    TypoOf(&'m Symbol),
    /// Only a file that probably does not exist could define it.
    ProbablyUndefined,
    /// Another part may well define it, so it is not reported.
    MayBeDefined,
}

impl<'m> SymbolVerdict<'m> {
    /// Spends the `budget` on a search for a typo if it is in doubt whether the symbol is defined.
    fn decide(module: &'m Module, symbol: &Symbol, budget: &mut SuggestionBudget) -> Self {
        let without_typo = match module.absence(symbol.name()) {
            NameAbsence::Certain => return Self::Undefined,
            NameAbsence::Unlikely => return Self::MayBeDefined,
            NameAbsence::Probable => Self::ProbablyUndefined,
            NameAbsence::Possible => Self::MayBeDefined,
        };

        if budget.spend()
            && let Some(intended) = module.typo_correction(symbol)
        {
            return Self::TypoOf(intended);
        }
        without_typo
    }
}

/// Reports the references to a data source of a `check` block that are outside of that block.
fn check_scoped_data_sources(context: &ModuleContext<'_>) {
    for (file, reference) in context.references().all() {
        // An address, as in a `moved` block, does not read the data source.
        if reference.symbol.kind != SymbolKind::Data || reference.usage == Usage::Address {
            continue;
        }

        let Some(data_source) = context.module.symbol(&reference.symbol.address) else { continue };
        let Some(check_block) = data_source.resource().and_then(|details| details.check_block)
        else {
            continue;
        };

        let is_in_block = data_source.file == file && check_block.covers(reference.span);
        if !is_in_block {
            report_with_severity_of_place(context, file, out_of_scope(reference));
        }
    }
}

/// Reports the references to outputs that a called local module does not have.
fn check_outputs_of_calls(context: &ModuleContext<'_>, budget: &mut SuggestionBudget) {
    let module = context.module;
    for output_use in context.references().required_outputs(module) {
        let Some(call) = module.find_by_names(SymbolKind::Module, &[output_use.call]) else {
            continue;
        };

        // Inference reports the outputs that an installed module does not have.
        let is_local = call.source().is_some_and(|source| source.local_path().is_some());
        if !is_local {
            continue;
        }
        // A syntax error may hide `for_each`, which would make the name an instance key.
        if call.call().is_some_and(|details| details.is_broken) {
            continue;
        }
        let Some(child_module) = context.child_module_of(call) else { continue };

        let output = output_use.output;
        let describe = || {
            let message = format!("module `{}` has no output `{}`", output_use.call, output.name);
            Diagnostic::new(NAME, output.span, message)
        };
        if let Some(diagnostic) =
            check_interface_name(&child_module, SymbolKind::Output, output, budget, &describe)
        {
            let text = context.text(output_use.file);
            let removal = needless_outputs_step(output, &text, &child_module)
                .filter(|_| !output_use.is_dependency);
            let diagnostic = diagnostic.fix_from_help(removal.map(|span| [Edit::delete(span)]));

            // In `depends_on`, Terraform accepts an output that does not exist.
            let severity = Severity::likely_mistake_if(
                output_use.is_dependency
                    || is_in_optional_branch(context, output_use.file, output.span),
            );
            report_with_severity_of_place(context, output_use.file, diagnostic.at_most(severity));
        }
    }
}

/// Checks whether `span` is in a branch that a plan might not take. Terraform ignores a missing output there.
///
/// ```hcl
/// topic = var.has_mail ? module.mail.topic : null
/// ```
fn is_in_optional_branch(context: &ModuleContext<'_>, file: FileId, span: Span) -> bool {
    let document = context.sources().valid_document(file);
    let Some(tree) = document.and_then(|document| document.tree_around(span)) else { return false };
    let source = GuardSource { file, tree: &tree };

    let mut is_optional = false;
    visit_parts(tree.expression(), &mut |part, reach| {
        is_optional |= part.is_traversal()
            && tree.span_of(part).covers(span)
            && !Guard::default().for_part(source, reach, context.guards()).is_empty();
    });
    is_optional
}

/// Returns the span of `outputs.` in `module.network.outputs.id`, if the `child` module has that output.
fn needless_outputs_step(step: &Place, text: &str, child: &Module) -> Option<Span> {
    let rest = text.get(step.span.end as usize..)?.strip_prefix('.')?;
    let next_name = rest.split(|c| !is_name_part(c)).next()?;

    let is_needless = matches!(&*step.name, "output" | "outputs")
        && child.absence(&step.name) == NameAbsence::Certain
        && child.find_by_names(SymbolKind::Output, &[next_name]).is_some();
    is_needless.then_some(Span { end: step.span.end + 1, ..step.span })
}

/// Reports the undefined targets of overrides and plans in tests, such as the `target` of an `override_resource`.
/// Terraform only warns about them.
fn check_test_targets(context: &ModuleContext<'_>, budget: &mut SuggestionBudget) {
    let module = context.module;
    for (file, file_references) in FileId::enumerate(&context.references().files) {
        if module.files[file].role != Role::Test {
            continue;
        }

        // The targets can be in a different module if the test runs one, or if the file only has mocks.
        let runs_other_modules = !file_references.runs.is_empty();
        if runs_other_modules || !has_run_block(file, context) {
            continue;
        }

        for reference in &file_references.references {
            let symbol = &reference.symbol;
            if reference.usage == Usage::Address
                && module.symbol(&symbol.address).is_none()
                && module.severity_if_missing(symbol.name()).is_some()
            {
                let undefined = UndefinedReference { context, file, reference };
                context.report(file, unknown_with_suggestion(&undefined, budget).likely_mistake());
            }
        }
    }
}

fn has_run_block(file: FileId, context: &ModuleContext<'_>) -> bool {
    let document = context.sources().valid_document(file);
    document.is_some_and(|document| document.top_level().find("run").is_some())
}

fn out_of_scope(reference: &Reference) -> Diagnostic {
    let name = reference.symbol.full_name();
    let message = format!("data source `{name}` is only available in its `check` block");
    Diagnostic::new(NAME, reference.span, message)
        .help("define the data source outside the `check` block")
}
