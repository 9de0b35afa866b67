//! The names of the runs in which a mistake shows, which a baseline records.
//!
//! A *run* is an environment of a root module, with the calls that lead from there to a module, such as
//! `envs/prod: module.disk`. Runs with equal inputs are only evaluated once, so one evaluation stands for many
//! runs. Few users need their names, so a set only links to its parts until it is [listed](RunNames::list).

use crate::sync::lock;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard};

/// Maximum number of parts that are visited to list a set. Each level of calls can multiply their number.
const MAX_PARTS: usize = 20_000;

/// A set of runs. A clone is the same set, and sees the runs that are added later.
#[derive(Clone, Default)]
pub(crate) struct RunNames(Arc<Mutex<Vec<RunSetPart>>>);

/// Some of the runs of a set.
#[derive(Clone)]
enum RunSetPart {
    /// An environment of the root module in a directory.
    Root { name: Arc<str>, module: Arc<Path> },
    /// Each run of `caller`, continued by the call at `address`.
    Call { caller: RunNames, address: Arc<str> },
    /// All runs of another set.
    Subset(RunNames),
    /// Like `Subset`, for a mistake that depends on the calls of these runs, but not on their environments.
    AnyEnvironment(RunNames),
}

impl RunNames {
    /// Creates the set that only has the environment `name` of the root `module`.
    pub(crate) fn of_root(name: &str, module: &Path) -> Self {
        Self::with_part(RunSetPart::Root { name: name.into(), module: module.into() })
    }

    /// Returns the same runs, as those of a mistake that only depends on their calls.
    pub(crate) fn in_any_environment(self) -> Self {
        Self::with_part(RunSetPart::AnyEnvironment(self))
    }

    /// Returns the runs of the module that the call at `address` calls in these runs.
    pub(crate) fn through_call(&self, address: &str) -> Self {
        Self::with_part(RunSetPart::Call { caller: self.clone(), address: address.into() })
    }

    /// Returns a new set with the same runs, which can grow without changing this set.
    pub(crate) fn superset(&self) -> Self {
        Self::with_part(RunSetPart::Subset(self.clone()))
    }

    fn with_part(part: RunSetPart) -> Self {
        Self(Arc::new(Mutex::new(vec![part])))
    }

    /// Adds the runs of `other`, which must not contain this set.
    pub(crate) fn include(&self, other: &Self) {
        let mut parts = self.parts();

        // Each instance of a block adds the same runs.
        if !matches!(parts.last(), Some(RunSetPart::Subset(last)) if last == other) {
            parts.push(RunSetPart::Subset(other.clone()));
        }
    }

    /// Returns the names of the runs in any of `sets`, or `None` if there are too many.
    pub(crate) fn list<'s>(sets: impl IntoIterator<Item = &'s Self>) -> Option<BTreeSet<String>> {
        let mut names = BTreeSet::new();
        Self::visit(sets, &mut |name, _| _ = names.insert(name))?;
        Some(names)
    }

    /// Returns the groups of runs in any of `sets` that only differ in an environment which doesn't matter.
    pub(crate) fn equivalent<'s>(
        sets: impl IntoIterator<Item = &'s Self>,
    ) -> Vec<BTreeSet<String>> {
        let mut groups: BTreeMap<_, BTreeSet<String>> = BTreeMap::new();
        Self::visit(sets, &mut |name, calls| {
            if let Some((module, calls)) = calls {
                groups.entry((module.to_owned(), calls.to_owned())).or_default().insert(name);
            }
        });
        groups.into_values().filter(|group| group.len() > 1).collect()
    }

    /// Calls `visit` with the name of each run, and with its root module and its calls if only they matter.
    fn visit<'s>(
        sets: impl IntoIterator<Item = &'s Self>,
        visit: &mut impl FnMut(String, Option<(&Path, &str)>),
    ) -> Option<()> {
        let mut visited_parts = 0;

        // Each set comes with the calls that follow its runs, such as `.module.disk`.
        let mut pending: Vec<_> =
            sets.into_iter().map(|set| (set.clone(), String::new(), false)).collect();
        while let Some((set, calls, ignores_environment)) = pending.pop() {
            for part in set.parts().iter() {
                visited_parts += 1;
                if visited_parts > MAX_PARTS {
                    return None;
                }

                match part {
                    RunSetPart::Root { name, module } => {
                        visit(
                            run_name(name, &calls),
                            ignores_environment.then_some((module, &calls)),
                        );
                    }
                    RunSetPart::Call { caller, address } => {
                        pending.push((
                            caller.clone(),
                            format!(".{address}{calls}"),
                            ignores_environment,
                        ));
                    }
                    RunSetPart::Subset(subset) => {
                        pending.push((subset.clone(), calls.clone(), ignores_environment));
                    }
                    RunSetPart::AnyEnvironment(subset) => {
                        pending.push((subset.clone(), calls.clone(), true));
                    }
                }
            }
        }
        Some(())
    }

    fn parts(&self) -> MutexGuard<'_, Vec<RunSetPart>> {
        lock(&self.0)
    }
}

/// Returns a name such as `envs/prod: module.disk`. Each of the `calls` starts with a dot.
fn run_name(root: &str, calls: &str) -> String {
    match calls.strip_prefix('.') {
        Some(calls) => format!("{root}: {calls}"),
        None => root.to_owned(),
    }
}

impl PartialEq for RunNames {
    /// Checks whether both are the same set, and not only sets with the same runs.
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for RunNames {}

impl fmt::Debug for RunNames {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        Self::list([self]).fmt(formatter)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_call_continues_the_runs_that_are_added_later() {
        let sandbox = RunNames::of_root("sandbox.tfvars", Path::new(""));
        let caller = sandbox.superset();
        let disk = caller.through_call("module.app").through_call("module.disk");
        caller.include(&RunNames::of_root("prod.tfvars", Path::new("")));

        assert_eq!(
            Vec::from_iter(RunNames::list(&[disk, sandbox]).unwrap()),
            [
                "prod.tfvars: module.app.module.disk",
                "sandbox.tfvars",
                "sandbox.tfvars: module.app.module.disk"
            ]
        );
    }

    #[test]
    fn too_many_runs_are_not_listed() {
        let mut runs = RunNames::of_root("root", Path::new(""));
        for _ in 0..40 {
            let both = runs.through_call("module.a").superset();
            both.include(&runs.through_call("module.b"));
            runs = both;
        }
        assert_eq!(RunNames::list(&[runs]), None);
    }
}
