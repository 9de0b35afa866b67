//! Decoding of CSV for `csvdecode`.

use super::rule::{RuleResult, invalid_value, list_of};
use crate::diagnostic::Diagnostic;
use crate::types::value::{ObjectField, Type};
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
    unquoted_parts.windows(2).any(|parts| {
        let before_quote = parts[0].chars().last();
        let after_quote = parts[1].chars().next();
        !is_boundary(before_quote) || !is_boundary(after_quote)
    })
}

/// Explains why a row from `csvdecode` lacks the column `name`, if the cause is a byte order mark.
pub(in crate::types) fn explain_missing_column(
    diagnostic: Diagnostic,
    row: &Type,
    name: &str,
) -> Diagnostic {
    if row.field(&format!("\u{feff}{name}")).is_none() {
        return diagnostic;
    }

    Diagnostic { fix: None, ..diagnostic }
        .label("a byte order mark is a part of the first column name")
        .help("save the CSV file as UTF-8 without a byte order mark")
}
