//! The environments whose inputs cause a diagnostic.

use crate::text::listed;

/// An environment in which a diagnostic shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FailingEnvironment {
    /// A name like `prod`, or a path from the root of the repository like `env/prod.tfvars`.
    pub(crate) name: String,
    /// The name with its path from the current directory.
    pub(crate) name_from_here: String,
    pub(crate) kind: EnvironmentKind,
}

/// What the name of an environment stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum EnvironmentKind {
    /// An environment in the configuration.
    Declared,
    /// A variable file, a Terragrunt unit, or an instance of a stack.
    File,
    /// The command line, with the flag that causes the diagnostic.
    Flag(&'static str),
    /// The directory of a root module that calls the module with the diagnostic.
    Caller,
}

impl FailingEnvironment {
    /// Creates an environment whose name has no path.
    pub(crate) fn named(name: String, kind: EnvironmentKind) -> Self {
        Self { name_from_here: name.clone(), name, kind }
    }
}

/// The directory where the paths in an output start.
#[derive(Clone, Copy)]
pub(crate) enum PathBase {
    Repository,
    CurrentDirectory,
}

/// Returns a phrase like "fails with `prod.tfvars`" or "when called from `live`", unless there are no environments.
pub(super) fn describe(environments: &[FailingEnvironment], base: PathBase) -> Option<String> {
    let (mut declared, mut inputs, mut callers) = (Vec::new(), Vec::new(), Vec::new());
    for environment in environments {
        let name = match base {
            PathBase::Repository => environment.name.as_str(),
            PathBase::CurrentDirectory => &environment.name_from_here,
        };
        match environment.kind {
            EnvironmentKind::Declared => declared.push(name),
            EnvironmentKind::File => inputs.push(name),
            EnvironmentKind::Flag(flag) => inputs.push(flag),
            EnvironmentKind::Caller => callers.push(name),
        }
    }

    let in_environments = if declared.len() == 1 { "in environment" } else { "in environments" };
    let has_failures = !declared.is_empty() || !inputs.is_empty();
    let clauses = [(in_environments, declared), ("with", inputs), ("when called from", callers)]
        .into_iter()
        .filter(|(_, names)| !names.is_empty())
        .map(|(words, names)| format!("{words} {}", listed(&names, "and")));

    let phrase = clauses.collect::<Vec<_>>().join(", and ");
    if has_failures {
        Some(format!("fails {phrase}"))
    } else {
        (!phrase.is_empty()).then_some(phrase)
    }
}
