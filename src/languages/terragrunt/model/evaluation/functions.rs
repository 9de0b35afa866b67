//! Evaluates the calls whose results depend on the unit or on files.

use super::directories::path_value;
use super::scope::{ConfigScope, EvaluationState};
use super::{EnvVariables, UnitConfig};
use crate::db::{Derived, Files, ParsedFile};
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terragrunt::model::reads::READ_CONFIG;
use crate::semantic::types::{
    FileLookup, Marks, ObjectField, Type, decode_yaml, encode_json, infer_constant,
};
use crate::source::absolute;
use crate::source::file_types::UNIT_FILE;
use crate::syntax::parse::{builtin_name, expression};
use crate::syntax::template::JsonTemplate;
use hcl_edit::expr::FuncCall;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The result of `get_terraform_commands_that_need_vars()`, and the value of `commands.accept_vars`.
pub(super) const COMMANDS_WITH_VARIABLES: [&str; 7] =
    ["apply", "console", "destroy", "import", "plan", "push", "refresh"];

/// The value in a YAML file. Hundreds of units can decode the same file.
struct DecodedYaml {
    /// The value, unless the file cannot be decoded.
    value: Option<Type>,
}

impl Derived for DecodedYaml {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let text = files.text_up_to(path, FileLookup::MAX_TEXT_SIZE);
        Self { value: text.and_then(|text| decode_yaml(&text).ok()) }
    }
}

/// The content of a file that `file` or `templatefile` reads.
struct FileContent {
    text: Arc<str>,
    /// The marks that say where the text comes from, and whether it has to be hidden.
    marks: Marks,
}

impl ConfigScope<'_, '_> {
    /// Returns the result of a call, or `None` to leave it to the rules of the standard functions.
    pub(super) fn call_function(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        let result = self.evaluate_function(call, arguments)?;

        // The result inherits the marks of the arguments, so that a path made from a secret stays hidden.
        Some(arguments.iter().fold(result, |result, argument| result.marked(argument.marks())))
    }

    /// Like [`Self::call_function`], without the marks of the arguments.
    fn evaluate_function(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        Some(match (builtin_name(call)?, arguments) {
            (READ_CONFIG, [path, default])
                if self.is_missing(self.config.place.directory, path) =>
            {
                default.clone()
            }
            (READ_CONFIG, [path, ..]) => self.read_terragrunt_config(call, path)?,
            ("get_env", [_, default]) if self.has_empty_environment() => default.clone(),
            ("find_in_parent_folders", []) => Type::string(self.find_in_parents(UNIT_FILE)?),
            ("find_in_parent_folders", [name, fallback @ ..]) => {
                match self.find_in_parents(name.as_str()?) {
                    Some(path) => Type::string(path),
                    None => fallback.first()?.clone(),
                }
            }
            ("file", [path]) => {
                let FileContent { text, marks } = self.read_text(path.as_str()?)?;
                Type::string(text).marked(marks)
            }
            ("read_tfvars_file", [path]) => self.read_tfvars_file(path.as_str()?)?,
            ("fileexists", [path]) => match self.find_file(path.as_str()?) {
                Some(_) => Type::bool(true),
                // `InferenceScope::file` decides whether the file is certainly missing.
                None => return None,
            },
            ("get_terraform_commands_that_need_vars", []) => {
                Type::tuple(COMMANDS_WITH_VARIABLES.map(Type::string))
            }
            // The standard rule reports the failures in a template. The text that it gives is less complete.
            ("templatefile", _) if self.config.evaluator.collects_failures() => return None,
            ("templatefile", [path, variables]) => {
                self.render_template(path.as_str()?, variables)?
            }
            ("yamldecode", [text]) => self.decode_last_file(text.as_str()?)?,
            ("to_slash" | "from_slash", [path]) if path.text().is_some() => path.clone(),
            ("abspath", [path]) => {
                let path = Path::new(path.as_str()?);
                let value = path_value(&absolute(self.config.place.directory, path));

                // A relative path starts where Terragrunt is started, so the unit is only a guess.
                if path.has_root() { value } else { value.marked(Marks::GUARD) }
            }
            // Any other function may name a directory, as `get_repo_root()` and
            // `path_relative_to_include("root")` do. `named_directory` returns `None` if it does not.
            (function, []) => path_value(&self.named_directory(function, None)?),
            (function, [label]) => {
                let label = label.as_str()?;
                path_value(&self.named_directory(function, Some(label))?)
            }
            _ => return None,
        })
    }

