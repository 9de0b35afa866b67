//! Compares the declared environments of a module with each other.

use super::Checker;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::messages::missing_argument;
use crate::terraform::environments::declared::{Environments, ValueSource};
use crate::terraform::environments::guess::Guess;
use crate::terraform::model::SymbolKind;
use crate::terraform::scripts::Scripts;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::slice;

impl Checker<'_> {
    /// Reports a required variable that all declared environments but one set. If several lack it, its value
    /// probably comes from elsewhere, such as `TF_VAR_name`.
    pub(super) fn check_environments(&mut self) {
        let Self { module, files, .. } = *self;
        let Some(declared) = Environments::of(module, files).filter(|all| all.present.len() > 1)
        else {
            return;
        };

        let automatic: Vec<_> =
            Guess::of(module, files).automatic.into_iter().map(ValueSource::File).collect();
        let Some(set_in_all) = variables_set_by(&automatic, files) else { return };
        let readable: Vec<_> = declared
            .present
            .iter()
            .filter_map(|environment| {
                Some((environment, variables_set_by(&environment.sources, files)?))
            })
            .collect();
        if readable.len() < 2 {
            return;
        }

        let interface = &self.queries.analysis().typing().interface;
        for variable in module.symbols(SymbolKind::Variable) {
            let name = variable.symbol.name();
            let lacking: Vec<_> =
                readable.iter().filter(|(_, set)| !set.contains(name)).take(2).collect();

            // A secret is often kept out of the files on purpose, for production only.
            if let [(environment, _)] = lacking[..]
                && interface.variable(name).is_some_and(|input| !input.has_default)
                && !interface.is_secret(variable.id)
                && !set_in_all.contains(name)
                && !Scripts::around(&module.directory, files).passes(name)
            {
                let message =
                    format!("one environment does not set the required variable `{name}`");
                let found = Diagnostic::new(missing_argument::NAME, variable.header, message)
                    .label("the others do")
                    .warning();
                let mut found = FullDiagnostic::from(found);
                found.add_inputs(slice::from_ref(&environment.name), &BTreeSet::new());
                self.report(variable.file, found);
            }
        }
    }
}

/// Returns the names of the variables that some sources set, or `None` if one of them cannot be read.
fn variables_set_by(sources: &[ValueSource], files: Files<'_>) -> Option<HashSet<String>> {
    let mut names = HashSet::default();
    for source in sources {
        match source {
            ValueSource::File(path) => {
                let file = files.get::<ParsedFile>(path);
                names.extend(
                    file.valid_document()?
                        .top_level()
                        .iter()
                        .map(|value| value.name().into_owned()),
                );
            }
            ValueSource::Variable(inline) => names.extend([inline.name.clone()]),
            ValueSource::Unavailable { .. } => return None,
        }
    }
    Some(names)
}
