//! The interface between inference and a language: the [`InferenceScope`] that resolves names, functions and
//! files, and the [`TypeProblem`]s that inference reports.
//!
//! For `lower(var.zones[0])`, inference asks the scope for its [functions](InferenceScope::functions), and lets it
//! [resolve](InferenceScope::resolve) `var.zones`. Inference applies `[0]` and `lower` itself. A scope only has to
//! resolve names: all other methods have defaults.

use super::functions::FunctionTable;
use super::template_file::TemplateFile;
use super::value::Type;
use super::value::marks::Marks;
use super::{AnswerSettings, StepBudget};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::UncheckedValues;
use crate::span::Span;
use crate::syntax::fingerprint::Fingerprint;
use hcl_edit::expr::{Expression, FuncCall};
use std::rc::Rc;
use std::sync::Arc;

/// The symbol that a reference starts with, such as `var.zones` in `var.zones[0]`.
pub(crate) struct ResolvedSymbol {
    pub(crate) value: Type,
    /// The number of steps that belong to the name of the symbol: 1 for `var.zones[0]`.
    pub(crate) name_steps: usize,
}

impl ResolvedSymbol {
    /// The result for a reference of which nothing is known.
    pub(crate) const UNKNOWN: Self = Self::root(Type::UNKNOWN);

    pub(crate) const fn new(value: Type, name_steps: usize) -> Self {
        Self { value, name_steps }
    }

    /// Creates a symbol whose name is only the first name of the reference, such as a variable of a loop.
    pub(crate) const fn root(value: Type) -> Self {
        Self::new(value, 0)
    }
}

/// A witness is made up so that some code runs. It leaves all inputs unknown that it does not need for that.
#[derive(Clone)]
pub(crate) enum Witness {
    /// The inputs are not made up.
    None,
    /// It only sets inputs. To reach `a` in `var.on ? a : b`, it sets `var.on`.
    Inputs,
    /// It also assumes these results for conditions that no input decides.
    Assumptions(Vec<(Fingerprint, bool)>),
}

impl Witness {
    pub(crate) fn assuming(conditions: &[(Fingerprint, bool)]) -> Self {
        if conditions.is_empty() { Self::Inputs } else { Self::Assumptions(conditions.to_vec()) }
    }

    pub(crate) const fn exists(&self) -> bool {
        !matches!(self, Self::None)
    }
}

/// Why the right operand of `&&` or `||` is evaluated although the left one decides the result.
pub(crate) enum EagerOperands {
    /// Only releases that are older than the named one can run the code.
    Before(String),
    /// The named tool skips no operand.
    InTool(String),
}

/// Names, functions and files that an expression can use.
///
/// Each call goes to [`Self::intercept_call`] first. Then a function that is not in the table goes to
/// [`Self::check_unknown_call`], and any other to [`Self::check_call`] and [`Self::evaluate_call`] before its built-in
/// rule runs.
pub(crate) trait InferenceScope {
    /// Returns the symbol that a reference starts with.
    ///
    /// This is called for every reference, also in code that is never evaluated, and possibly more than once.
    /// The scope reports invalid names itself, and adds failures that `try` can catch to `problems`.
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol;

    /// Returns the budget that limits the work for all values of the unit together. Without a budget, each value is
    /// only limited on its own.
    fn budget(&self) -> Option<Rc<StepBudget>> {
        None
    }

