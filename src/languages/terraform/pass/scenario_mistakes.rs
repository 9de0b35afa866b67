//! Reports mistakes in the values of an instance, with notes that point to the inputs behind these values.

use super::{InstanceId, InstanceValue, ModuleContext};
use crate::diagnostic::{Diagnostic, QuotedCode};
use crate::id::FileId;
use crate::languages::terraform::evaluation::scenarios::dependence::FailingValues;
use crate::languages::terraform::typing::reporter::MistakeCause;
use crate::span::Span;

impl ModuleContext<'_> {
    /// Reports a mistake in a value. See [`Self::report_in_instance`].
    pub(crate) fn report_value(&self, value: &InstanceValue, diagnostic: Diagnostic) {
        self.report_conflicting_values(&[value], diagnostic);
    }

    /// Like [`Self::report_value`], for values of one scenario that do not fit together. The diagnostic is in
    /// the file of the first value.
    pub(crate) fn report_conflicting_values(
        &self,
        values: &[&InstanceValue],
        mut diagnostic: Diagnostic,
    ) {
        let places: Vec<_> = values.iter().map(|value| (value.file, value.span)).collect();
        if values.iter().any(|value| value.is_secret()) {
            diagnostic.quoted_code = QuotedCode::NoSecret;
        }

        diagnostic.nest_in_instance(&values[0].element);
        let InstanceValue { instance, file, .. } = *values[0];
        self.report_due_to_values(instance, file, diagnostic, &places);
    }

    /// Reports a mistake in an instance, unless a mistake of another instance was reported at the same span.
    ///
    /// A mistake that only occurs in a scenario is a warning, and shows the inputs that cause it. It has no
    /// fix, since other inputs may need the code as it is.
    pub(crate) fn report_in_instance(
        &self,
        instance: InstanceId,
        file: FileId,
        diagnostic: Diagnostic,
    ) {
        let span = diagnostic.span;
        self.report_due_to_values(instance, file, diagnostic, &[(file, span)]);
    }

    /// Like [`Self::report_in_instance`], for a mistake that is due to the values at other places.
    pub(crate) fn report_due_to_values(
        &self,
        instance: InstanceId,
        file: FileId,
        mut diagnostic: Diagnostic,
        places: &[(FileId, Span)],
    ) {
        // A mistake that occurs for all inputs needs no notes about its inputs.
        let Some(scenario) = instance.scenario else {
            self.report(file, diagnostic);
            return;
        };

        let values = self.scenario_values();
        let declaration = &self.module.declarations[instance.declaration];
        if let Some(evaluation) = values.evaluation_in(declaration, scenario) {
            diagnostic.nest_in_instance(&evaluation.path_of(instance.index));
        }

        let runs = values.runs_with_values_of(instance.declaration, scenario);
        let owned = |&(file, span): &_| Some((self.declaration_at(file, span)?, file, span));
        let failing = FailingValues {
            declaration,
            places: places.iter().filter_map(owned).collect(),
            layers: values.layers_of(scenario),
        };
        failing.set_runs(&mut diagnostic, runs, self.typing(), self.files());

        let find_cause = || self.find_combined_cause(instance, places, file);
        self.reporter.borrow_mut().report_in_instance(instance, file, diagnostic, find_cause);
    }

    /// Returns the inputs behind the values at `places`, for a diagnostic in `file`.
    fn find_combined_cause(
        &self,
        instance: InstanceId,
        places: &[(FileId, Span)],
        file: FileId,
    ) -> MistakeCause {
        let mut combined = MistakeCause::default();
        for &(value_file, span) in places {
            let cause = self.queries.analysis().find_cause(instance, value_file, span);
            combined.environment = combined.environment.or(cause.environment);
            combined.input_files.extend(cause.input_files);

            for mut note in cause.related_notes {
                // A note without a file is in `value_file`, but would be shown in the file of the diagnostic.
                if note.file.is_none() && value_file != file {
                    note.file = Some(self.as_related_file(value_file));
                }
                combined.related_notes.push(note);
            }
        }
        combined
    }
}
