//! The grammar of Terraform files.

use super::Role;
use crate::diagnostic::Diagnostic;
use crate::messages::missing_attribute;
use crate::schema::built_in::BuiltIn;
use crate::schema::source::Document;
use std::path::Path;

static MODULE: BuiltIn = BuiltIn::new(include_str!("module.schema.hcl"));
static BACKENDS: BuiltIn = BuiltIn::new(include_str!("backends.schema.hcl"));

/// Checks the blocks of the configuration at `path`.
pub fn check_blocks(document: Document<'_>, path: &Path) -> Vec<Diagnostic> {
    let role = Role::of(path).0;
    if !role.is_configuration() {
        return Vec::new();
    }
    let mut found = MODULE.check(document, &|body, out| {
        for block in body.contents.blocks("backend") {
            let name = block.labels.first().map_or("", |label| &label.text);
            out.extend(BACKENDS.check_as(name, document, block).unwrap_or_default());
        }
    });
    found.retain(|found| role != Role::Override || found.lint != missing_attribute::NAME);
    found
}