    /// Returns the functions, or `None` if calls are not checked.
    fn functions(&self) -> Option<&'static FunctionTable> {
        None
    }

    /// Checks whether a function is newer than every release that can run the code, so that no help suggests it.
    fn is_function_too_new(&self, _name: &str) -> bool {
        false
    }

    /// Returns the expression that defines `local.name`.
    fn local_definition(&self, _name: &str) -> Option<Expression> {
        None
    }

    /// Returns the functions that a template file can call.
    fn template_functions(&self) -> Option<&'static FunctionTable> {
        self.functions()
    }

    /// Checks a call of a function that is not in [`Self::functions`], and returns its type if it is
    /// known.
    fn check_unknown_call(
        &mut self,
        _call: &FuncCall,
        _name_span: Span,
        _arguments: &[(Type, Span)],
        _problems: &mut Vec<TypeProblem>,
    ) -> Option<Type> {
        None
    }

    /// Lets the scope check a call itself. Returns `true` if it did, in which case the table of
    /// functions is not used and the result is unknown.
    fn intercept_call(
        &mut self,
        _call: &FuncCall,
        _span: Span,
        _problems: &mut Vec<TypeProblem>,
    ) -> bool {
        false
    }

    /// Returns the failure of the call at `span`, if only the scope knows that it fails for these arguments.
    fn check_call(
        &mut self,
        _call: &FuncCall,
        _arguments: &[Type],
        _span: Span,
    ) -> Option<Diagnostic> {
        None
    }

    /// Returns the result of a call of a function in the table, if only the scope can compute it.
    fn evaluate_call(&mut self, _call: &FuncCall, _arguments: &[Type]) -> Option<Type> {
        None
    }

    /// Selects one of `count` branches when it is not known which is taken. A scope can collect all possible
    /// results of an expression by inferring it several times, with a different choice each time.
    fn choose(&mut self, _count: usize) -> Option<usize> {
        None
    }

    /// Returns which kind of witness the scope evaluates, if any.
    fn witness(&self) -> &Witness {
        &Witness::None
    }

    /// Checks whether the value of a whole reference is certainly a string that is not empty.
    fn is_never_empty(&self, _root: &str, _steps: &[TraversalStep<'_>]) -> bool {
        false
    }

    /// Returns the form that an unknown expression in a template certainly has, as a text with
    /// [gaps](super::value::partial) for the unknown parts. For example, the ARN of a bucket starts with `arn:`.
    fn known_string_pattern(&self, _expression: &Expression) -> Option<&'static str> {
        None
    }

    /// Receives the reason why a value stays unknown although the tool knows it.
    fn record_omission(&mut self, _reason: UncheckedValues) {}

    /// Looks for the file that `path` [names](Type::as_path).
    fn file(&mut self, _path: &Type, _request: FileRequest) -> FileLookup {
        FileLookup::Unknown
    }

    /// Returns the name of a file that the scope has read and whose text `is_wanted` accepts, for a message.
    fn name_of_read_file(&self, _is_wanted: &dyn Fn(&str) -> bool) -> Option<String> {
        None
    }

    /// Checks whether values are inferred as in a plan, which has all inputs. Known values are
    /// then not [deferred](Marks::DEFERRED).
    fn is_planning(&self) -> bool {
        false
    }

    /// Checks whether a sensitive condition, or a sensitive branch that is not taken, makes a conditional sensitive.
    /// Older releases of HCL only keep the marks of the branch that is taken.
    fn marks_conditionals(&self, _is_condition_known: bool) -> bool {
        true
    }

    /// Checks whether an expression reads an instance that may not exist, like `module.db[0].password`.
    fn may_lack_instance(&self, _expression: &Expression) -> bool {
        false
    }

    /// Returns why both operands of `&&` and `||` are evaluated, if they are.
    fn missing_short_circuit(&self) -> Option<EagerOperands> {
        None
    }

    /// Checks whether `jsondecode` rejects every key that is repeated with a value of another type.
    fn rejects_conflicting_keys(&self) -> bool {
        true
    }

    /// Checks whether the scope asks for the final values after an apply. Inference can then compute results
    /// that the tool leaves unknown during a plan.
    fn is_after_apply(&self) -> bool {
        false
    }

    /// Returns the settings for a user who asks for the value. Lints neither need causes, nor the content of all files.
    fn answering(&self) -> Option<AnswerSettings> {
        None
    }

    /// Receives the type of each expression, and of each traversal up to one of its steps. In a
    /// loop, a span can have several types.
    fn observe(&mut self, _span: Span, _value: &Type) {}
}

/// Scope in which all names and functions are unknown.
pub(crate) struct NoScope;

impl InferenceScope for NoScope {
    fn resolve(&mut self, _: &ValueReference<'_>, _: &mut Vec<TypeProblem>) -> ResolvedSymbol {
        ResolvedSymbol::UNKNOWN
    }
}

/// The form in which the content of a file is needed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FileRequest {
    /// The file only has to exist.
    Existence,
    /// The text.
    Text,
    /// The parsed template.
    Template,
}

