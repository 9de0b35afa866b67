//! The inputs that a repository shows to the users of a module: in the calls in its README, and in samples such as
//! `terraform.tfvars.example`.
//!
//! Examples often have `...` and placeholders, so they are read line by line, and may only withhold a fix.

use crate::db::{AllEntries, Derived, EntryKind, Files, SMALL_FILE};
use crate::types::Type;
use std::path::Path;

/// The assignments in the examples of the module in a directory.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Examples(Vec<Assignment>);

#[derive(PartialEq, Eq)]
struct Assignment {
    name: String,
    /// The rest of the line after the `=`.
    value: String,
}

impl Derived for Examples {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(module: &Path, files: Files<'_>) -> Self {
        let mut examples = Self::default();

        for directory in files.ancestors(module) {
            // A README further up also shows other modules, so there the call has to name this one.
            let source = module
                .strip_prefix(directory)
                .unwrap_or(module)
                .to_string_lossy()
                .replace('\\', "/");

            for (name, _) in files
                .get::<AllEntries>(directory)
                .0
                .iter()
                .filter(|(_, kind)| **kind != EntryKind::Directory)
            {
                let text = || files.text_up_to(&files.file(directory, name)?, SMALL_FILE);
                let name = name.to_string_lossy().to_lowercase();

                if name.starts_with("readme") {
                    examples.add_calls(&text().unwrap_or_default(), &source);
                } else if directory == module && is_sample(&name) {
                    examples
                        .0
                        .extend(text().unwrap_or_default().lines().filter_map(Assignment::in_line));
                }
            }
        }
        examples
    }
}

impl Examples {
    pub(crate) fn set(&self, variable: &str) -> bool {
        self.0.iter().any(|assignment| assignment.name == variable)
    }

    /// Returns the type of each literal that an example gives to a variable.
    pub(crate) fn types_of(&self, variable: &str) -> impl Iterator<Item = Type> {
        self.0
            .iter()
            .filter(move |assignment| assignment.name == variable)
            .filter_map(Assignment::literal_type)
    }

    /// Adds the arguments of the `module` blocks in a text whose `source` contains `directory`.
    fn add_calls(&mut self, text: &str, directory: &str) {
        // A block can be in a quotation.
        let mut lines = text.lines().map(|line| line.trim_start_matches([' ', '\t', '>']));

        while lines.any(|line| line.starts_with("module ") && line.contains('{')) {
            let mut arguments = Vec::new();
            let mut depth = 1;

            for line in lines.by_ref().take_while(|line| !line.starts_with("```")) {
                arguments.extend(Assignment::in_line(line).filter(|_| depth == 1));
                depth =
                    (depth + line.matches('{').count()).saturating_sub(line.matches('}').count());
                if depth == 0 {
                    break;
                }
            }

            let names_module = |argument: &Assignment| {
                argument.name == "source" && argument.value.contains(directory)
            };
            if directory.is_empty() || arguments.iter().any(names_module) {
                self.0.append(&mut arguments);
            }
        }
    }
}

/// Checks for a name such as `terraform.tfvars.sample`. Those that Terraform can read are files of the module.
fn is_sample(name: &str) -> bool {
    name.split_once(".tfvars").is_some_and(|(_, rest)| !matches!(rest, "" | ".json"))
}

impl Assignment {
    /// Reads `name = value` or `"name": value`. It can be commented out, as optional inputs often are.
    fn in_line(line: &str) -> Option<Self> {
        let (name, value) =
            line.trim_start_matches([' ', '\t', '#', '/']).split_once(['=', ':'])?;
        Some(Self {
            name: name.trim().trim_matches('"').to_owned(),
            value: value.trim().to_owned(),
        })
    }

    /// Returns `None` for a reference, a call, `null` or a placeholder.
    fn literal_type(&self) -> Option<Type> {
        let first_word = self.value.split(|c: char| !c.is_alphanumeric() && c != '_').next()?;

        Some(match self.value.chars().next()? {
            '"' => Type::STRING,
            '[' => Type::tuple([]),
            '{' => Type::object([]),
            '-' | '0'..='9' => Type::NUMBER,
            _ if self.value.starts_with("<<") => Type::STRING,
            _ if matches!(first_word, "true" | "false") => Type::BOOL,
            _ => return None,
        })
    }
}
