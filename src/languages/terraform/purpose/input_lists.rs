//! Recognizes a README that documents the variables of its module.

use crate::languages::terraform::model::{Module, SymbolKind};
use crate::text::find_word;

/// Words in the heading above a list of inputs.
const INPUT_HEADINGS: [&str; 4] = ["argument", "input", "parameter", "variable"];

/// Maximum number of words in a heading that is only bold or underlined.
const MAX_HEADING_WORDS: usize = 4;

/// Checks whether a README names a variable of a module in a list, below a heading or a column such as "Inputs".
///
/// ```markdown
/// ## Inputs
///
/// | Name     | Description           |
/// | -------- | --------------------- |
/// | vpc\_id  | The ID of the network |
/// ```
pub(super) fn lists_inputs(readme: &str, module: &Module) -> bool {
    readme
        .lines()
        .skip_while(|line| !introduces_inputs(line))
        .any(|line| is_list_entry(line) && names_variable(line, module))
}

/// Checks for a heading, the header of a table, or a short line, with a word such as "Inputs".
fn introduces_inputs(line: &str) -> bool {
    let line = line.to_lowercase();
    let is_heading = line.starts_with('#') || line.contains('|') || line.trim_end().ends_with(':');
    let is_sentence = !is_heading && line.split_whitespace().count() > MAX_HEADING_WORDS;
    !is_sentence && INPUT_HEADINGS.iter().any(|word| line.contains(word))
}

/// Checks for a heading, an item of a list, a row of a table, or a line that starts with code or HTML.
fn is_list_entry(line: &str) -> bool {
    line.trim_start().starts_with(['#', '-', '*', '`', '<']) || line.contains('|')
}

fn names_variable(line: &str, module: &Module) -> bool {
    // Markdown can escape the `_` in a name.
    let line = line.replace('\\', "");
    module
        .symbols(SymbolKind::Variable)
        .any(|variable| find_word(&line, variable.symbol.name()).is_some())
}
