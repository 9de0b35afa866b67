//! The public description of a lint, and the functions that take one.

use super::checks::Check;
use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::languages::interface::Options;
use crate::lint::{Directives, FixKind, Group, LintDeclaration, LintSet, ReportedFor, Selection};
use crate::lints;
use crate::source::file_types::Family;

/// Defines the public `LINT` for a declaration with these passes.
macro_rules! public_lint {
    ($declaration:ident, [$($reported_for:ident)?], [$($pass:ident($check:path)),*]) => {
        /// The description of the lint.
        #[allow(deprecated)]
        pub static LINT: $crate::lint::Lint = $crate::lint::Lint::of(
            &$declaration,
            &[$($crate::compat::public_check!($reported_for),)? $($crate::compat::public_check!($pass($check))),*],
        );
    };
}

/// Returns the [`Check`] for a pass. A pass that the public API cannot run becomes [`Check::Reading`].
macro_rules! public_check {
    (TextPass($check:path)) => {
        $crate::lint::Check::Text($check)
    };
    (DocumentPass($check:path)) => {
        $crate::lint::Check::Document($check)
    };
    (ExpressionPass($check:path)) => {
        $crate::lint::Check::Document(|document, language, out| {
            let expressions = document.expressions($crate::syntax::document::PlainText::None);
            let mut found = Vec::new();
            $check(expressions, language, &mut found);
            out.extend(found.into_iter().map($crate::diagnostic::full::FullDiagnostic::into_text));
        })
    };
    (SourcePass($check:path)) => {
        $crate::lint::Check::Model($check)
    };
    (RootPass($check:path)) => {
        $crate::lint::Check::Root(|root, context, out| {
            let mut found = Vec::new();
            $check(
                root,
                &$crate::languages::rootform::passes::RootContext::without_repository(context),
                &mut found,
            );
            out.extend(found.into_iter().map($crate::diagnostic::FileDiagnostic::from));
        })
    };
    (PresentationPass($check:path)) => {
        $crate::lint::Check::Presentation(|text, root, out| {
            let options = &$crate::languages::interface::Options::default();
            $check(&$crate::languages::rootform::passes::Presentation { text, root, options }, out);
        })
    };
    (ModulePass($check:path)) => {
        const {
            if $crate::compat::lint::has_module_check(NAME) {
                $crate::lint::Check::Module(|module, local, context, out| {
                    let pass = $crate::languages::terraform::pass::ModulePass($check);
                    let options = DECLARATION.options_in(context.options);
                    out.extend(module.run(&pass, local, context.texts, options));
                })
            } else {
                $crate::lint::Check::Reading
            }
        }
    };
    (UnitPass($check:path)) => {
        $crate::lint::Check::Other(|document, language, out| {
            let pass = $crate::languages::interface::UnitPass($check);
            out.extend($crate::compat::checks::run_without_types(&pass, document, language));
        })
    };
    ($($other:tt)*) => {
        $crate::lint::Check::Reading
    };
}

pub(crate) use public_check;
pub(crate) use public_lint;

/// The lints that were released with a [`Check::Module`]. Their passes only read the model of a module.
const WITH_MODULE_CHECK: [&str; 16] = [
    lints::duplicate_definition::NAME,
    lints::full_module_clone::NAME,
    lints::legacy_provider_requirement::NAME,
    lints::missing_argument::NAME,
    lints::missing_description::NAME,
    lints::missing_required_version::NAME,
    lints::naming_convention::NAME,
    lints::nonstandard_layout::NAME,
    lints::remote_workspace::NAME,
    lints::unknown_argument::NAME,
    lints::unknown_symbol::NAME,
    lints::unpinned_module::NAME,
    lints::unpinned_provider::NAME,
    lints::untyped_variable::NAME,
    lints::unused_definition::NAME,
    lints::unused_provider::NAME,
];

/// Checks whether `lint` is one of [`WITH_MODULE_CHECK`].
pub(crate) const fn has_module_check(lint: &str) -> bool {
    let mut index = 0;
    while index < WITH_MODULE_CHECK.len() {
        if is_same_name(WITH_MODULE_CHECK[index], lint) {
            return true;
        }
        index += 1;
    }
    false
}

/// Compares the names of two lints in a constant, where `==` is not available. Names are in lower case.
const fn is_same_name(a: &str, b: &str) -> bool {
    a.eq_ignore_ascii_case(b)
}

