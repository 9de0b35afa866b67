//! Decoding of CSV for `csvdecode`.

use super::rule::{RuleResult, invalid_value, list_of};
use crate::types::value::{ObjectField, Type};
use csv::{ReaderBuilder, StringRecord};

/// Returns a list with one object for each line after the header.
pub(super) fn decode(text: &str) -> RuleResult {
    // The `csv` crate accepts stray quotes and a lone carriage return, and drops a byte order mark. Go does none
    // of that, so the result for such a text is unknown.
    let text = text.replace("\r\n", "\n");
    if text.contains(['\r', '\u{feff}']) || has_stray_quote(&text) {
        return Ok(None);
    }

    let reader = ReaderBuilder::new().has_headers(false).from_reader(text.as_bytes());
    let Ok(records) = reader.into_records().collect::<Result<Vec<_>, _>>() else {
        return invalid_value(0, "expected the same number of fields in each line");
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
