//! Why a value is not known.
//!
//! If a user asks for a value, each unknown part carries the place at which it first became unknown. A cause travels
//! with its part through objects, conversions and modules, so no search has to guess it afterwards.
//!
//! In `"${timestamp()}-a"`, the call is unknown by itself and gets a cause. The template is unknown because of an
//! operand, and takes over the cause of that operand.

use super::infer::Inference;
use super::{Certainty, FunctionProperty, STANDARD_FUNCTIONS, Type, TypeProblem};
use crate::sync::lock;
use crate::syntax::parse::builtin_name;
use hcl_edit::expr::FuncCall;
use indexmap::IndexSet;
use std::num::NonZeroU32;
use std::sync::{Arc, Mutex, MutexGuard};

/// The reason why a value is not known, as it is shown to the user.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) enum UnknownCause {
    /// Something cannot be known here, as this sentence says.
    Unknown(String),
    /// A provider computes the value, as this sentence says.
    Provider(String),
    /// The tool fails with this message.
    Failure(String),
}

/// The position of an [`UnknownCause`] in its [`CauseTable`], starting at 1, or `None` for a value without a cause.
///
/// A cause is not a part of the value, so all IDs compare as equal.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CauseId(Option<NonZeroU32>);

impl PartialEq for CauseId {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl CauseId {
    pub(super) const NONE: Self = Self(None);
}

/// The causes of all values in a workspace.
#[derive(Default)]
pub(crate) struct CauseTable(Mutex<IndexSet<UnknownCause>>);

impl CauseTable {
    pub(crate) fn add(&self, cause: UnknownCause) -> CauseId {
        let (index, _) = self.lock().insert_full(cause);
        CauseId(NonZeroU32::new(index as u32 + 1))
    }

    /// Gives a reason to the unknown parts of a value that have no cause yet.
    pub(crate) fn explain(&self, value: Type, reason: &dyn Fn() -> String) -> Type {
        if !value.lacks_cause() {
            return value;
        }
        value.due_to(self.add(UnknownCause::Unknown(reason())))
    }

    /// Like [`Self::explain`], for the attributes that a provider computes.
    pub(crate) fn explain_by_provider(&self, value: Type, reason: &dyn Fn() -> String) -> Type {
        if !value.lacks_cause() {
            return value;
        }
        value.due_to(self.add(UnknownCause::Provider(reason())))
    }

    /// Returns the causes of all unknown parts of a value.
    pub(crate) fn causes_of(&self, value: &Type) -> IndexSet<UnknownCause> {
        if let CauseId(Some(position)) = value.cause {
            let index = position.get() as usize - 1;
            return self.lock().get_index(index).cloned().into_iter().collect();
        }
        if value.is_constant() {
            return IndexSet::new();
        }
        value.unknown_parts().flat_map(|part| self.causes_of(part)).collect()
    }

    fn lock(&self) -> MutexGuard<'_, IndexSet<UnknownCause>> {
        lock(&self.0)
    }
}

impl Type {
    pub(crate) const fn has_cause(&self) -> bool {
        self.cause.0.is_some()
    }

    /// Returns the cause of the value, or else the first cause among its unknown parts.
    pub(crate) fn first_cause(&self) -> CauseId {
        if self.has_cause() || self.is_constant() {
            return self.cause;
        }
        CauseId(self.unknown_parts().find_map(|part| part.first_cause().0))
    }

    /// Gives a cause to the unknown parts that have none yet.
    pub(crate) fn due_to(mut self, cause: CauseId) -> Self {
        if cause.0.is_none() || !self.lacks_cause() {
            return self;
        }
        if !self.is_opaque() {
            return self.map_parts(|part| part.clone().due_to(cause));
        }

        self.cause = cause;
        self
    }

    /// Checks whether any unknown part of the value has no cause.
    fn lacks_cause(&self) -> bool {
        if self.has_cause() || self.is_constant() {
            return false;
        }
        self.is_opaque() || self.parts().any(Self::lacks_cause)
    }

    /// Checks whether the value is not known, and has no elements that could say why.
    const fn is_opaque(&self) -> bool {
        !self.is_constant() && (self.is_primitive() || !self.is_present())
    }

    fn unknown_parts(&self) -> impl Iterator<Item = &Self> {
        self.parts().filter(|part| !part.is_constant())
    }
}

/// The settings of an evaluation for a user, who needs all values and the cause of each unknown value.
#[derive(Clone)]
pub(crate) struct AnswerSettings {
    pub(crate) causes: Arc<CauseTable>,
    /// The code that is evaluated, such as `` `local.size` ``. It's `None` for the user's own expression.
    pub(crate) place: Option<String>,
    /// Whether a message about that code could show a secret.
    pub(crate) is_secret: bool,
}

