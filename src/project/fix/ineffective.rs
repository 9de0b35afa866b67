//! Finds the fixes that leave their own diagnostic in place, and would otherwise be applied in every round.
//!
//! Fixes and formatting move code, so diagnostics are compared by their lint, message, and underlined code. Several
//! can be equal in that sense, which is why they're counted.

use super::bisection::FixInFile;
use super::round::PendingFile;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::project::Project;
use foldhash::HashMap;
use std::collections::BTreeSet;

/// What a diagnostic looks like wherever it is in its file.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct DiagnosticShape {
    /// The index of the file.
    file: usize,
    lint: &'static str,
    message: String,
    /// The underlined code, without whitespace.
    code: String,
}

impl DiagnosticShape {
    fn new(diagnostic: &Diagnostic, file: usize, text: &str) -> Self {
        let code = text.get(diagnostic.span.range()).unwrap_or_default();
        Self {
            file,
            lint: diagnostic.lint,
            message: diagnostic.message.clone(),
            code: code.split_whitespace().collect(),
        }
    }

    /// Returns the shape of a diagnostic, unless its fix removes the underlined code. An equal diagnostic after such a
    /// fix is about other code, like the third of three duplicates.
    pub(super) fn if_code_stays(diagnostic: &Diagnostic, file: usize, text: &str) -> Option<Self> {
        let code = text.get(diagnostic.span.range())?;
        let removes_code =
            |edit: &Edit| edit.span.overlaps(diagnostic.span) && !edit.text.contains(code);
        let stays = !diagnostic.fix.as_ref()?.edits.iter().any(removes_code);
        stays.then(|| Self::new(diagnostic, file, text))
    }
}

/// The diagnostics that the fixes of a round have to reduce, counted before that round.
pub(super) struct ShapeCounts(HashMap<DiagnosticShape, usize>);

impl ShapeCounts {
    pub(super) fn new(round: &[PendingFile], project: &Project) -> Self {
        let watched: BTreeSet<_> =
            watched_fixes(round).map(|(_, shape)| (shape.file, shape.lint)).collect();

        let mut counts = HashMap::default();
        for (index, lint) in watched {
            let Some(checked) = project.files[index].checked() else { continue };
            let report = &checked.file_check.report;

            let diagnostics = checked.own_diagnostics().chain(&checked.from_unit);
            for diagnostic in diagnostics.filter(|diagnostic| diagnostic.lint == lint) {
                *counts
                    .entry(DiagnosticShape::new(diagnostic, index, &report.text))
                    .or_default() += 1;
            }
        }
        Self(counts)
    }

    /// Returns the fixes of the applied `round` whose diagnostics are as numerous as before.
    pub(super) fn find_ineffective(
        &self,
        round: &[PendingFile],
        project: &Project,
    ) -> Vec<FixInFile> {
        let after = Self::new(round, project);
        let remains =
            |shape| self.0.get(shape).is_some_and(|before| after.0.get(shape) >= Some(before));
        watched_fixes(round)
            .filter(|(_, shape)| remains(shape))
            .map(|(fix, _)| fix.clone())
            .collect()
    }
}

fn watched_fixes(round: &[PendingFile]) -> impl Iterator<Item = &(FixInFile, DiagnosticShape)> {
    round.iter().flat_map(|pending| &pending.shapes)
}

#[cfg(test)]
mod tests {
    use crate::diagnostic::edit::Safety;
    use crate::project::Overrides;
    use crate::project::fix::attempt::attempt_round;
    use crate::project::fix::round::next_round;
    use crate::project::fix::{FixSelection, FixSource};
    use crate::tests::helpers::memory::{path_of, project};
    use indoc::indoc;

    const MODULE: &str = indoc! {r#"
        variable "zone" {
          type = string
        }

        output "name" {
          value = "{var.zone}-a"
        }
    "#};

    #[test]
    fn fix_that_leaves_its_diagnostic_is_undone() {
        let mut project = project([("main.tf", MODULE)], "", Overrides::default());
        project.check();
        let source = FixSource::Lint("reference-in-string");
        let selection = FixSelection::in_all_files(source, Safety::Unsafe);

        // No built-in fix is known to fail this way, so this one gets a result that only moves the mistake.
        let mut round = next_round(&project, selection, None);
        round[0].after = format!("# Fixed.\n{MODULE}");
        let outcome = attempt_round(round, source, &mut project);
        assert_eq!((outcome.kept.len(), outcome.ineffective.len()), (0, 1));
        assert_eq!(&*project.text(&path_of("main.tf")).unwrap(), MODULE);

        let outcome = attempt_round(next_round(&project, selection, None), source, &mut project);
        assert_eq!((outcome.kept.len(), outcome.ineffective.len()), (1, 0));
    }
}
