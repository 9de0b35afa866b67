//! The inputs that a repository shows to the users of a module: in the calls in its README, and in samples such as
//! `terraform.tfvars.example`.
//!
//! Examples are read as text, and so may only withhold a fix.

use super::shown_calls::{ShownAssignment, ShownCall};
use super::values::is_sample_name;
use crate::db::{AllEntries, Derived, EntryKind, Files, Listing, SMALL_FILE, parent};
use crate::source::absolute;
use crate::source::text::strip_bom;
use crate::terraform::model::{Module, Role, SymbolKind, callers};
use crate::text::find_word;
use crate::types::Type;
use std::path::{Path, PathBuf};

/// Maximum number of directories between a module and an example below it.
const MAX_DEPTH: usize = 2;

/// The start of the name of a README, in lower case.
const README: &str = "readme";

/// Words in the heading above a list of inputs.
const INPUT_HEADINGS: [&str; 4] = ["argument", "input", "parameter", "variable"];

/// Maximum number of words in a heading that is only bold or underlined.
const MAX_HEADING_WORDS: usize = 4;

/// The examples of the module in a directory.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct ModuleExamples {
    /// The arguments of the calls, and the lines of the samples.
    assignments: Vec<ShownAssignment>,
    /// Whether a call in a README has a source that is not a local path.
    pub(super) has_remote_source: bool,
    /// Whether its own README has a list of its variables.
    pub(super) lists_inputs: bool,
}

impl Derived for ModuleExamples {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(module: &Path, files: Files<'_>) -> Self {
        let mut examples = Self::default();
        examples.add_ancestors(module, files);
        examples.add_subdirectories(module, module, MAX_DEPTH, files);

        // With `-var-file`, a root module can get a file from anywhere.
        if callers(module, files).is_empty() {
            for path in &files.get::<LooseSamples>(&files.repository(module)).0 {
                examples.add_sample(path, files);
            }
        }

        examples.lists_inputs = files
            .get::<ExampleFiles>(module)
            .0
            .iter()
            .filter(|file| file.kind == ExampleFileKind::Readme)
            .filter_map(|file| files.text_up_to(&file.path, SMALL_FILE))
            .any(|readme| lists_inputs(&readme, &files.get(module)));
        examples
    }
}

impl ModuleExamples {
    /// Checks whether any example sets a variable.
    pub(crate) fn sets_variable(&self, variable: &str) -> bool {
        self.assignments.iter().any(|assignment| assignment.name == variable)
    }

    /// Returns the type of each literal that an example gives to a variable.
    pub(crate) fn types_of(&self, variable: &str) -> impl Iterator<Item = Type> {
        self.assignments
            .iter()
            .filter(move |assignment| assignment.name == variable)
            .filter_map(ShownAssignment::literal_type)
    }

    /// Adds the examples in the directory of a module, and in the directories above it.
    fn add_ancestors(&mut self, module: &Path, files: Files<'_>) {
        for directory in files.ancestors(module) {
            let example_files = files.get::<ExampleFiles>(directory);
            if example_files.0.is_empty() {
                continue;
            }

            // A README further up also shows other modules, so there the call has to name this module.
            let relative_path = module.strip_prefix(directory).unwrap_or(module);
            let relative_path = relative_path.to_string_lossy().replace('\\', "/");
            let scope = ExampleScope {
                has_samples: directory == module || !is_module(directory, files),
                is_source: &|source| source.contains(&relative_path),
            };
            self.add_files(&example_files, &scope, files);
        }
    }