/// Description of a lint.
#[derive(Debug)]
pub struct Lint {
    /// The name in kebab-case, as in `allow(NAME)`.
    pub name: &'static str,
    /// The group, which determines the default level.
    pub group: Group,
    /// The codes with which Rootform's compiler reports the same errors.
    pub codes: &'static [&'static str],
    /// The files that it checks.
    pub scope: Scope,
    /// A short description.
    pub summary: &'static str,
    /// The documentation in Markdown, as `rf explain` prints it, with at most 80 columns.
    pub page: &'static str,
    /// The kinds of fixes that its diagnostics can have.
    pub fix: FixKind,
    /// Whether its level is always deny, because a file with such an error cannot be read further.
    pub fixed_level: bool,
    /// The options that can be set in addition to the level.
    pub options: &'static [OptionEntry],
    /// How it is checked. Each check is for other files or another way of reading them.
    #[deprecated(note = "use `project::Project`, which runs all lints")]
    pub checks: &'static [Check],
}

impl Lint {
    pub(crate) const fn of(declaration: &LintDeclaration, checks: &'static [Check]) -> Self {
        let LintDeclaration {
            name, group, summary, page, codes, fix, fixed_level, options, ..
        } = *declaration;
        let scope = Scope::of(declaration, checks);
        Self { name, group, codes, scope, summary, page, fix, fixed_level, options, checks }
    }
}

/// Files that a lint checks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scope {
    /// Every HCL file, native or JSON.
    All,
    /// Rootform sources.
    Rf,
    /// Rootform sources, all files of a source root together.
    Root,
    /// Rootform source roots and Terraform modules.
    RootAndModule,
    /// Rootform sources and Terraform modules.
    RfAndModule,
    /// Terraform files, all files of a module together.
    Module,
    /// Several source roots together.
    Roots,
    /// Files that a schema applies to.
    Schema,
    /// Rootform sources, Terraform files and files that a schema applies to, each on its own.
    Structure,
}

/// The lints that were released with another scope than their languages imply.
const RELEASED_SCOPES: [(&str, Scope); 18] = [
    (lints::attribute_group::NAME, Scope::Schema),
    (lints::conflicting_attributes::NAME, Scope::Schema),
    (lints::contradictory_target::NAME, Scope::Roots),
    (lints::duplicate_block::NAME, Scope::RfAndModule),
    (lints::duplicate_labels::NAME, Scope::Schema),
    (lints::empty_collection_comparison::NAME, Scope::Module),
    (lints::invalid_reference::NAME, Scope::RfAndModule),
    (lints::invalid_value::NAME, Scope::Rf),
    (lints::legacy_lookup::NAME, Scope::Module),
    (lints::missing_companion::NAME, Scope::Schema),
    (lints::missing_description::NAME, Scope::RfAndModule),
    (lints::near_limit::NAME, Scope::Rf),
    (lints::out_of_bounds::NAME, Scope::Schema),
    (lints::top_level_array::NAME, Scope::All),
    (lints::undecidable_query::NAME, Scope::Roots),
    (lints::unlinked_reference::NAME, Scope::Roots),
    (lints::unmatched_identity::NAME, Scope::Roots),
    (lints::value_not_permitted::NAME, Scope::Schema),
];

impl Scope {
    const fn of(declaration: &LintDeclaration, checks: &[Check]) -> Self {
        if let Some(scope) = Self::released_for(declaration.name) {
            return scope;
        }

        let needs_unit = matches!(declaration.reported_for, Some(ReportedFor::Unit))
            || matches!(checks, [.., Check::Root(_) | Check::Presentation(_) | Check::Module(_)]);
        match declaration.languages {
            [Family::All] => Self::All,
            [Family::WithSchema] => Self::Schema,
            [Family::Rootform] if needs_unit => Self::Root,
            [Family::Rootform] => Self::Rf,
            [Family::Rootform, ..] if needs_unit => Self::RootAndModule,
            _ if needs_unit => Self::Module,
            _ => Self::Structure,
        }
    }

    /// Returns the scope of `lint` in [`RELEASED_SCOPES`].
    const fn released_for(lint: &str) -> Option<Self> {
        let mut index = 0;
        while index < RELEASED_SCOPES.len() {
            let (name, scope) = RELEASED_SCOPES[index];
            if is_same_name(name, lint) {
                return Some(scope);
            }
            index += 1;
        }
        None
    }

