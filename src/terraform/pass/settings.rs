//! The edits that add to the `terraform` block of a module, and create it if there is none.

use super::ModuleContext;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{OrRefusal, Refusal, refuse_if};
use crate::id::FileId;
use crate::schema::insertion::{Position, block_around, insert_into};
use crate::source::text::line_break;
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Document, Node};
use crate::terraform::model::ModuleFile;

impl ModuleContext<'_> {
    /// Returns the edits that add `code` to a `terraform` block, with their file.
    pub(crate) fn add_setting(
        &self,
        code: &str,
        position: Position,
    ) -> OrRefusal<(FileId, Vec<Edit>)> {
        refuse_if(self.module.may_be_overridden(), Refusal::UnreadableCode)?;

        // A block that only has the backend is the last choice, since scripts often replace its file.
        let blocks = self.sources().blocks("terraform", ModuleFile::is_primary);
        let has_versions = |block: &Node<'_>| {
            block.items().iter().any(|item| item.name().starts_with("required_"))
        };
        let editable =
            blocks.into_iter().filter(|block| self.why_not_rewritable(block.file).is_none());

        match editable.min_by_key(|block| !has_versions(block)) {
            Some(block) => Ok((block.file, insert_into(block, code, position)?)),
            None => self.add_block(&block_around("terraform", code)).ok_or_else(|| {
                let mut files = self.module.configuration();
                files
                    .find_map(|(id, _)| self.why_not_rewritable(id))
                    .unwrap_or(Refusal::NotWrittenByHand)
            }),
        }
    }

    /// Adds a block to the file with the providers. All fixes choose the same place, so that only one of them adds it.
    fn add_block(&self, code: &str) -> Option<(FileId, Vec<Edit>)> {
        let editable = self.module.configuration().filter(|(id, file)| {
            !file.definitions.is_empty() && self.why_not_rewritable(*id).is_none()
        });
        let (file, _) = editable.min_by_key(|(_, file)| {
            (file.definitions.iter().all(|found| found.provider().is_none()), &*file.stem != "main")
        })?;

        let first = self.sources().top_level(file).next()?;
        let Document::Native { text, tokens, .. } = first.document() else { return None };
        let start = with_comments(tokens, first.extent()).start;

        // Comments at the very top can be about the file or about its first block, so they stay next to both.
        let (offset, code) = if start == 0 && tokens[0].kind.is_comment() {
            (text.trim_end().len(), format!("\n\n{code}"))
        } else {
            (tokens[start].span.start as usize, format!("{code}\n\n"))
        };
        Some((file, vec![Edit::insert(offset, code.replace('\n', line_break(text)))]))
    }
}
