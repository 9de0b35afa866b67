//! Why a value is not known.
//!
//! If a user asks for a value, each unknown part carries the place at which it first became unknown. A cause travels
//! with its part through objects, conversions and modules, so no search has to guess it afterwards.

use super::infer::Inference;
use super::{Certainty, Property, STANDARD_FUNCTIONS, Type};
use hcl_edit::expr::FuncCall;
use indexmap::IndexSet;
use std::num::NonZeroU32;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) enum Cause {
    /// Something cannot be known here, as this sentence says.
    Unknown(String),
    /// The tool fails with this message.
    Failure(String),
}

/// The position of a [`Cause`] in its [`Causes`], if a value has one. It is no part of the value, so all are equal.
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
pub(crate) struct Causes(Mutex<IndexSet<Cause>>);

impl Causes {
    fn all(&self) -> MutexGuard<'_, IndexSet<Cause>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn add(&self, cause: Cause) -> CauseId {
        CauseId(NonZeroU32::new(self.all().insert_full(cause).0 as u32 + 1))
    }

    /// Gives a reason to the unknown parts of a value that have no cause yet.
    pub(crate) fn explain(&self, value: Type, reason: &dyn Fn() -> String) -> Type {
        if value.lacks_cause() { value.due_to(self.add(Cause::Unknown(reason()))) } else { value }
    }

    /// Returns the causes of all unknown parts of a value.
    pub(crate) fn of(&self, value: &Type) -> IndexSet<Cause> {
        let own = value.cause.0.and_then(|id| self.all().get_index(id.get() as usize - 1).cloned());
        own.into_iter().chain(value.unknown_parts().flat_map(|part| self.of(part))).collect()
    }
}

impl Type {
    /// Checks whether it is not known, and has no elements that could say why.
    const fn is_opaque(&self) -> bool {
        !self.is_constant() && (self.is_primitive() || !self.is_present())
    }

    fn unknown_parts(&self) -> impl Iterator<Item = &Self> {
        self.parts()
            .take_while(|_| !self.is_constant() && self.cause.0.is_none())
            .filter(|part| !part.is_constant())
    }

    pub(crate) const fn has_cause(&self) -> bool {
        self.cause.0.is_some()
    }

    fn lacks_cause(&self) -> bool {
        if self.is_opaque() {
            self.cause.0.is_none()
        } else {
            self.unknown_parts().any(Self::lacks_cause)
        }
    }

    /// Returns the cause of its first unknown part.
    pub(crate) fn first_cause(&self) -> CauseId {
        CauseId(self.cause.0.or_else(|| self.unknown_parts().find_map(|part| part.first_cause().0)))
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
}

/// The option of an evaluation for a user, who needs all values and the causes of the unknown ones.
#[derive(Clone)]
pub(crate) struct Answering {
    pub(crate) causes: Arc<Causes>,
    /// The code that is evaluated, such as `` `local.size` ``.
    pub(crate) place: String,
    /// Whether a message about that code could show a secret.
    pub(crate) is_secret: bool,
}

/// The cause of an operand, which can make the result unknown too.
pub(super) struct Suspect {
    cause: CauseId,
    role: Role,
}

/// The role of an operand, starting with the one that explains the most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    Unknown,
    PartlyKnown,
    /// A branch that is not taken still decides the type.
    NotTaken,
}

/// The state of the inference before an expression.
#[derive(Clone, Copy, Default)]
pub(super) struct Checkpoint {
    problems: usize,
    suspects: usize,
}

impl Inference<'_> {
    pub(super) const fn checkpoint(&self) -> Checkpoint {
        Checkpoint { problems: self.problems.len(), suspects: self.suspects.len() }
    }

    /// Like [`Causes::explain`], with the place of the code, and only if a user asks.
    pub(super) fn explain(&self, value: Type, reason: &dyn Fn() -> String) -> Type {
        let Some(Answering { causes, place, .. }) = &self.answering else { return value };
        causes.explain(value, &|| format!("{}, in {place}", reason()))
    }

    pub(super) fn mark_as_not_taken(&mut self, start: Checkpoint) {
        self.suspects[start.suspects..]
            .iter_mut()
            .for_each(|suspect| suspect.role = Role::NotTaken);
    }

    /// Gives the value of an expression its cause: a failure, an operand, or else the expression itself.
    pub(super) fn trace(
        &mut self,
        value: Type,
        start: Checkpoint,
        call: Option<&FuncCall>,
    ) -> Type {
        let Some(Answering { causes, place, is_secret }) = &self.answering else { return value };
        let operand = self.suspects.drain(start.suspects..).min_by_key(|suspect| suspect.role);

        // A failure is no suspect, since the expression around it sees it too, unless that catches it.
        if let Some(problem) = self.problems[start.problems..]
            .iter()
            .find(|problem| problem.certainty >= Certainty::Evaluated)
        {
            let message =
                if *is_secret { problem.diagnostic.lint } else { &problem.diagnostic.message };
            return Type::UNKNOWN
                .due_to(causes.add(Cause::Failure(format!("{message}, in {place}"))));
        }

        let value = value.due_to(operand.map_or(CauseId::NONE, |operand| operand.cause));
        let value = self.explain(value, &|| {
            call.map_or("`rf` cannot compute a value".to_owned(), reason_of_call)
        });
        let role = if value.is_opaque() { Role::Unknown } else { Role::PartlyKnown };
        self.suspects
            .extend((!value.is_constant()).then(|| Suspect { cause: value.first_cause(), role }));
        value
    }
}

/// Says why the result of a call with known arguments is not known.
fn reason_of_call(call: &FuncCall) -> String {
    let name = call.name.name.as_str();
    match STANDARD_FUNCTIONS.get(name) {
        _ if call.name.is_namespaced() => format!("the function `{name}` comes from a provider"),
        _ if name.starts_with("file") || name == "templatefile" => {
            format!("`{name}` needs a file that is missing here, is no text or is too large")
        }
        Some(function) if !function.is(Property::Impure) && !name.contains("path") => {
            format!("`rf` does not compute `{name}` for these arguments")
        }
        _ => format!("the result of `{name}` depends on when or where it runs"),
    }
}
