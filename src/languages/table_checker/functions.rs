//! Tables of functions. They have the format of [`FunctionTable`], with one more entry: `use a b` takes
//! the signatures of `a` and `b` from Terraform.

use crate::semantic::types::{FunctionTable, STANDARD_TABLE};
use foldhash::HashMap;

/// The functions that Nomad, Packer and Bake share.
pub(crate) const COMMON_FUNCTIONS: &str = include_str!("functions.txt");

/// Reads tables. Later entries replace earlier entries.
pub(crate) fn functions(tables: &[&'static str]) -> FunctionTable {
    // Each signature has its description on the next line.
    let line_pairs = STANDARD_TABLE.lines().zip(STANDARD_TABLE.lines().skip(1));
    let terraform_lines: HashMap<_, _> = line_pairs
        .filter_map(|(line, next)| Some((line.split_once('(')?.0, [line, next])))
        .collect();

    let mut lines = Vec::new();
    for line in tables.iter().flat_map(|table| table.lines()) {
        match line.strip_prefix("use ") {
            Some(names) => lines.extend(names.split(' ').flat_map(|name| terraform_lines[name])),
            None => lines.push(line),
        }
    }
    FunctionTable::new(&lines)
}
