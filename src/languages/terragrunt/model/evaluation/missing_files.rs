//! Decides which calls fail because of a file, so that `try` can catch them and lints can report them.

use super::UnitConfig;
use super::scope::ConfigScope;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{FileProblem, UncheckedValues, UnreadableCause};
use crate::languages::table_checker::has_placeholder;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::functions::depends_on_release;
use crate::languages::terragrunt::model::missing_paths::{
    has_certain_root, is_missing, missing_part,
};
use crate::languages::terragrunt::model::placement::may_run_in_copy;
use crate::languages::terragrunt::model::reads::READ_CONFIG;
use crate::messages::{invalid_source, missing_file};
use crate::semantic::types::{
    FileLookup, FileRequest, InferenceScope, Marks, READING_FUNCTIONS, Type, unchecked_file,
};
use crate::span::Span;
use crate::syntax::parse::builtin_name;
use hcl_edit::expr::FuncCall;
use std::path::Path;

impl ConfigScope<'_, '_> {
    /// Returns the failure of a function of Terragrunt that needs a file and has no fallback.
    pub(super) fn find_call_failure(
        &mut self,
        call: &FuncCall,
        arguments: &[Type],
        span: Span,
    ) -> Option<Diagnostic> {
        if !self.config.evaluator.knows_missing_files() {
            return None;
        }

        let path = arguments.first()?;
        let text = path.as_str()?;
        let shown_text = if path.marks().intersects(Marks::SECRET) { "…" } else { text };
        let unit_directory = self.config.place.directory;
        let has_fallback = arguments.len() > 1;

        let function = builtin_name(call)?;
        if !has_fallback {
            self.record_local_file(function, path, text);
        }

        match function {
            "find_in_parent_folders" if !has_fallback && self.is_missing_in_parents(text) => {
                Some(invalid_source::not_above(span, shown_text))
            }
            READ_CONFIG if !has_fallback && self.is_missing(unit_directory, path) => {
                Some(invalid_source::not_found(
                    span,
                    &missing_part(unit_directory, shown_text, self.config.files),
                ))
            }
            READ_CONFIG => {
                let UnitConfig { files, place, .. } = self.config;
                let config = self.evaluate_config(&place.config_at(text, files)?)?;
                self.trace.pass_on(config.failures, span)
            }
            "read_tfvars_file" if self.is_missing(unit_directory, path) => {
                Some(missing_file::missing(
                    span,
                    &missing_part(unit_directory, shown_text, self.config.files),
                ))
            }
            function if READING_FUNCTIONS.contains(&function) => {
                // A build may create a missing file, but not if it is already there, beside the unit.
                let UnitConfig { files, place, file, .. } = self.config;
                let is_misplaced = self.find_file(text).is_none()
                    && place.file(text, files).is_some()
                    && self.is_missing(&place.directory_of(file), path);
                is_misplaced.then(|| missing_file::beside_unit(span, shown_text))
            }
            _ => None,
        }
    }

    /// Lists the file that a `function` needs as not checked, if it's missing since each user creates it.
    fn record_local_file(&mut self, function: &str, path: &Type, text: &str) {
        let UnitConfig { files, place, .. } = self.config;
        let why_missing = |start: &Path| files.why_created_locally(start, text.as_ref());

        let problem = match function {
            "find_in_parent_folders" if self.find_in_parents(text).is_none() => {
                files.ancestors(place.directory).skip(1).find_map(why_missing)
            }
            READ_CONFIG | "read_tfvars_file" if place.locate(text.as_ref(), files).is_none() => {
                why_missing(place.directory)
            }
            _ => None,
        };
        if let Some(problem) = problem {
            self.record_omission(unchecked_file(path, problem));
        }
    }

    /// Looks for the file that a standard function reads. [`Self::call_function`] has already read most files.
    pub(super) fn look_up_file(&mut self, path: &Type, request: FileRequest) -> Option<FileLookup> {
        let UnitConfig { evaluator, files, .. } = self.config;
        if !evaluator.knows_missing_files() {
            return None;
        }

        let Some(file) = self.find_file(path.as_str()?) else {
            if path.marks().intersects(Marks::GUARD) {
                self.record_omission(UncheckedValues::GuessedPath);
            }
            let start = self.config.place.directory_of(self.config.file);
            if request != FileRequest::Existence
                && let Some(problem) = files.why_created_locally(&start, path.as_str()?.as_ref())
            {
                self.record_omission(unchecked_file(path, problem));
            }
            return self.is_missing(&start, path).then_some(FileLookup::Missing);
        };
        if request == FileRequest::Existence {
            return None;
        }
        if files.has_other_encoding(&file) {
            return Some(FileLookup::NotUtf8);
        }

        if request == FileRequest::Template {
            let template = files.get(&file);
            let unit = || files.get::<TerragruntUnit>(self.config.place.directory);
            if evaluator.collects_failures() && depends_on_release(&template, &unit(), files) {
                self.record_omission(UncheckedValues::UnknownRelease);
            }
            evaluator.text_files.borrow_mut().push(file);
            return Some(FileLookup::Template(template, Marks::ORIGIN));
        }
        let problem = files.why_unread(&file, FileLookup::MAX_TEXT_SIZE);
        self.record_omission(unchecked_file(
            path,
            problem.unwrap_or(FileProblem::Unreadable(UnreadableCause::Other)),
        ));
        None
    }

    /// Checks whether nothing is at a path that begins in the directory `start`.
    pub(super) fn is_missing(&self, start: &Path, path: &Type) -> bool {
        let UnitConfig { evaluator, files, .. } = self.config;
        if path.marks().intersects(Marks::GUARD) {
            return false;
        }
        let Some(path) = path.as_str() else { return false };

        // Another program replaces a placeholder such as `{{ stage }}` before Terragrunt runs.
        if !evaluator.knows_missing_files() || path.starts_with('~') || has_placeholder(path) {
            return false;
        }
        is_missing(start, path, files)
    }

    /// Checks whether `find_in_parent_folders` fails for a name.
    fn is_missing_in_parents(&self, name: &str) -> bool {
        let UnitConfig { files, place, file, .. } = self.config;
        if self.find_in_parents(name).is_some() || has_placeholder(name) {
            return false;
        }

        // The file may be above a project root that is only guessed.
        if !has_certain_root(file, files) {
            return false;
        }

        // The search may succeed in a copy of the unit. A file that is read stays where it is.
        let is_in_place = self.state.reading_unit.is_some()
            || place.instance.is_some()
            || (orchestrator(files).is_planned_in_place(place.directory, files)
                && !may_run_in_copy(file, files));
        is_in_place
            && files
                .ancestors(place.directory)
                .skip(1)
                .all(|parent| is_missing(parent, name, files))
    }
}
