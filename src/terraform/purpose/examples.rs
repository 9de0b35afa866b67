//! The inputs that a repository shows to the users of a module: in the calls in its README, and in samples such as
//! `terraform.tfvars.example`.
//!
//! They are read as text, and so may only withhold a fix.

use super::shown_calls::{Assignment, ShownCall};
use super::values::is_sample_name;
use crate::db::{AllEntries, Derived, Entry, EntryKind, Files, Listing, SMALL_FILE, parent};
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
pub(crate) struct Examples {
    assignments: Vec<Assignment>,
    /// Whether a call in a README has a source that is not a local path.
    pub(super) has_remote_source: bool,
    /// Whether its own README has a list of its variables.
    pub(super) lists_inputs: bool,
}

impl Derived for Examples {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(module: &Path, files: Files<'_>) -> Self {
        let mut examples = Self::default();

        let has_examples = |directory: &&Path| !files.get::<ExampleFiles>(directory).0.is_empty();
        for directory in files.ancestors(module).filter(has_examples) {
            // A README further up also shows other modules, so there the call has to name this one.
            let below = module.strip_prefix(directory).unwrap_or(module);
            let below = below.to_string_lossy().replace('\\', "/");
            let has_samples = directory == module || !is_module(directory, files);
            let is_source = |source: &str| source.contains(&below);
            examples.add_directory(directory, has_samples, &is_source, files);
        }
        examples.add_subdirectories(module, module, MAX_DEPTH, files);

        // With `-var-file`, a root module can get a file from anywhere.
        if callers(module, files).is_empty() {
            for path in &files.get::<LooseSamples>(&files.repository(module)).0 {
                examples.add_sample(path, files);
            }
        }

        let own = files.get::<ExampleFiles>(module);
        let readmes = own.0.iter().filter(|(_, name)| name.starts_with(README));
        let mut texts = readmes.filter_map(|(path, _)| files.text_up_to(path, SMALL_FILE));
        examples.lists_inputs = texts.any(|text| lists_inputs(&text, &files.get(module)));
        examples
    }
}

/// Checks whether a README names a variable of a module in a list, below a heading or a column such as "Inputs".
fn lists_inputs(readme: &str, module: &Module) -> bool {
    let is_listed = |line: &&str| {
        line.trim_start().starts_with(['#', '-', '*', '`', '<']) || line.contains('|')
    };
    let introduces_inputs = |line: &&str| {
        let line = line.to_lowercase();
        let is_heading =
            line.starts_with('#') || line.contains('|') || line.trim_end().ends_with(':');
        let is_sentence = !is_heading && line.split_whitespace().count() > MAX_HEADING_WORDS;
        !is_sentence && INPUT_HEADINGS.iter().any(|word| line.contains(word))
    };
    let names_variable = |line: &str| {
        // Markdown can escape the `_` in a name.
        let line = line.replace('\\', "");
        module
            .symbols(SymbolKind::Variable)
            .any(|variable| find_word(&line, variable.symbol.name()).is_some())
    };

    readme.lines().skip_while(|line| !introduces_inputs(line)).filter(is_listed).any(names_variable)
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

/// The READMEs and the samples in a directory, each with its name in lower case. All modules below it need them.
#[derive(PartialEq, Eq)]
struct ExampleFiles(Vec<(PathBuf, String)>);

impl Derived for ExampleFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut found = Vec::new();
        for name in files.get::<AllEntries>(directory).0.keys() {
            let lower_case = name.to_string_lossy().to_lowercase();
            if lower_case.starts_with(README) || is_sample_name(&lower_case) {
                found.extend(files.file(directory, name).map(|path| (path, lower_case)));
            }
        }
        Self(found)
    }
}

fn is_module(directory: &Path, files: Files<'_>) -> bool {
    let listing = files.get::<Listing>(directory);
    let mut known = listing.entries.iter().filter(|entry| entry.file_type.is_some());
    known.any(|entry| Role::of_file(&entry.path).is_configuration())
}

impl Examples {
    pub(crate) fn set(&self, variable: &str) -> bool {
        self.assignments.iter().any(|assignment| assignment.name == variable)
    }

    /// Returns the type of each literal that an example gives to a variable.
    pub(crate) fn types_of(&self, variable: &str) -> impl Iterator<Item = Type> {
        let own = self.assignments.iter().filter(move |assignment| assignment.name == variable);
        own.filter_map(Assignment::literal_type)
    }

    /// Adds the examples in directories such as `env`, `docs` and `examples/basic`, down to `depth` levels.
    fn add_subdirectories(&mut self, module: &Path, above: &Path, depth: usize, files: Files<'_>) {
        let listing = files.get::<Listing>(above);
        let entries = listing.entries.iter().chain(listing.any_entry(&above.join(".github")));

        for Entry { path, .. } in
            entries.filter(|entry| entry.kind == EntryKind::Directory && entry.target.is_none())
        {
            // The examples next to another module are its own, unless they name this one.
            let is_own = !is_module(path, files);
            let names_module = |source: &str| absolute(path, source.as_ref()) == module;
            let is_source =
                |source: &str| names_module(source) || (is_own && !source.starts_with('.'));
            self.add_directory(path, is_own, &is_source, files);

            if is_own && depth > 1 {
                self.add_subdirectories(module, path, depth - 1, files);
            }
        }
    }

    fn add_directory(
        &mut self,
        directory: &Path,
        has_samples: bool,
        is_source: &dyn Fn(&str) -> bool,
        files: Files<'_>,
    ) {
        for (path, name) in &files.get::<ExampleFiles>(directory).0 {
            if name.starts_with(README) {
                let text = files.text_up_to(path, SMALL_FILE).unwrap_or_default();
                self.add_calls(strip_bom(&text), is_source);
            } else if has_samples {
                self.add_sample(path, files);
            }
        }
    }

    fn add_sample(&mut self, path: &Path, files: Files<'_>) {
        let text = files.text_up_to(path, SMALL_FILE).unwrap_or_default();
        let text = strip_bom(&text).trim_start();

        // JSON can have all its properties in one line.
        let separators: &[char] = if text.starts_with('{') { &['\n', ',', '{'] } else { &['\n'] };
        self.assignments.extend(text.split(separators).filter_map(Assignment::in_line));
    }

    /// Adds the arguments of the `module` blocks in a text whose `source` is accepted.
    fn add_calls(&mut self, text: &str, is_source: &dyn Fn(&str) -> bool) {
        for call in ShownCall::all(text).into_iter().filter(|call| is_source(call.source())) {
            self.has_remote_source |=
                call.source().contains('/') && !call.source().starts_with('.');
            self.assignments.extend(call.arguments);
        }
    }
}
