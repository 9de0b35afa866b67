//! The edits that add to the `terraform` block of a module, and create it if there is none.

use super::ModuleContext;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{HiddenCode, OrRefusal, Refusal, refuse_for_gap};
use crate::id::FileId;
use crate::languages::terraform::model::ModuleFile;
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Document, Node};
use crate::syntax::edit::{NewItems, Position, Spacing, block_around};

impl ModuleContext<'_> {
    /// Returns the edits that add `code` to a `terraform` block, with their file.
    pub(crate) fn add_setting(
        &self,
        code: &str,
        position: Position,
    ) -> OrRefusal<(FileId, Vec<Edit>)> {
        refuse_for_gap(self.module.overriding_gap(), HiddenCode::Settings)?;

        if let Some(block) = self.best_terraform_block() {
            return Ok((
                block.file,
                block.edit().insert(code, position).ok_or(Refusal::UnusualLayout)?,
            ));
        }
        if let Some(file) = self.file_for_new_block()
            && let Some(edits) = self.insert_block(file, &block_around("terraform", code))
        {
            return Ok((file, edits));
        }

        // No file can be edited. The first file with a reason explains why.
        let refusal =
            self.module.configuration_files().find_map(|(id, _)| self.why_not_rewritable(id));
        Err(refusal.unwrap_or(Refusal::NotWrittenByHand))
    }

    /// Returns the editable `terraform` block that is best for a new setting.
    fn best_terraform_block(&self) -> Option<Node<'_>> {
        let mut blocks = self.sources().blocks("terraform", ModuleFile::is_primary);
        blocks.retain(|block| self.why_not_rewritable(block.file).is_none());

        // A block with `required_version` or `required_providers` is preferred. Other blocks usually only have the
        // backend, and scripts often replace their files.
        let has_requirements = |block: &&Node<'_>| {
            block.items().iter().any(|item| item.name().starts_with("required_"))
        };
        blocks.iter().find(has_requirements).or(blocks.first()).copied()
    }

    /// Returns the editable file that gets a new `terraform` block. All fixes choose the same file, so that only one
    /// fix adds the block.
    fn file_for_new_block(&self) -> Option<FileId> {
        self.module
            .configuration_files()
            .filter(|(id, file)| {
                !file.definitions.is_empty() && self.why_not_rewritable(*id).is_none()
            })
            .min_by_key(|(_, file)| rank_for_new_block(file))
            .map(|(id, _)| id)
    }

    /// Returns the edits that add a block above the first item of a file and its comments.
    fn insert_block(&self, file: FileId, block: &str) -> Option<Vec<Edit>> {
        let first_item = self.sources().top_level(file).next()?;
        let document @ Document::Native { tokens, .. } = first_item.document() else { return None };
        let block = NewItems::new([block], Spacing::BlankLine);

        // Comments at the very top can be about the file or about its first block. To separate them from neither, the
        // new block goes to the end of the file.
        let starts_with_comment =
            with_comments(tokens, first_item.extent()).start == 0 && tokens[0].kind.is_comment();
        if starts_with_comment {
            document.append(block)
        } else {
            first_item.edit().insert_before(block)
        }
    }
}

/// Ranks a file as the place for a new `terraform` block, from 0 for the best place.
fn rank_for_new_block(file: &ModuleFile) -> u8 {
    let has_provider = file.definitions.iter().any(|definition| definition.provider().is_some());
    match &*file.stem {
        "main" if has_provider => 0,
        _ if has_provider => 1,
        "main" => 2,
        _ => 3,
    }
}
