//! Tables of text, which fit a terminal.

use crate::report::wrapped;
use unicode_width::UnicodeWidthStr;

/// The spaces between two columns.
const GAP: &str = "  ";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Align {
    Left,
    Right,
}

/// Returns the lines of a table. If it is wider than the `terminal`, the widest cells continue on further
/// lines. A word is never split.
pub(super) fn lines<const N: usize>(
    rows: &[[String; N]],
    aligns: [Align; N],
    terminal: Option<usize>,
) -> Vec<String> {
    let widths = widths(rows, terminal.unwrap_or(usize::MAX));
    let mut lines = Vec::new();
    for row in rows {
        let fitted = |(cell, width): (&String, usize)| {
            if cell.width() <= width { cell.clone() } else { wrapped(cell, width) }
        };
        let cells: Vec<String> = row.iter().zip(widths).map(fitted).collect();
        for number in 0..cells.iter().map(|cell| cell.lines().count()).max().unwrap_or(0) {
            let padded = cells.iter().zip(widths).zip(aligns).map(|((cell, width), align)| {
                let text = cell.lines().nth(number).unwrap_or_default();
                let padding = " ".repeat(width.saturating_sub(text.width()));
                if align == Align::Left { text.to_owned() + &padding } else { padding + text }
            });
            lines.push(padded.collect::<Vec<_>>().join(GAP).trim_end().to_owned());
        }
    }
    lines
}

/// Returns the width of each column. The widest one gives way first.
fn widths<const N: usize>(rows: &[[String; N]], available: usize) -> [usize; N] {
    let widest = |measure: fn(&str) -> usize| {
        std::array::from_fn(|column| {
            rows.iter().map(|row| measure(&row[column])).max().unwrap_or(0)
        })
    };
    let mut widths: [usize; N] = widest(UnicodeWidthStr::width);
    let least: [usize; N] =
        widest(|cell| wrapped(cell, 0).lines().map(UnicodeWidthStr::width).max().unwrap_or(0));

    while widths.iter().sum::<usize>() + GAP.len() * (N - 1) > available {
        let flexible = (0..N).filter(|column| widths[*column] > least[*column]);
        let Some(column) = flexible.max_by_key(|column| widths[*column]) else { break };
        widths[column] -= 1;
    }
    widths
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
