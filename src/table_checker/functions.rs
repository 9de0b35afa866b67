//! Tables of functions. They have the format of [`FunctionTable`], with one more entry: `use a b` takes
//! the signatures of `a` and `b` from Terraform.

use crate::types::{FunctionTable, STANDARD_TABLE};
use foldhash::HashMap;

/// The functions that Nomad, Packer and Bake share.
pub(crate) const COMMON_FUNCTIONS: &str = include_str!("functions.txt");

/// Reads tables. Later entries replace earlier entries.
pub(crate) fn functions(tables: &[&'static str]) -> FunctionTable {
    let terraform_lines: HashMap<_, _> =
        STANDARD_TABLE.lines().filter_map(|line| Some((line.split_once('(')?.0, line))).collect();

    let mut lines = Vec::new();
    for line in tables.iter().flat_map(|table| table.lines()) {
        match line.strip_prefix("use ") {
            Some(names) => lines.extend(names.split(' ').map(|name| terraform_lines[name])),
            None => lines.push(line),
        }
    }
    FunctionTable::new(&lines)
}