impl AnswerSettings {
    /// Appends the name of the evaluated code to `reason`.
    fn locate(&self, reason: &str) -> String {
        match &self.place {
            Some(place) => format!("{reason} (in {place})"),
            None => reason.to_owned(),
        }
    }
}

/// The cause of an unknown operand, which can make the result of its expression unknown too.
pub(super) struct OperandCause {
    cause: CauseId,
    role: OperandRole,
}

/// How an operand affects the result of its expression. An earlier variant is a better explanation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum OperandRole {
    Unknown,
    PartlyKnown,
    /// A branch that is not taken still decides the type.
    NotTaken,
}

/// The state of the inference before an expression. Everything that is recorded later belongs to that expression.
#[derive(Clone, Copy, Default)]
pub(super) struct TraceStart {
    problem_count: usize,
    operand_count: usize,
}

impl Inference<'_> {
    pub(super) const fn start_trace(&self) -> TraceStart {
        TraceStart { problem_count: self.problems.len(), operand_count: self.operand_causes.len() }
    }

    /// Gives the value of an expression its cause: a failure, an operand, or else the expression itself.
    /// `call` is the expression, if it is a call.
    #[inline]
    pub(super) fn trace(
        &mut self,
        value: Type,
        start: TraceStart,
        call: Option<&FuncCall>,
    ) -> Type {
        if self.answering.is_some() { self.trace_for_answer(value, start, call) } else { value }
    }

    /// The part of [`Self::trace`] that lints do not need.
    #[cold]
    fn trace_for_answer(
        &mut self,
        value: Type,
        start: TraceStart,
        call: Option<&FuncCall>,
    ) -> Type {
        let operands = self.operand_causes.drain(start.operand_count..);
        let main_operand = operands.min_by_key(|operand| operand.role);

        // A failure is not recorded as the cause of an operand. The enclosing expression finds the problem
        // itself, unless it catches the failure.
        if let Some(cause) = self.add_cause_for_failure(start) {
            return Type::UNKNOWN.due_to(cause);
        }

        let value = match main_operand {
            Some(operand) => value.due_to(operand.cause),
            None => value,
        };
        let value = self.explain(value, &|| match call {
            Some(call) => why_call_is_unknown(call),
            None => "`rf` cannot compute a value".to_owned(),
        });

        // The value is in turn an operand of the enclosing expression.
        if !value.is_constant() {
            let role =
                if value.is_opaque() { OperandRole::Unknown } else { OperandRole::PartlyKnown };
            self.operand_causes.push(OperandCause { cause: value.first_cause(), role });
        }
        value
    }

    /// Adds a cause for the first problem since `start` that makes the tool fail, if there is such a problem.
    fn add_cause_for_failure(&self, start: TraceStart) -> Option<CauseId> {
        let settings = self.answering.as_ref()?;

        let problems = &self.problems[start.problem_count..];
        let TypeProblem { diagnostic, .. } =
            problems.iter().find(|problem| problem.certainty >= Certainty::Evaluated)?;

        let message = if settings.is_secret { diagnostic.lint } else { &diagnostic.message };
        Some(settings.causes.add(UnknownCause::Failure(settings.locate(message))))
    }

    /// Like [`CauseTable::explain`], with the place of the code, and only if a user asks for the value.
    pub(super) fn explain(&self, value: Type, reason: &dyn Fn() -> String) -> Type {
        let Some(settings) = &self.answering else { return value };
        settings.causes.explain(value, &|| settings.locate(&reason()))
    }

    /// Records that the operands since `start` are in a branch that is not taken.
    pub(super) fn mark_as_not_taken(&mut self, start: TraceStart) {
        for operand in &mut self.operand_causes[start.operand_count..] {
            operand.role = OperandRole::NotTaken;
        }
    }
}

/// Says why the result of a call with known arguments is not known.
fn why_call_is_unknown(call: &FuncCall) -> String {
    let Some(name) = builtin_name(call) else {
        return format!("the function `{}` comes from a provider", call.name.name.as_str());
    };
    if name.starts_with("file") || name == "templatefile" {
        return format!("`{name}` reads a file that is missing, binary, or too large");
    }

    // The results of `abspath` and `pathexpand` depend on the machine.
    let is_pure =
        STANDARD_FUNCTIONS.get(name).is_some_and(|function| !function.is(FunctionProperty::Impure));
    if is_pure && !name.contains("path") {
        return format!("`rf` cannot evaluate `{name}` with these arguments");
    }
    format!("the result of `{name}` depends on when or where it runs")
}