    /// Checks whether several files are checked together.
    pub const fn has_several_files(self) -> bool {
        matches!(
            self,
            Self::Root | Self::RootAndModule | Self::RfAndModule | Self::Module | Self::Roots
        )
    }

    /// Returns the name that is shown in tables.
    pub const fn name(self) -> &'static str {
        match self {
            Self::All => "all",
            Self::Rf | Self::Root | Self::Roots => "Rootform",
            Self::RootAndModule | Self::RfAndModule => "Rootform, Terraform",
            Self::Module => "Terraform",
            Self::Schema => "with a schema",
            Self::Structure => "Rootform, Terraform, with a schema",
        }
    }
}

/// Returns the lint with this name.
pub fn find(name: &str) -> Option<&'static Lint> {
    Some(lints::ALL[LintDeclaration::position(name)?])
}

/// Returns the lints that report Rootform's diagnostic `code`, which is in upper case.
pub fn find_code(code: &str) -> impl Iterator<Item = &'static Lint> {
    LintDeclaration::with_code(code).map(public_description)
}

/// Returns the public [`Lint`] for a declaration.
pub(super) fn public_description(declaration: &LintDeclaration) -> &'static Lint {
    find(declaration.name).expect("both lists have the same lints")
}

impl LintSet {
    /// Returns the set of lints for which `is_wanted` returns `true`.
    pub fn of(is_wanted: impl Fn(&Lint) -> bool) -> Self {
        Self::matching(|lint| is_wanted(public_description(lint)))
    }

    /// Returns the lints of the set, in the order of [`lints::ALL`].
    pub fn lints(self) -> impl Iterator<Item = &'static Lint> {
        self.iter().map(public_description)
    }

    /// Checks whether `lint` is in the set.
    pub fn contains(self, lint: &Lint) -> bool {
        self.has(lint.name)
    }
}

impl Selection {
    /// Checks whether `lint` is run.
    pub fn contains(&self, lint: &Lint) -> bool {
        self.lints().has(lint.name)
    }
}

impl Options {
    /// Returns the value of an integer option of `lint`.
    pub fn integer(&self, lint: &Lint, name: &str) -> i64 {
        self.of_lint(lint.name, lint.options).integer(name)
    }

    /// Returns the value of an option of `lint` that is one of several strings.
    pub fn text(&self, lint: &Lint, name: &str) -> &str {
        self.of_lint(lint.name, lint.options).text(name)
    }
}

impl Directives {
    /// Returns the diagnostics that are not suppressed, and those about unused suppressions.
    ///
    /// `ran` returns whether a lint was run on the text. Names of other lints are not reported as
    /// unused, and neither are any in a text with syntax errors.
    pub fn apply(
        &self,
        diagnostics: Vec<Diagnostic>,
        ran: impl Fn(&Lint) -> bool,
    ) -> (Vec<Diagnostic>, Vec<Diagnostic>) {
        let (kept, unused) = self.suppress(diagnostics, |name| find(name).is_some_and(&ran));
        (kept, unused.into_iter().map(|unused| unused.diagnostic).collect())
    }
}

/// The rules of `tflint`, each with the lint that replaces it.
pub static RULES: [(&str, &Lint); 15] = [
    ("terraform_comment_syntax", &lints::slash_comment::LINT),
    ("terraform_deprecated_index", &lints::legacy_index::LINT),
    ("terraform_deprecated_interpolation", &lints::interpolation_only::LINT),
    ("terraform_deprecated_lookup", &lints::legacy_lookup::LINT),
    ("terraform_documented_outputs", &lints::missing_description::LINT),
    ("terraform_documented_variables", &lints::missing_description::LINT),
    ("terraform_empty_list_equality", &lints::empty_collection_comparison::LINT),
    ("terraform_map_duplicate_keys", &lints::duplicate_object_key::LINT),
    ("terraform_module_pinned_source", &lints::unpinned_module::LINT),
    ("terraform_module_version", &lints::unpinned_module::LINT),
    ("terraform_naming_convention", &lints::naming_convention::LINT),
    ("terraform_required_providers", &lints::unpinned_provider::LINT),
    ("terraform_required_version", &lints::missing_required_version::LINT),
    ("terraform_typed_variables", &lints::untyped_variable::LINT),
    ("terraform_unused_declarations", &lints::unused_definition::LINT),
];
