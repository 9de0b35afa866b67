//! Decides which files with syntax errors are repaired, and finds the secrets that only their repairs reveal.

mod declared_types;

use super::Project;
use super::file::ProjectFile;
use super::secrets::CarriedSecrets;
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::omission::SkipCause;
use crate::source::file_types::FileType;
use crate::syntax::hcl1;
use crate::syntax::validator::repair::SyntaxRepair;
use declared_types::DeclaredTypes;
use std::path::Path;
use std::sync::Arc;

/// The repair of all syntax errors in a file, if there is one.
struct FileRepair(Option<Arc<SyntaxRepair>>);

impl Derived for FileRepair {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);

        // The program of a plain file may read it as it is.
        if file.native.is_none() || (file.file_type == FileType::HCL && hcl1::is_valid(&file.text))
        {
            return Self(None);
        }
        let context = DeclaredTypes::new(path, files);
        Self(SyntaxRepair::of(&file.text, file.file_type.vocabulary(), &context).map(Arc::new))
    }
}

impl ProjectFile {
    /// Returns the repair of its syntax errors.
    pub(super) fn repair(&self, project: &Project) -> Option<Arc<SyntaxRepair>> {
        // Naming a template gets it checked, but its tags are still no slips.
        let may_be_hcl2 =
            matches!(self.checked()?.skip_cause, None | Some(SkipCause::Slips { .. }));
        if !may_be_hcl2 || !self.state.is_broken() {
            return None;
        }
        project.workspace.files().get::<FileRepair>(&self.key).0.clone()
    }
}

impl Project {
    /// Finds the secrets in the repaired texts of broken files, and records where the broken texts have them. A syntax
    /// error can hide what makes a value secret, and a repair would show the value. Returns whether any file is outdated.
    pub(super) fn find_secrets_in_repairs(&mut self) -> bool {
        let is_new = |file: &&ProjectFile| {
            let carried = self.workspace.files().option::<CarriedSecrets>();
            file.state.is_broken()
                && file.text().zip(carried).is_some_and(|(text, carried)| !carried.knows(text))
        };
        let broken: Vec<&ProjectFile> = self.files.iter().filter(is_new).collect();
        let repairs = self.map_in_parallel(&broken, |file| {
            let path = file.entry.path.clone();
            let document = self.workspace.documents.get(&path);
            Some((file.repair(self)?, file.text()?.to_owned(), document, path))
        });
        let repairs: Vec<_> = repairs.into_iter().flatten().collect();
        if repairs.is_empty() {
            return false;
        }

        for (repair, _, _, path) in &repairs {
            self.set_document(path, Some(&repair.text));
        }
        self.mark_outdated_files();
        for (repair, text, _, path) in &repairs {
            let secrets = self.secrets_at(path).into_iter().map(|secret| repair.before(secret));
            if let Some(carried) = self.workspace.files().option::<CarriedSecrets>() {
                carried.insert(text, secrets.collect());
            }
        }

        for (_, _, document, path) in &repairs {
            self.set_document(path, document.as_deref());
        }
        true
    }
}