    /// Adds the examples in directories such as `env`, `docs` and `examples/basic`, down to `depth` levels.
    fn add_subdirectories(&mut self, module: &Path, above: &Path, depth: usize, files: Files<'_>) {
        let listing = files.get::<Listing>(above);

        for entry in listing.entries.iter().chain(listing.any_entry(&above.join(".github"))) {
            if entry.kind != EntryKind::Directory || entry.target.is_some() {
                continue;
            }

            // The examples next to another module are for that module, unless they name this module.
            let directory = &entry.path;
            let belongs_to_module = !is_module(directory, files);
            let is_source = |source: &str| {
                absolute(directory, source.as_ref()) == module
                    || (belongs_to_module && !source.starts_with('.'))
            };
            let scope = ExampleScope { has_samples: belongs_to_module, is_source: &is_source };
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
        for ExampleFile { path, kind } in &example_files.0 {
            match kind {
                ExampleFileKind::Readme => self.add_readme(path, scope, files),
                ExampleFileKind::Sample if scope.has_samples => self.add_sample(path, files),
                ExampleFileKind::Sample => {}
            }
        }
    }

    /// Adds the arguments of the calls of the module in a README.
    fn add_readme(&mut self, path: &Path, scope: &ExampleScope<'_>, files: Files<'_>) {
        let text = files.text_up_to(path, SMALL_FILE).unwrap_or_default();

        for call in ShownCall::find_all(strip_bom(&text)) {
            let source = call.source();
            if (scope.is_source)(source) {
                self.has_remote_source |= source.contains('/') && !source.starts_with('.');
                self.assignments.extend(call.arguments);
            }
        }
    }

    fn add_sample(&mut self, path: &Path, files: Files<'_>) {
        let text = files.text_up_to(path, SMALL_FILE).unwrap_or_default();
        let text = strip_bom(&text).trim_start();

        // JSON can have all its properties in one line.
        let separators: &[char] = if text.starts_with('{') { &['\n', ',', '{'] } else { &['\n'] };
        self.assignments.extend(text.split(separators).filter_map(ShownAssignment::in_line));
    }
}

/// The examples in a directory that are about a given module.
struct ExampleScope<'a> {
    /// Whether the samples in the directory are for the module.
    has_samples: bool,
    /// Checks whether the `source` of a call in a README means the module.
    is_source: &'a dyn Fn(&str) -> bool,
}

/// The READMEs and the samples in a directory. They are cached, since all modules below the directory need them.
#[derive(PartialEq, Eq)]
struct ExampleFiles(Vec<ExampleFile>);

#[derive(PartialEq, Eq)]
struct ExampleFile {
    path: PathBuf,
    kind: ExampleFileKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ExampleFileKind {
    Readme,
    /// A file such as `terraform.tfvars.example`.
    Sample,
}

impl Derived for ExampleFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut example_files = Vec::new();
        for name in files.get::<AllEntries>(directory).0.keys() {
            let lower_case = name.to_string_lossy().to_lowercase();
            let kind = if lower_case.starts_with(README) {
                ExampleFileKind::Readme
            } else if is_sample_name(&lower_case) {
                ExampleFileKind::Sample
            } else {
                continue;
            };

            if let Some(path) = files.file(directory, name) {
                example_files.push(ExampleFile { path, kind });
            }
        }
        Self(example_files)
    }
}

/// The samples of a repository that are in no module and below none, such as `config/prod.tfvars.example`.
#[derive(PartialEq, Eq)]
struct LooseSamples(Vec<PathBuf>);

impl Derived for LooseSamples {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let is_loose_sample = |path: &&PathBuf| {
            path.file_name().and_then(|name| name.to_str()).is_some_and(is_sample_name)
                && !files.ancestors(parent(path)).any(|above| is_module(above, files))
        };
        Self(files.tree(root).with_derived_names.iter().filter(is_loose_sample).cloned().collect())
    }
}

fn is_module(directory: &Path, files: Files<'_>) -> bool {
    let listing = files.get::<Listing>(directory);
    listing
        .entries
        .iter()
        .any(|entry| entry.file_type.is_some() && Role::of_file(&entry.path).is_configuration())
}

/// Checks whether a README names a variable of a module in a list, below a heading or a column such as "Inputs".
///
/// ```markdown
/// ## Inputs
///
/// | Name     | Description           |
/// | -------- | --------------------- |
/// | vpc\_id  | The ID of the network |
/// ```
fn lists_inputs(readme: &str, module: &Module) -> bool {
    readme
        .lines()
        .skip_while(|line| !introduces_inputs(line))
        .any(|line| is_list_entry(line) && names_variable(line, module))
}

/// Checks for a heading, the header of a table, or a short line, with a word such as "Inputs".
fn introduces_inputs(line: &str) -> bool {
    let line = line.to_lowercase();
    let is_heading = line.starts_with('#') || line.contains('|') || line.trim_end().ends_with(':');
    let is_sentence = !is_heading && line.split_whitespace().count() > MAX_HEADING_WORDS;
    !is_sentence && INPUT_HEADINGS.iter().any(|word| line.contains(word))
}

/// Checks for a heading, an item of a list, a row of a table, or a line that starts with code or HTML.
fn is_list_entry(line: &str) -> bool {
    line.trim_start().starts_with(['#', '-', '*', '`', '<']) || line.contains('|')
}

fn names_variable(line: &str, module: &Module) -> bool {
    // Markdown can escape the `_` in a name.
    let line = line.replace('\\', "");
    module
        .symbols(SymbolKind::Variable)
        .any(|variable| find_word(&line, variable.symbol.name()).is_some())
}
