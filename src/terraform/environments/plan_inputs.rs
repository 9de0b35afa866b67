//! The files that the plan of a root module or a Terragrunt unit may read.

use super::overview::EnvironmentSummary;
use crate::db::{Files, parent};
use crate::path::{absolute, is_within};
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::{Module, Role};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The files that select the program, in the directory of the root module or above it.
const VERSION_FILES: [&str; 6] = [
    ".terraform-version",
    ".opentofu-version",
    ".terragrunt-version",
    ".tool-versions",
    "mise.toml",
    ".mise.toml",
];

/// The arguments of Terragrunt that name other units, whose state is not followed.
const DEPENDENCIES: [&str; 2] = ["config_path", "paths"];

pub(super) struct PlanInputs {
    root: PathBuf,
    /// The directories of the modules that it runs. They may be removed.
    modules: BTreeSet<PathBuf>,
    /// The files and directories that the code names.
    named: BTreeSet<PathBuf>,
    /// The known starts of computed paths. They can end inside of a name.
    prefixes: BTreeSet<String>,
    /// Whether Terragrunt runs a program, which may read the files in the directories above the unit.
    runs_program: bool,
}

/// A file in which paths are searched.
struct Code<'a> {
    text: &'a str,
    /// The directory that `path.module` stands for.
    directory: &'a Path,
    /// The values that are no files to read, such as the sources of modules.
    skipped: Vec<Span>,
    is_terragrunt: bool,
}

impl PlanInputs {
    pub(super) fn of(root: &Path, environments: &[EnvironmentSummary], files: Files<'_>) -> Self {
        let mut inputs = Self {
            root: root.to_owned(),
            modules: BTreeSet::new(),
            named: BTreeSet::new(),
            prefixes: BTreeSet::new(),
            runs_program: false,
        };

        let unit = orchestrator(files).deployment_in(root, files);
        inputs.add_modules(unit.modules.iter().cloned().chain([root.to_owned()]).collect(), files);
        inputs.named.extend(unit.configs.iter().chain(&unit.templates).cloned());

        let loaded = environments.iter().flat_map(|environment| &environment.files).map(Path::new);
        for path in loaded.filter(|path| Role::of_file(path) == Role::Values) {
            if let Some(text) = files.text(&files.absolute(path)) {
                inputs.add_paths(
                    &Code {
                        text: &text,
                        directory: root,
                        skipped: Vec::new(),
                        is_terragrunt: false,
                    },
                    files,
                );
            }
        }

        inputs.add_named_files(files);
        if !unit.configs.is_empty() {
            // A source that is computed, or a generated call, can name a module that has calls itself.
            let directories =
                inputs.named.iter().filter(|path| files.directory(path, "").is_some());
            inputs.add_modules(directories.cloned().collect(), files);
        }
        inputs
    }

    pub(super) fn runs(&self, module: &Path) -> bool {
        self.modules.contains(module)
    }

    /// Checks whether all environments may read a file. Of a file of values, only its exact name is evidence.
    pub(super) fn has(&self, path: &Path, is_values: bool) -> bool {
        if is_values {
            return self.named.contains(path);
        }

        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let is_code =
            [".tf", ".tf.json", ".tofu", ".tofu.json"].iter().any(|end| name.ends_with(end));
        let is_for_init = name == ".terraform.lock.hcl" || (name.contains("backend") && !is_code);

        (is_code && self.modules.contains(parent(path)))
            || (is_for_init && is_within(path, &self.root))
            || ((VERSION_FILES.contains(&&*name) || (self.runs_program && !name.ends_with(".md"))) && is_within(&self.root, parent(path)))
            || self.named.iter().any(|named| is_within(path, named))
            || self.prefixes.iter().any(|prefix| path.to_string_lossy().starts_with(prefix))
            // The path can be that of a submodule, or of a symlink to a directory.
            || self.modules.iter().chain(&self.named).any(|input| is_within(input, path))
    }

    fn add_modules(&mut self, mut pending: Vec<PathBuf>, files: Files<'_>) {
        while let Some(directory) = pending.pop() {
            if !self.modules.insert(directory.clone()) {
                continue;
            }

            let module = files.get::<Module>(&directory);
            for (id, file) in module.configuration() {
                let sources = module
                    .call_blocks()
                    .filter(|block| block.file == id)
                    .filter_map(|block| block.call.source.as_ref());
                let mut skipped = Vec::new();
                for source in sources {
                    skipped.push(source.span);
                    if let Some(path) = source.local_path() {
                        pending.push(absolute(&directory, Path::new(&*path)));
                        pending.extend(files.directory(&directory, &*path));
                    }
                }
                if let Some(text) = files.text(&file.path) {
                    self.add_paths(
                        &Code { text: &text, directory: &directory, skipped, is_terragrunt: false },
                        files,
                    );
                }
            }
        }
    }

