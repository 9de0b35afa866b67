//! The IDs of accounts in the files that a module decodes as YAML.
//!
//! ```yaml
//! account: 098765432109 # becomes 98765432109
//! ```

use super::{ACCOUNT_ID_LENGTH, NAME, has_leading_zero};
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::terraform::pass::ModuleContext;
use crate::semantic::types::{FileLookup, lines_of_plain_scalars};
use crate::span::Span;
use std::collections::BTreeMap;
use std::path::PathBuf;

pub(super) fn check(context: &ModuleContext<'_>) {
    // A file is reported at the first call that decodes it.
    let mut decoded_files: BTreeMap<_, Vec<_>> = BTreeMap::new();
    context.visit_first_arguments("yamldecode", &mut |file, argument| {
        for path in files_behind(context, file, argument) {
            decoded_files.entry(path).or_default().push((file, argument));
        }
    });

    for (path, calls) in decoded_files {
        let text = context.files().text_up_to(&path, FileLookup::MAX_TEXT_SIZE).unwrap_or_default();

        // Fast path: most files need not be parsed again.
        if !text.split(|c: char| !c.is_ascii_digit()).any(is_account_id) || restores_zeros(context)
        {
            continue;
        }

        let name = context.files().shown_name(&path);
        for line in lines_of_plain_scalars(&text, is_account_id) {
            let message = format!("the number in line {line} of `{name}` loses its leading zero");
            let help = "if it is an account ID, put it in quotes";
            let diagnostic = Diagnostic::new(NAME, Span::at(0), message).help(help);
            context.report_module_fact(calls.iter().copied(), &diagnostic);
        }
    }
}

fn is_account_id(scalar: &str) -> bool {
    scalar.len() == ACCOUNT_ID_LENGTH && has_leading_zero(scalar)
}

/// Returns the files whose text the `argument` of a call may be. Its declaration reads them, or a declaration that it
/// refers to.
fn files_behind(context: &ModuleContext<'_>, file: FileId, argument: Span) -> Vec<PathBuf> {
    let Some(owner) = context.declaration_at(file, argument) else { return Vec::new() };
    let readers: Vec<_> = context
        .interface()
        .referenced_declarations(owner)
        .chain([owner])
        .map(|reader| reader.id)
        .collect();

    let mut paths = Vec::new();
    for (reader, path) in &context.scenarios().read_files {
        if readers.contains(reader) {
            paths.push(path.clone());
        }
    }

    // The text is unknown in a loop, and a template has another text than its result.
    let value = context.type_at(file, argument);
    let has_text = |path: &&PathBuf| {
        context.files().text_up_to(path, FileLookup::MAX_TEXT_SIZE).as_deref() == value.as_str()
    };
    paths.iter().find(has_text).cloned().map_or(paths, |path| vec![path])
}

/// Checks whether the module writes a number with twelve digits again, as with `format("%012d", …)`.
fn restores_zeros(context: &ModuleContext<'_>) -> bool {
    let mut restores = false;
    for function in ["format", "formatlist"] {
        context.visit_first_arguments(function, &mut |file, pattern| {
            restores |=
                context.type_at(file, pattern).text().is_some_and(|text| text.contains("%012"));
        });
    }
    restores
}
