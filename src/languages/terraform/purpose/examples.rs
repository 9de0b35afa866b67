//! The inputs that a repository shows to the users of a module: in the calls in its README, and in samples such as
//! `terraform.tfvars.example`.
//!
//! Examples are read as text, and so may only withhold a fix.

use super::example_files::{ExampleFile, ExampleFileKind, ExampleFiles, LooseSamples, is_module};
use super::input_lists::lists_inputs;
use super::shown_calls::{ShownAssignment, ShownCall};
use crate::db::{Derived, EntryKind, Files, Listing, SMALL_FILE};
use crate::languages::terraform::model::has_callers;
use crate::semantic::types::Type;
use crate::source::absolute;
use crate::source::text::strip_bom;
use crate::text::PathText;
use std::iter;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of directories between a module and an example below it.
const MAX_DEPTH: usize = 2;

/// The examples of the module in a directory.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct ModuleExamples {
    /// The arguments of the calls, and the lines of the samples, each with its file.
    assignments: Vec<(Arc<Path>, ShownAssignment)>,
    /// Whether a call in a README has a source that is not a local path.
    pub(super) has_remote_source: bool,
    /// Whether the README in the directory of the module lists its variables.
    pub(super) lists_inputs: bool,
}

impl Derived for ModuleExamples {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(module: &Path, files: Files<'_>) -> Self {
        let mut examples = Self::default();
        examples.add_ancestors(module, files);
        examples.add_subdirectories(module, module, MAX_DEPTH, files);

        // With `-var-file`, a root module can get a file from anywhere.
        if !has_callers(module, files) {
            for path in &files.get::<LooseSamples>(&files.repository(module)).paths {
                examples.add_sample(path, files);
            }
        }

        examples.lists_inputs = files
            .get::<ExampleFiles>(module)
            .entries
            .iter()
            .filter(|file| file.kind == ExampleFileKind::Readme)
            .filter_map(|file| files.text_up_to(&file.path, SMALL_FILE))
            .any(|readme| lists_inputs(&readme, &files.get(module)));
        examples
    }
}

impl ModuleExamples {
    /// Returns the file of the first example that sets a variable.
    pub(crate) fn find_setter(&self, variable: &str) -> Option<&Path> {
        Some(&self.assignments.iter().find(|(_, assignment)| assignment.name == variable)?.0)
    }

    /// Returns the type of each literal that an example gives to a variable.
    pub(crate) fn types_of(&self, variable: &str) -> impl Iterator<Item = Type> {
        self.assignments
            .iter()
            .filter(move |(_, assignment)| assignment.name == variable)
            .filter_map(|(_, assignment)| assignment.literal_type())
    }

    /// Adds the examples in the directory of a module, and in the directories above it.
    fn add_ancestors(&mut self, module: &Path, files: Files<'_>) {
        for directory in files.ancestors(module) {
            let example_files = files.get::<ExampleFiles>(directory);
            if example_files.entries.is_empty() {
                continue;
            }

            // A README further up also shows other modules, so there the call has to name this module.
            let relative_path = module.trim_prefix(directory);
            let relative_path = relative_path.with_slashes();
            let scope = ExampleScope {
                includes_samples: directory == module || !is_module(directory, files),
                means_module: &|source| source.contains(&relative_path),
            };
            self.add_files(&example_files, &scope, files);
        }
    }

    /// Adds the examples in directories such as `env`, `docs` and `examples/basic`, down to `depth` levels.
    fn add_subdirectories(&mut self, module: &Path, start: &Path, depth: usize, files: Files<'_>) {
        let listing = files.get::<Listing>(start);

        // `.github` is hidden, but can have a README too.
        for entry in listing.entries.iter().chain(listing.any_entry(&start.join(".github"))) {
            let is_real_directory = entry.kind == EntryKind::Directory && entry.target.is_none();
            if !is_real_directory {
                continue;
            }

            // The examples next to another module are for that module, unless their `source` names this module.
            let directory = &entry.path;
            let belongs_to_module = !is_module(directory, files);
            let means_module = |source: &str| {
                absolute(directory, source.as_ref()) == module
                    || (belongs_to_module && !source.starts_with('.'))
            };
            let scope =
                ExampleScope { includes_samples: belongs_to_module, means_module: &means_module };
            self.add_files(&files.get(directory), &scope, files);

            if belongs_to_module && depth > 1 {
                self.add_subdirectories(module, directory, depth - 1, files);
            }
        }
    }

    fn add_files(
        &mut self,
        example_files: &ExampleFiles,
        scope: &ExampleScope<'_>,
        files: Files<'_>,
    ) {
        for ExampleFile { path, kind } in &example_files.entries {
            match kind {
                ExampleFileKind::Readme => self.add_readme(path, scope, files),
                ExampleFileKind::Sample if scope.includes_samples => self.add_sample(path, files),
                ExampleFileKind::Sample => {}
            }
        }
    }

    /// Adds the arguments of the calls of the module in a README.
    fn add_readme(&mut self, path: &Path, scope: &ExampleScope<'_>, files: Files<'_>) {
        let text = files.text_up_to(path, SMALL_FILE).unwrap_or_default();

        for call in ShownCall::find_all(strip_bom(&text)) {
            let source = call.source();
            if (scope.means_module)(source) {
                let is_remote = source.contains('/') && !source.starts_with('.');
                self.has_remote_source |= is_remote;
                self.assignments.extend(iter::repeat(path.into()).zip(call.arguments));
            }
        }
    }

    /// Adds the assignments in a file such as `terraform.tfvars.example`.
    fn add_sample(&mut self, path: &Path, files: Files<'_>) {
        let text = files.text_up_to(path, SMALL_FILE).unwrap_or_default();
        let text = strip_bom(&text).trim_start();

        // JSON can have all its properties in one line.
        let separators: &[char] = if text.starts_with('{') { &['\n', ',', '{'] } else { &['\n'] };
        let assignments = text.split(separators).filter_map(ShownAssignment::parse_line);
        self.assignments.extend(iter::repeat(path.into()).zip(assignments));
    }
}

/// Decides which of the examples in a directory are about the module.
struct ExampleScope<'a> {
    /// Whether the samples in the directory are for the module.
    includes_samples: bool,
    /// Checks whether the `source` of a call in a README means the module.
    means_module: &'a dyn Fn(&str) -> bool,
}