    /// Checks whether `get_env` returns its default.
    fn has_empty_environment(&self) -> bool {
        self.state.env_variables == EnvVariables::Unset
            || self.config.evaluator.env_variables == EnvVariables::Unset
    }

    /// Returns the result of `read_terragrunt_config`. If the path is unknown, evaluates it again with the
    /// defaults of `get_env`. The result is then a guess, and gets [`Marks::GUARD`].
    fn read_terragrunt_config(&self, call: &FuncCall, path: &Type) -> Option<Type> {
        let UnitConfig { files, place, .. } = self.config;
        if let Some(path) = path.as_str() {
            return Some(self.evaluate_config(&place.config_at(path, files)?)?.value);
        }

        let mut state =
            EvaluationState { env_variables: EnvVariables::Unset, ..self.nested_state() };
        let path =
            ConfigScope::new(self.config, &mut state).infer_in(self.source, call.args.get(0)?);
        let config = self.evaluate_config(&place.config_at(path.as_str()?, files)?)?;
        Some(config.value.marked(Marks::GUARD))
    }

    /// Reads a file for `file` or `templatefile`. Records the file as read, which
    /// [`Self::decode_last_file`] relies on.
    fn read_text(&self, path: &str) -> Option<FileContent> {
        let UnitConfig { evaluator, files, .. } = self.config;
        let path = self.find_file(path)?;
        if files.has_other_encoding(&path) {
            return None;
        }

        let text = files.text_up_to(&path, FileLookup::MAX_TEXT_SIZE)?;
        evaluator.budget.allow_for_file(&path.to_string_lossy(), text.len());
        let marks = EvalRequest::marks_of_file(&path, files) & Marks::ORIGIN;
        evaluator.text_files.borrow_mut().push(path);
        Some(FileContent { text, marks })
    }

    /// Returns the result of `read_tfvars_file`, which is JSON.
    fn read_tfvars_file(&self, path: &str) -> Option<Type> {
        let path = self.config.place.file(path, self.config.files)?;
        let file = self.config.files.get::<ParsedFile>(&path);
        let document = file.valid_document()?;
        self.config.evaluator.text_files.borrow_mut().push(path);

        let fields = document
            .top_level()
            .iter()
            .map(|item| ObjectField::new(item.name(), infer_constant(item).value));
        let json = encode_json(&Type::object(fields))?;
        Some(Type::string(json).marked(Marks::ORIGIN))
    }

    /// Resolves a path from the configuration that contains the call, as the functions of Terraform do.
    pub(super) fn find_file(&self, path: &str) -> Option<PathBuf> {
        let UnitConfig { files, place, file, .. } = self.config;
        place.file(place.directory_of(file).join(path), files)
    }

    /// Returns the cached result of `yamldecode(file(…))`, or `None` if `text` is not the content of the file
    /// that was read last, or cannot be decoded.
    fn decode_last_file(&self, text: &str) -> Option<Type> {
        let UnitConfig { evaluator, files, .. } = self.config;
        let path = evaluator.text_files.borrow().last()?.clone();
        if files.text(&path).as_deref() != Some(text) {
            return None;
        }
        files.get::<DecodedYaml>(&path).value.clone()
    }

    /// Returns the result of `templatefile`.
    fn render_template(&mut self, path: &str, variables: &Type) -> Option<Type> {
        let FileContent { text, marks } = self.read_text(path)?;
        self.config.evaluator.budget.spend(text.len());

        // Like a JSON string, a template file has no backslash escapes left to process. `JsonTemplate` wraps
        // such a text in a heredoc, which can be parsed as an expression.
        let heredoc = JsonTemplate::of(&text).text;
        let template = expression(&heredoc)?;

        let scope = ConfigScope {
            template_variables: Some(variables),
            ..ConfigScope::new(self.config, self.state)
        };
        let heredoc_value = scope.infer_in(&heredoc, &template);

        // The heredoc has a line break after the text of the file.
        let heredoc_text = heredoc_value.text()?;
        let text = heredoc_text.trim_suffix('\n');
        let result =
            if heredoc_value.is_constant() { Type::string(text) } else { Type::partial(text) };
        Some(result.marked(heredoc_value.marks() | marks))
    }
}