    /// Searches the named files that can name others: those of Terragrunt, and templates.
    fn add_named_files(&mut self, files: Files<'_>) {
        let mut searched = BTreeSet::new();
        while self.named.len() > searched.len() {
            for path in &self.named - &searched {
                let name = path.to_string_lossy();
                let is_terragrunt = [".hcl", ".hcl.json"].iter().any(|end| name.ends_with(end));
                let text = path.is_file().then(|| files.text(&path)).flatten().unwrap_or_default();

                // The rest of a template is in another language.
                let calls = text
                    .match_indices("file(")
                    .filter_map(|(start, _)| text[start..].lines().next());
                let root = self.root.clone();
                let (parts, directory) = if is_terragrunt {
                    (vec![&*text], parent(&path))
                } else {
                    (calls.collect(), &*root)
                };
                for text in parts {
                    self.add_paths(
                        &Code { text, directory, skipped: Vec::new(), is_terragrunt },
                        files,
                    );
                }
                searched.insert(path);
            }
        }
    }

    fn add_paths(&mut self, code: &Code<'_>, files: Files<'_>) {
        let tokens = lex(code.text);
        let mut argument = "";
        for (at, token) in tokens.iter().enumerate() {
            let word =
                |offset: usize| tokens.get(at + offset).map_or("", |token| token.text(code.text));
            match token.kind {
                TokenKind::Identifier if word(1) == "=" => argument = word(0),
                _ if code.is_terragrunt && DEPENDENCIES.contains(&argument) => {}

                TokenKind::Identifier if word(0) == "run_cmd" => self.runs_program = true,
                // Without a text after it, `path.module` can be joined with anything.
                TokenKind::Identifier
                    if word(0) == "path"
                        && word(1) == "."
                        && (word(3) != "}" || !word(4).starts_with('/')) =>
                {
                    self.named.insert(if word(2) == "module" {
                        code.directory.to_owned()
                    } else {
                        self.root.clone()
                    });
                }
                TokenKind::Identifier
                    if reads_files(word(0))
                        && word(1) == "("
                        && !starts_with_known_path([2, 3, 4].map(word)) =>
                {
                    self.named.extend([code.directory.to_owned(), self.root.clone()]);
                }

                TokenKind::QuotedText | TokenKind::HeredocText
                    if !code.skipped.iter().any(|span| span.covers(token.span)) =>
                {
                    self.add_text(
                        code,
                        &tokens[..at],
                        token.text(code.text),
                        word(1).starts_with(['$', '%']) && word(1).contains('{'),
                        files,
                    );
                }
                _ => {}
            }
        }
    }

    /// Adds the paths in a piece of a string. It `is_open` if an interpolation follows.
    fn add_text(
        &mut self,
        code: &Code<'_>,
        before: &[Token],
        text: &str,
        is_open: bool,
        files: Files<'_>,
    ) {
        let follows_value =
            before.last().is_some_and(|token| token.kind == TokenKind::CloseSequence);
        let follows_path =
            follows_value && before.len() > 4 && before[before.len() - 4].text(code.text) == "path";

        // A script or a JSON file can have several paths in a string, and has its interpolations as text.
        let text = text.replace("${path.module}", " .").replace("${path.root}", " .");
        let is_separator = |c: char| c.is_whitespace() || "\"'`=,;:()[]\\".contains(c);
        for part in text.split(is_separator).chain([text.trim()]) {
            // In `format`, the first argument is usually `path.module`.
            let part = part.strip_prefix("%s/").or(part.strip_prefix("%v/")).unwrap_or(part);
            let known = part.split(['*', '?', '{', '$', '%']).next().unwrap_or_default();
            let relative = known.trim_start_matches('/');
            let is_after_unknown = follows_value && !follows_path && text.starts_with(part);
            let is_only_punctuation =
                relative.is_empty() || (relative == "." && (follows_value || is_open));
            if known.is_empty() || (is_only_punctuation && !follows_path) {
                continue;
            }

            // Functions such as `find_in_parent_folders` and `get_repo_root` lead to any directory above.
            let is_from_function = if is_after_unknown {
                known.starts_with('/')
            } else {
                code.is_terragrunt && relative.contains(['.', '/'])
            };
            let searches_upward = is_from_function
                && !relative.starts_with("..")
                && !relative.starts_with("./")
                && relative != ".";
            let above = files.ancestors(&self.root).filter(|_| searches_upward);
            let bases: Vec<PathBuf> =
                above.chain([code.directory, &self.root]).map(Path::to_owned).collect();

            let is_open = known.len() < part.len() || (is_open && text.ends_with(part));
            for base in bases {
                let path = absolute(&base, Path::new(relative));
                if is_open && !known.ends_with('/') && !known.ends_with("..") {
                    self.prefixes.insert(path.to_string_lossy().into_owned());
                } else {
                    self.named.insert(path);
                }
            }
        }
    }
}

fn reads_files(function: &str) -> bool {
    function.starts_with("file")
        || ["templatefile", "read_terragrunt_config", "sops_decrypt_file"].contains(&function)
}

/// Checks whether the first tokens of an argument say where its path starts.
fn starts_with_known_path([first, second, third]: [&str; 3]) -> bool {
    first == "find_in_parent_folders"
        || (first == "\"" && (second != "${" || third == "path" || third.starts_with("get_")))
}
