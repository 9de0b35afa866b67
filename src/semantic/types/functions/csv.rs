//! Decoding of CSV for `csvdecode`.

use super::rule::{RuleResult, invalid_value, list_of};
use crate::diagnostic::Diagnostic;
use crate::semantic::types::Marks;
use crate::semantic::types::infer::Inference;
use crate::semantic::types::value::{ObjectField, Type};
use csv::{ReaderBuilder, StringRecord};

/// Returns a list with one object for each line after the header.
pub(super) fn decode(text: &str) -> RuleResult {
    // Unlike Go, the `csv` crate ends a line at a lone carriage return, and accepts stray quotes.
    let text = text.replace("\r\n", "\n");
    if text.contains('\r') {
        return Ok(None);
    }
    if text.starts_with("\u{feff}\"") {
        return invalid_value(0, "expected no byte order mark before a quoted column name");
    }
    if has_stray_quote(&text) {
        return invalid_value(0, "expected quotes only around whole fields");
    }

    // In Go, a byte order mark becomes a part of the first name. The crate drops one at the very start, and skips
    // empty lines.
    let text = format!("\n{text}");
    let reader = ReaderBuilder::new().has_headers(false).from_reader(text.as_bytes());
    let records = match reader.into_records().collect::<Result<Vec<_>, _>>() {
        Ok(records) => records,
        Err(error) => {
            // The line break that was added above counts as the first line.
            let line = error.position().map_or(1, |position| position.line() - 1);
            return invalid_value(
                0,
                &format!(
                    "expected the same number of fields in each line, found another in line {line}"
                ),
            );
        }
    };
    let Some((header, rows)) = records.split_first() else {
        return invalid_value(0, "expected a header line");
    };

    let columns: Vec<ObjectField> =
        header.iter().map(|name| ObjectField::new(name, Type::STRING)).collect();
    let row_type = Type::object(columns.clone()).erased();
    if row_type.length() != Some(columns.len()) {
        return invalid_value(0, "the header repeats a name");
    }

    let objects = rows.iter().map(|row| object_of_row(&columns, row));
    Ok(Some(list_of(row_type, objects)))
}

fn object_of_row(columns: &[ObjectField], row: &StringRecord) -> Type {
    let cells = columns.iter().zip(row);
    Type::object(cells.map(|(column, text)| column.with_value(Type::string(text))))
}

/// Checks whether a quote is not closed, or does not enclose a whole field, as in `a"b"` or `"a"b`.
fn has_stray_quote(text: &str) -> bool {
    if text.matches('"').count() % 2 == 1 {
        return true;
    }

    // The empty text between two quotes, which stand for one quote, has no characters to check.
    let is_boundary = |character: Option<char>| matches!(character, None | Some(',' | '\n'));

    let unquoted_parts: Vec<&str> = text.split('"').step_by(2).collect();
    unquoted_parts.array_windows().any(|[before_quote, after_quote]| {
        !is_boundary(before_quote.chars().last()) || !is_boundary(after_quote.chars().next())
    })
}

impl Inference<'_> {
    /// Adds the file and the likely cause to a diagnostic, if `row` comes from `csvdecode` and lacks the column `name`.
    pub(in crate::semantic::types) fn explain_missing_column(
        &self,
        diagnostic: Diagnostic,
        row: &Type,
        name: &str,
    ) -> Diagnostic {
        let is_from_file = row.marks().intersects(Marks::FROM_FILE);
        if !is_from_file && row.field(&format!("\u{feff}{name}")).is_none() {
            return diagnostic;
        }

        let columns = row.names();
        let file = self.scope.name_of_read_file(&|text| has_header(text, &columns));
        let subject = file.as_ref().map_or("the file".to_owned(), |file| format!("`{file}`"));

        let help = match columns.iter().find_map(|column| explain_mismatch(column, name)) {
            Some(cause) => format!("{subject} {cause}"),
            None if file.is_some() => format!("the first line of {subject} has no such column"),
            None => return diagnostic,
        };
        Diagnostic { fix: None, ..diagnostic }.help(help)
    }
}

/// Checks whether the first line of a text has exactly these `columns`.
fn has_header(text: &str, columns: &[&str]) -> bool {
    // Most files are ruled out without decoding them.
    let header = text.lines().find(|line| !line.is_empty()).unwrap_or_default();
    if columns.is_empty() || !columns.iter().all(|column| header.contains(column)) {
        return false;
    }
    matches!(decode(header), Ok(Some(rows)) if rows.element().names() == columns)
}

/// Says what is wrong with a file if its `column` is meant to be `name`. The text follows the name of the file, and
/// does not quote its content.
fn explain_mismatch(column: &str, name: &str) -> Option<&'static str> {
    let is_name =
        |text: &str| text.trim_start_matches('\u{feff}').trim().eq_ignore_ascii_case(name);
    let is_among =
        |separator: char| column.contains(separator) && column.split(separator).any(is_name);

    if is_among(';') {
        Some("separates its columns with semicolons, but `csvdecode` needs commas")
    } else if is_among('\t') {
        Some("separates its columns with tabs, but `csvdecode` needs commas")
    } else if !is_name(column) {
        None
    } else if column.starts_with('\u{feff}') {
        Some(
            "has a byte order mark in its first column name; save it as UTF-8 without a byte order mark",
        )
    } else if column.trim() != column {
        Some("has spaces around this name")
    } else {
        Some("has this name in another letter case")
    }
}