/// Result of [`InferenceScope::file`].
pub(crate) enum FileLookup {
    /// The file was not read, or cannot be located.
    Unknown,
    Missing,
    /// The file exists, but not in the copy in which Terragrunt runs the module.
    NotCopied {
        /// The directory after which a `//` in the `source` would bring the file along. Its path starts at the root
        /// of the repository.
        wider_root: Option<String>,
    },
    /// The file has an encoding that no function for text accepts.
    NotUtf8,
    /// The content, with the marks that it gets.
    Text(Arc<str>, Marks),
    /// The parsed template, with the marks that its text gets.
    Template(Arc<TemplateFile>, Marks),
    /// The templates that the path names in different runs. Each is checked, but the result stays unknown.
    PossibleTemplates(Vec<Arc<TemplateFile>>),
}

impl FileLookup {
    /// Maximum size in bytes of a data file whose text is read.
    pub(crate) const MAX_TEXT_SIZE: usize = 2 << 20;
}

/// A reference such as `var.zones[0]`: a root name that no `for` defines, and the steps after it.
pub(crate) struct ValueReference<'a> {
    pub(crate) root: &'a str,
    /// Span of the root.
    pub(crate) span: Span,
    pub(crate) steps: &'a [TraversalStep<'a>],
    /// Variables of the `for` expressions around it.
    pub(crate) loop_variables: &'a [(&'a str, Type)],
}

impl<'a> ValueReference<'a> {
    /// Returns the name in a step, if the step is an attribute.
    pub(crate) fn name(&self, step: usize) -> Option<&'a str> {
        if let StepAccess::Attribute(name) = self.steps.get(step)?.access {
            Some(name)
        } else {
            None
        }
    }

    /// Returns the span of the root and at most `steps` steps.
    #[inline]
    pub(crate) fn span_to(&self, steps: usize) -> Span {
        self.steps.iter().take(steps).fold(self.span, |span, step| span.to(step.span))
    }
}

/// Step of a traversal.
#[derive(Clone, Copy)]
pub(crate) struct TraversalStep<'a> {
    pub(crate) access: StepAccess<'a>,
    /// Span of the step. For an attribute, it does not include the dot.
    pub(crate) span: Span,
}

/// Kind of a [`TraversalStep`].
#[derive(Clone, Copy)]
pub(crate) enum StepAccess<'a> {
    /// `.name`
    Attribute(&'a str),
    /// `[key]`
    Index(&'a Expression),
    /// `.0`
    LegacyIndex(u64),
    /// `[*]`
    Splat,
    /// `.*`
    LegacySplat,
}

/// Condition under which a problem makes the tool fail.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Certainty {
    /// The tool fails for some inputs, or never.
    Possible,
    /// The tool fails whenever it evaluates the value with all inputs, as in a plan.
    Evaluated,
    /// The tool fails even without inputs, as in `terraform validate`.
    Always,
}

impl Certainty {
    /// Returns the certainty of a problem with the type of `value`.
    pub(crate) fn of(value: &Type) -> Self {
        Self::of_marks(value.marks())
    }

    /// Returns the certainty of a problem with a value that has these marks.
    pub(super) const fn of_marks(marks: Marks) -> Self {
        if marks.intersects(Marks::DEFERRED) { Self::Possible } else { Self::Always }
    }
}

/// Something that is wrong in an expression: a [failure](Self::failure) such as `[][0]`, which only shows when the
/// code is evaluated, or a [mistake](Self::mistake) such as `lenght([])`.
#[derive(Clone, Debug)]
pub(crate) struct TypeProblem {
    pub(crate) diagnostic: Diagnostic,
    pub(crate) certainty: Certainty,
    /// Whether it is reported even where failures are intended, as an unknown function is in `try`.
    pub(crate) is_reported_in_try: bool,
}

impl TypeProblem {
    /// Returns the failure of an evaluation, which `try` catches.
    #[cold]
    pub(crate) fn failure(certainty: Certainty, diagnostic: Diagnostic) -> Self {
        Self { diagnostic, certainty, is_reported_in_try: false }
    }

    /// Returns a mistake that the tool finds without an evaluation.
    #[cold]
    pub(crate) fn mistake(diagnostic: Diagnostic) -> Self {
        Self { diagnostic, certainty: Certainty::Always, is_reported_in_try: true }
    }

    /// Returns the diagnostic, which is a warning unless the tool certainly fails. `is_evaluated`
    /// says whether the tool evaluates the value for all inputs.
    pub(crate) fn into_diagnostic(self, is_evaluated: bool) -> Diagnostic {
        let needed = if is_evaluated { Certainty::Evaluated } else { Certainty::Always };
        if self.certainty >= needed { self.diagnostic } else { self.diagnostic.likely_mistake() }
    }
}
