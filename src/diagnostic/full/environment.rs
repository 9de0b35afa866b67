//! The environments whose inputs cause a diagnostic.

use crate::text::listed;

/// An environment in which a diagnostic shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FailingEnvironment {
    /// A name like `prod`, or a path from the root of the repository like `env/prod.tfvars`.
    pub(crate) name: String,
    /// The name with its path from the current directory.
    pub(crate) name_from_here: String,
    /// Whether it's just the directory of a root module that calls the module with the diagnostic.
    pub(crate) is_caller: bool,
}

impl FailingEnvironment {
    /// Creates an environment whose name has no path.
    pub(crate) fn named(name: String) -> Self {
        Self { name_from_here: name.clone(), name, is_caller: false }
    }
}

/// The directory where the paths in an output start.
#[derive(Clone, Copy)]
pub(crate) enum PathBase {
    Repository,
    CurrentDirectory,
}

/// Returns a phrase like "fails with `prod`" or "when called from `live`", unless there are no environments.
pub(super) fn describe(environments: &[FailingEnvironment], base: PathBase) -> Option<String> {
    let list = |is_caller: bool| {
        let selected = environments.iter().filter(|environment| environment.is_caller == is_caller);
        let names: Vec<&String> = selected
            .map(|environment| match base {
                PathBase::Repository => &environment.name,
                PathBase::CurrentDirectory => &environment.name_from_here,
            })
            .collect();
        (!names.is_empty()).then(|| listed(&names, "and"))
    };

    Some(match (list(false), list(true)) {
        (None, None) => return None,
        (Some(inputs), None) => format!("fails with {inputs}"),
        (None, Some(callers)) => format!("when called from {callers}"),
        (Some(inputs), Some(callers)) => {
            format!("fails with {inputs}, and when called from {callers}")
        }
    })
}
