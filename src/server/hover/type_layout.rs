//! Lays out a long type, such as that of a resource, for the small window of a hover.
//!
//! ```hcl
//! list(object({
//!   arn     = string
//!   ingress = set(object(…))
//!   # 12 more
//! }))
//! ```

/// Maximum number of characters of a type on one line.
const MAX_WIDTH: usize = 60;

/// Maximum number of fields that are shown. Completion lists all of them.
const MAX_FIELDS: usize = 16;

/// Gives each field of the outermost object its own line, unless the type is short.
pub(super) fn lay_out_type(one_line: &str) -> String {
    let Some((start, fields, end)) = split_object(one_line).filter(|_| one_line.len() > MAX_WIDTH)
    else {
        return without_long_parts(one_line);
    };

    let (shown_fields, other_fields) = fields.split_at(fields.len().min(MAX_FIELDS));
    let width =
        shown_fields.iter().map(|(name, _)| name.len()).max().unwrap_or_default().min(MAX_WIDTH);

    let mut lines = vec![format!("{start}{{")];
    lines.extend(
        shown_fields
            .iter()
            .map(|(name, value)| format!("  {name:width$} = {}", without_long_parts(value))),
    );
    if !other_fields.is_empty() {
        lines.push(format!("  # {} more", other_fields.len()));
    }
    lines.push(format!("}}{end}"));
    lines.join("\n")
}

/// The name and the type of a field.
type FieldText<'t> = (&'t str, &'t str);

/// Returns the text before the outermost braces, the fields in them, and the text after them.
fn split_object(one_line: &str) -> Option<(&str, Vec<FieldText<'_>>, &str)> {
    let (start, rest) = one_line.split_once('{').filter(|(start, _)| !start.contains('['))?;
    let (body, end) = rest.rsplit_once('}')?;

    let mut depth = 0;
    let fields = body.split(|c| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        c == ',' && depth == 0
    });
    Some((start, fields.map(|field| field.trim().split_once(" = ")).collect::<Option<_>>()?, end))
}

/// Leaves out the fields or the elements of a long type, as in `set(object(…))`.
fn without_long_parts(one_line: &str) -> String {
    match one_line.split_once(['{', '[']) {
        Some((start, _)) if one_line.len() > MAX_WIDTH => {
            format!("{start}…{}", ")".repeat(start.matches('(').count()))
        }
        _ => one_line.to_owned(),
    }
}
