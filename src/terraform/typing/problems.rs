//! Reports the problems in values. Their severity depends on when Terraform evaluates the value.

use super::checker::{Checker, Finding};
use super::context::{Occasions, Section};
use crate::diagnostic::{Diagnostic, Severity};
use crate::text::shorten;
use crate::types::{Certainty, Problem, Scope};

impl Checker<'_> {
    /// Reports that the current value fails when it is evaluated.
    pub(super) fn fail(&mut self, certainty: Certainty, diagnostic: Diagnostic) {
        self.report_problem(Problem { diagnostic, certainty, is_reported_in_try: false });
    }

    /// Reports a mistake that Terraform finds without evaluating the current value.
    pub(super) fn report(&mut self, diagnostic: Diagnostic) {
        self.report_problem(Problem {
            diagnostic,
            certainty: Certainty::Always,
            is_reported_in_try: true,
        });
    }

    /// Reports a mistake that only a root module can make.
    pub(super) fn report_in_root(&mut self, file: usize, diagnostic: Diagnostic) {
        self.findings.push(Finding { file, diagnostic, only_in_root: true });
    }

    /// Reports a problem in the current value. Drops it, or makes it a warning, if Terraform may not
    /// evaluate the value.
    pub(super) fn report_problem(&mut self, problem: Problem) {
        if !self.should_report(&problem) {
            return;
        }

        // A problem is at most a warning if only some inputs reach it. This includes unknown names, since
        // Terraform does not even resolve the names in a `dynamic` block without elements.
        let occasions = self.context.occasions;
        let severity = Severity::warning_if(occasions.may_be_skipped());
        let mut diagnostic =
            problem.into_diagnostic(occasions == Occasions::Always).at_most(severity);

        // An excerpt of the file would show the secret, so point at the variable instead.
        let mut file = self.file;
        if let Some(variable) = self.context.secret_variable {
            diagnostic.label = format!("set in `{}`", shorten(&self.module.files[file].name()));
            diagnostic.span = variable.name;
            file = variable.file;
        }

        self.findings.push(Finding { file, diagnostic, only_in_root: false });
    }

    /// Returns whether a problem is reported in the current context.
    fn should_report(&self, problem: &Problem) -> bool {
        // Lists such as `depends_on` are only inferred to record dependencies.
        if self.context.section == Section::Addresses {
            return false;
        }

        // A test such as `fileexists` can keep Terraform from evaluating the value when it would fail.
        let occasions = self.context.occasions;
        let is_guarded = match occasions {
            Occasions::InGuardedPlans => problem.certainty < Certainty::Always,
            Occasions::BehindGuard => true,
            _ => false,
        };
        if is_guarded && !problem.is_reported_in_try {
            return false;
        }

        // A scenario only reports what makes its plan fail. Other problems were reported without the
        // scenario, or may not happen in it.
        let fails_in_plan = !problem.is_reported_in_try
            && problem.certainty >= Certainty::Evaluated
            && occasions.is_validated_without_guard();
        !self.is_planning() || fails_in_plan
    }
}
