//! Checks the attributes and blocks of a unit against the schema of its tool.

use super::{TableChecker, TableItem};
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::id::{FileId, Id};
use crate::messages::{missing_attribute, unknown_block};
use crate::schema::Labels;
use crate::schema::find::Subject;
use crate::schema::match_body::names;
use std::path::Path;

impl<'a> TableChecker<'a> {
    pub(super) fn check_structure(&mut self) {
        let unit = self.unit;

        for (file, (path, parsed)) in FileId::enumerate(unit.paths.iter().zip(unit.parsed)) {
            let Some(document) = parsed.valid_document() else { continue };
            if parsed.text.trim().is_empty() || self.has_user_schema[file] {
                continue;
            }

            if self.tool.rules.describes(path, parsed) {
                self.report_in(file, self.tool.schema.check(document, &|_, _| {}));
            } else if let Some(omission) = self.tool.rules.omission_if_undescribed(path, parsed) {
                self.omissions.add(omission.kind, omission.reason, None);
            }
        }

        for item in unit.all() {
            if let Some(dynamic) = item.generator()
                && !self.has_user_schema[item.file]
            {
                self.check_generated(item, dynamic);
            }
        }
    }

    /// Checks the `content` of a `dynamic` block as the block that it generates.
    ///
    /// ```hcl
    /// dynamic "port" {
    ///   for_each = var.ports
    ///   labels   = [port.key] # required, since a `port` block has a label
    ///   content { to = port.value }
    /// }
    /// ```
    fn check_generated(&mut self, content: TableItem<'a>, dynamic: TableItem<'a>) {
        let Some(outer_id) = content.parent().and_then(|parent| parent.body) else { return };
        let outer_body = self.tool.body(outer_id);

        let Some(declared) = outer_body.block(content.name()) else {
            if !outer_body.open && outer_body.block("dynamic").is_some() {
                self.report_unknown_block(content, &names(outer_body, true));
            }
            return;
        };

        if declared.labels != Labels::Exactly(0) && dynamic.attribute("labels").is_none() {
            let example = "labels = […]";
            let diagnostic =
                missing_attribute::missing(dynamic.span(), "labels", Some("dynamic"), example);
            self.report(content, diagnostic);
        }

        let node = content.node;
        let diagnostics =
            self.tool.schema.check_block(declared.body, node.document(), &node.to_block());
        self.report_in(content.file, diagnostics);
    }

    /// Reports a diagnostic about the structure, unless the file has a schema of the user, which then decides.
    pub(crate) fn report_structure(&mut self, item: TableItem<'_>, diagnostic: Diagnostic) {
        if !self.has_user_schema[item.file] {
            self.report(item, diagnostic);
        }
    }

    /// Reports a block whose type is none of `block_types`.
    pub(crate) fn report_unknown_block(&mut self, block: TableItem<'_>, block_types: &[&str]) {
        let suggestion =
            self.similar_name_budget.similar_name(block.name(), block_types.iter().copied());
        let parent = block.parent().map(TableItem::name);
        self.report_structure(block, unknown_block::unknown_type(block.key(), parent, suggestion));
    }
}

/// Checks whether a schema of the user replaces the built-in schema for a file.
pub(super) fn has_user_schema(path: &Path, file: &ParsedFile, files: Files<'_>) -> bool {
    let subject = Subject {
        schemas: files.schemas(),
        path: files.shown(path),
        file_type: file.file_type,
        config: &files.config(path),
    };
    let Some(document) = file.document() else { return false };
    subject.with_schema(document, |_, _| ()).is_some()
}
