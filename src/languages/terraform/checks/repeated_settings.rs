//! Reports a second `backend`, `cloud` or `required_providers` block in a module.
//!
//! ```hcl
//! terraform {
//!   backend "s3" {}
//! }
//!
//! terraform {
//!   cloud {} # the module already has a backend
//! }
//! ```

use super::{BuiltInChecks, ModuleSpan};
use crate::id::FileId;
use crate::languages::terraform::model::{ModuleFile, UniqueSetting};
use crate::messages::duplicate_block;
use crate::source::file_types::Role;
use foldhash::HashMap;

/// The files in which a [`UniqueSetting`] can occur once.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum SettingScope {
    /// All files that are not override files.
    PrimaryFiles,
    /// Each override file can replace the backend, so its blocks are counted separately.
    OverrideFile(FileId),
}

impl BuiltInChecks<'_> {
    pub(super) fn check_repeated_settings(&mut self) {
        let mut first_positions = HashMap::default();
        let has_terraform_block = |file: &ModuleFile| {
            !file.terraform_headers.is_empty() && (file.role == Role::Override || file.is_primary())
        };

        for terraform_block in self.sources.blocks("terraform", has_terraform_block) {
            let file = terraform_block.file;
            let role = self.module.files[file].role;
            let scope = match role {
                Role::Override => SettingScope::OverrideFile(file),
                _ => SettingScope::PrimaryFiles,
            };

            for block in terraform_block.items().iter() {
                let Some(setting) = UniqueSetting::of(block, role) else { continue };

                let span = block.header();
                let position = ModuleSpan { file, span };
                let first = *first_positions.entry((setting, scope)).or_insert(position);
                if first != position {
                    let first = self.location(file, first);
                    self.report(file, duplicate_block::in_module(span, setting.noun(), first));
                }
            }
        }
    }
}
