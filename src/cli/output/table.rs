//! Tables of text, which fit a terminal.

use crate::report::wrapped;
use unicode_width::UnicodeWidthStr;

/// The spaces between two columns.
const GAP: &str = "  ";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Align {
    Left,
    Right,
}

/// Returns the lines of a table. If it is wider than the terminal, the widest cells continue on further
/// lines. A word is never split.
pub(crate) fn lines<const N: usize>(
    rows: &[[String; N]],
    aligns: [Align; N],
    terminal_width: Option<usize>,
) -> Vec<String> {
    let widths = column_widths(rows, terminal_width.unwrap_or(usize::MAX));
    rows.iter().flat_map(|row| row_lines(row, &widths, &aligns)).collect()
}

/// Returns the lines of one row, which has as many as its highest cell.
fn row_lines(row: &[String], widths: &[usize], aligns: &[Align]) -> Vec<String> {
    let cells: Vec<String> =
        row.iter().zip(widths).map(|(cell, width)| fit(cell, *width)).collect();
    let height = cells.iter().map(|cell| cell.lines().count()).max().unwrap_or(0);

    let mut lines = Vec::new();
    for line_index in 0..height {
        let mut parts = Vec::new();
        for (column, cell) in cells.iter().enumerate() {
            let text = cell.lines().nth(line_index).unwrap_or_default();
            parts.push(pad(text, widths[column], aligns[column]));
        }
        lines.push(parts.join(GAP).trim_end().to_owned());
    }
    lines
}

/// Wraps the text of a cell if it is wider than its column.
fn fit(cell: &str, width: usize) -> String {
    if cell.width() <= width { cell.to_owned() } else { wrapped(cell, width) }
}

fn pad(text: &str, width: usize, align: Align) -> String {
    let padding = " ".repeat(width.saturating_sub(text.width()));
    match align {
        Align::Left => format!("{text}{padding}"),
        Align::Right => format!("{padding}{text}"),
    }
}

/// Returns the width of each column. While the table is wider than `available`, the widest column that can still be
/// wrapped gives way.
fn column_widths<const N: usize>(rows: &[[String; N]], available: usize) -> [usize; N] {
    let mut widths = [0; N];
    let mut min_widths = [0; N];
    for row in rows {
        for (column, cell) in row.iter().enumerate() {
            widths[column] = widths[column].max(cell.width());
            min_widths[column] = min_widths[column].max(longest_word_width(cell));
        }
    }

    let gaps = GAP.len() * (N - 1);
    while widths.iter().sum::<usize>() + gaps > available {
        let shrinkable = (0..N).filter(|column| widths[*column] > min_widths[*column]);
        let Some(widest) = shrinkable.max_by_key(|column| widths[*column]) else { break };
        widths[widest] -= 1;
    }
    widths
}

fn longest_word_width(text: &str) -> usize {
    wrapped(text, 0).lines().map(UnicodeWidthStr::width).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_cells_continue_below_only_on_a_terminal() {
        let rows = [["name", "n", "text"], ["first-name", "10", "one two three"]]
            .map(|row| row.map(str::to_owned));
        let table = |terminal| lines(&rows, [Align::Left, Align::Right, Align::Left], terminal);
        assert_eq!(table(None), ["name         n  text", "first-name  10  one two three"]);
        assert_eq!(table(Some(23))[1..], ["first-name  10  one two", "                three"]);
        assert_eq!(table(Some(1)).len(), 4);
    }
}
