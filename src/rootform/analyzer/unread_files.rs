//! Plain HCL files below a source root that are meant for Rootform, which does not read them.

use super::roots::RootOf;
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::Diagnostic;
use crate::languages::FileType;
use crate::messages::legacy_file_name;
use crate::syntax::document::Node;
use std::path::Path;

/// Types of blocks, with items of which one shows that the block is that of Rootform.
const SIGNS: [(&str, &[&str]); 2] = [("rule", &["match"]), ("policy", &["target", "assert"])];

/// Reports the first rule or policy in such a file.
pub(crate) fn check_file_name(
    path: &Path,
    file: &ParsedFile,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let has_sign = |block: &Node<'_>| {
        SIGNS.iter().any(|(block_type, items)| {
            block.is(block_type)
                && block.labels().len() == 1
                && items.iter().any(|item| block.items().find(item).is_some())
        })
    };

    let document = if file.file_type == FileType::HCL { file.document()? } else { return None };
    let block = document.top_level().iter().find(has_sign)?;
    let is_in_root = files.get::<RootOf>(parent(path)).0.is_some();
    is_in_root.then(|| legacy_file_name::unread(block.header(), &block.name()))
}
