//! Messages of `deprecated-attribute`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, FixPurpose, Safety};
use crate::diagnostic::refusal::UnsafeReason;
use crate::span::Span;
use crate::text::on_one_line;

/// Reports a search of Terragrunt for a root configuration named `terragrunt.hcl`.
pub(crate) fn root_configuration_name(call: Span) -> Diagnostic {
    Diagnostic::new(NAME, call, "the name `terragrunt.hcl` is deprecated for a root configuration")
        .help("rename the parent `terragrunt.hcl` to `root.hcl` and use `find_in_parent_folders(\"root.hcl\")`")
}

/// Reports a `dependency` block of Terragrunt that names a file instead of a directory.
pub(crate) fn file_as_config_path(path: Span) -> Diagnostic {
    Diagnostic::new(NAME, path, "a file is deprecated as the `config_path` of a dependency")
        .help("name the directory that contains the unit's `terragrunt.hcl`")
}

/// Reports a deprecated attribute. `text` is the deprecation message of the schema.
pub(crate) fn attribute(span: Span, name: &str, text: &str) -> Diagnostic {
    // The message is set afterwards, since `Diagnostic::new` would escape its line breaks.
    Diagnostic { message: deprecated("attribute", name, text), ..Diagnostic::new(NAME, span, "") }
}

/// Returns the fix that renames an attribute or block to `name`.
pub(crate) fn replacement(name: &str, edit: Edit) -> Fix {
    Fix::unsafe_edits(format!("rename it to `{name}`"), [edit])
}

/// Like [`replacement`], for a rename that a user's schema calls for. It's safe unless there is a `doubt`.
pub(crate) fn schema_rename(name: &str, edit: Edit, doubt: Option<UnsafeReason>) -> Fix {
    let mut fix = Fix { safety: Safety::Safe, ..replacement(name, edit) };
    if let Some(reason) = doubt {
        fix.mark_unsafe(reason);
    }
    fix.with_purpose(FixPurpose::SchemaRename).suggesting(name)
}

/// Returns a message such as "block `a` is deprecated: TEXT", which keeps the line breaks of `text`.
pub(crate) fn deprecated(kind: &str, name: &str, text: &str) -> String {
    let text = text.trim();
    // Messages have no final period, but a text of several lines keeps its punctuation.
    let text = if text.contains('\n') { text } else { text.trim_end_matches('.') };
    let colon = if text.is_empty() { "" } else { ": " };

    let lines: Vec<_> = text
        .lines()
        .map(str::trim_end)
        .filter(|line| !line.is_empty())
        .map(|line| on_one_line(line.to_owned()))
        .collect();
    on_one_line(format!("{kind} `{name}` is deprecated{colon}")) + &lines.join("\n")
}

/// Returns "use `replacement` instead", or an empty text if the provider names no replacement.
pub(crate) fn advice(replacement: Option<&str>) -> String {
    replacement.map_or_default(|name| format!("use `{name}` instead"))
}
