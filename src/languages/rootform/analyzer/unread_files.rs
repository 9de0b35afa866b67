//! Plain HCL files that are meant for Rootform, which does not read them.

use super::roots::EnclosingRoot;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::messages::legacy_file_name;
use crate::source::file_types::FileType;
use crate::syntax::document::Node;
use std::path::Path;

/// Reports the manifest in such a file, or its first rule or policy if it's in a source root.
pub(crate) fn check_file_name(
    path: &Path,
    file: &ParsedFile,
    has_schema: bool,
    files: Files<'_>,
) -> Option<Diagnostic> {
    if file.file_type != FileType::HCL {
        return None;
    }

    let items = file.document()?.top_level();
    if !has_schema && let Some(manifest) = items.iter().find(|block| is_manifest(*block)) {
        return Some(legacy_file_name::unread(
            manifest.header(),
            &manifest.name().replace('_', " "),
        ));
    }

    let block = items.iter().find(|block| is_rule_or_policy(*block))?;
    let is_in_root = EnclosingRoot::of_file(path, files).is_some();
    if !is_in_root {
        return None;
    }
    Some(legacy_file_name::unread(block.header(), &block.name()))
}

fn is_manifest(block: Node<'_>) -> bool {
    (block.is("dialect") || block.is("policy_pack")) && block.labels().len() == 1
}

/// Checks whether a block has the shape of a rule or a policy of Rootform, and not only its type.
fn is_rule_or_policy(block: Node<'_>) -> bool {
    let typical_items: &[&str] = if block.is("rule") {
        &["match"]
    } else if block.is("policy") {
        &["target", "assert"]
    } else {
        return false;
    };
    block.labels().len() == 1 && typical_items.iter().any(|name| block.items().find(name).is_some())
}
