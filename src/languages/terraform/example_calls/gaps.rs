//! Makes an example valid HCL by filling its *gaps*: the parts that its author has left out.
//!
//! ```hcl
//! module "network" {
//!   source  = "./modules/network"
//!   vpc_id  = <VPC ID> # becomes `________`, a name with an unknown value
//!   subnets = [...]    # becomes `_____`
//!   ...                # becomes blank
//! }
//! ```

/// The brackets that can be around a gap, as in `[...]`.
const BRACKETS: [(char, char); 3] = [('[', ']'), ('{', '}'), ('(', ')')];

/// Blanks a line of dots, and turns a value such as `[...]` or `<VPC ID>` into a name. All offsets stay the same.
pub(super) fn fill_gap(line: &str) -> String {
    let (rest, filler) = match line.split_once('=') {
        Some((_, value)) => (value, "_"),
        None => (line, " "),
    };
    let code = rest.split('#').next().unwrap_or(rest).trim();

    if is_gap(code) { line.replacen(code, &filler.repeat(code.len()), 1) } else { line.to_owned() }
}

/// Checks for `...`, `…` or `<TEXT>`, which can be in brackets and be followed by a comma.
fn is_gap(code: &str) -> bool {
    let item = code.trim_end_matches(',');
    let content = BRACKETS
        .iter()
        .find_map(|(open, close)| item.strip_circumfix(*open, *close))
        .unwrap_or(item)
        .trim();

    content.starts_with("..")
        || content.starts_with('…')
        || (content.starts_with('<') && content.ends_with('>'))
}
