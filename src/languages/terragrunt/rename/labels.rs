//! Refuses to rename the label of a block, such as `vpc` in `dependency "vpc"`, if more depends on the label
//! than the references in its own file.

use super::RenamedKind;
use crate::db::{Files, ParsedFile};
use crate::languages::interface::symbols::{RenameError, SymbolRename};
use crate::languages::table_checker::find_word;
use crate::languages::terragrunt::ConfigReaders;
use crate::languages::terragrunt::model::evaluation::takes_include_label;
use crate::span::Span;
use crate::syntax::document::PlainText;
use crate::syntax::reach::visit_parts;
use std::path::Path;

/// Refuses to rename the label of a block if it may be merged with a block of another file, or be given to
/// a function.
pub(super) fn check_label(
    rename: &SymbolRename<'_>,
    home: &Path,
    readers: &ConfigReaders,
    files: Files<'_>,
) -> Result<(), RenameError> {
    // Only a unit file that no other unit includes, and whose includes are all known, can be checked.
    let units = readers.units_using(home, files);
    let unit = match &units[..] {
        [unit] if unit.is_configured_by(home) && !unit.has_unknown_include => unit,
        _ => {
            let reason = "its blocks are merged with those of other files";
            return Err(rename.refusal(reason, home, Span::default(), files));
        }
    };

    let kind = RenamedKind::of(rename.symbol);
    for path in &unit.configs {
        let file = files.get::<ParsedFile>(path);
        let refusal = |span| rename.refusal("the label may be used", path, span, files);

        // An included file may refer to the block, or have a block that is merged with it by its label.
        let words = [&rename.symbol.name, rename.name, kind.block_type()];
        if path != home
            && let Some(span) = words.iter().find_map(|word| find_word(&file, word))
        {
            return Err(refusal(span));
        }

        if kind == RenamedKind::Include
            && let Some(span) = find_call_with_label(&file)
        {
            return Err(refusal(span));
        }
    }
    Ok(())
}

/// Returns the first call that is given the label of an `include`, such as `path_relative_to_include("root")`.
/// If code that cannot be parsed may have such a call, returns the start of the file.
fn find_call_with_label(file: &ParsedFile) -> Option<Span> {
    // This search only skips the code that cannot have such a call.
    let may_call =
        |source: &str| source.contains("_include") || source.contains("get_parent_terragrunt_dir");
    if !may_call(&file.text) {
        return None;
    }
    let Some(document) = file.valid_document() else { return Some(Span::default()) };

    let mut first_call = None;
    let is_complete = document.expressions(PlainText::None).visit_trees(may_call, |tree| {
        visit_parts(tree.expression(), &mut |part, _| {
            if let Some(call) = part.as_func_call()
                && takes_include_label(call)
                && !call.args.is_empty()
            {
                first_call.get_or_insert(tree.span_of(part));
            }
        });
    });

    if first_call.is_none() && !is_complete {
        return Some(Span::default());
    }
    first_call
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::file_types::FileType;

    fn has_call_with_label(text: &str) -> bool {
        find_call_with_label(&ParsedFile::new(text.into(), FileType::HCL)).is_some()
    }

    #[test]
    fn calls_with_a_label_are_found_in_any_spelling() {
        assert!(has_call_with_label("a = path_relative_to_include(\"root\")\n"));
        assert!(has_call_with_label("a = \"${get_parent_terragrunt_dir (\"root\")}/b\"\n"));
    }

    #[test]
    fn comments_and_empty_arguments_are_not_labels() {
        assert!(!has_call_with_label("# path_relative_to_include(\"root\")\na = 1\n"));
        assert!(!has_call_with_label("a = path_relative_to_include( )\n"));
    }
}
