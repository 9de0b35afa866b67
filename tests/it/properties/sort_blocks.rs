//! Properties of `[fmt] sort-blocks`, for blocks in any order with comments around them.

use crate::helpers::properties::config;
use proptest::prelude::*;
use proptest::sample::select;
use rf_lint::project::{Overrides, Project};
use std::path::Path;

const MAIN: &str = "/memory/main.tf";

const HEADERS: [&str; 5] = [
    "",
    "# Copyright Acme\n# All rights reserved.\n\n",
    "# rf-lint: allow-file(style)\n",
    "# tflint-ignore-file: all\n",
    "/**\n * # Title\n */\n",
];

const ABOVE: [&str; 5] =
    ["", "# above\n", "/* beside */ ", "# rf-lint: allow(all)\n", "# rf-lint: allow(all)\n\n"];

const BODIES: [&str; 3] = ["{}", "{} # end", "{\n  description = <<E\n\n# text\nE\n}"];

/// The comment that ends a section.
const SECTION: &str = "\n# Section\n\n";

/// A block, and the text between it and the next block.
#[derive(Clone, Debug)]
struct CommentedBlock {
    keyword: &'static str,
    name: &'static str,
    above: &'static str,
    body: &'static str,
    has_comment_below: bool,
    separator: &'static str,
}

impl CommentedBlock {
    /// Returns the block with its own comments. The `number` makes the text unique.
    fn text(&self, number: usize) -> String {
        let Self { keyword, name, above, body, .. } = self;
        let below = if self.has_comment_below { "\n# below" } else { "" };
        format!("{above}{keyword} \"{name}\" /* {number} */ {body}{below}")
    }
}

fn block() -> impl Strategy<Value = CommentedBlock> {
    let keyword = select(&["variable", "variable", "variable", "output", "module"][..]);
    let name = select(&["a", "a_b", "b", "c"][..]);
    let separator = select(&["", "", "\n", "\n\n", SECTION][..]);

    (keyword, name, select(&ABOVE[..]), select(&BODIES[..]), any::<bool>(), separator).prop_map(
        |(keyword, name, above, body, has_comment_below, separator)| {
            let separator =
                if has_comment_below && separator.is_empty() { "\n" } else { separator };
            CommentedBlock { keyword, name, above, body, has_comment_below, separator }
        },
    )
}

/// Returns the texts of the blocks in the order that sorting has to give them.
fn expected_order(blocks: &[CommentedBlock]) -> Vec<String> {
    let mut numbered: Vec<_> = blocks.iter().enumerate().collect();
    let sections = numbered.chunk_by_mut(|(_, a), (_, b)| {
        a.keyword == b.keyword && a.keyword != "module" && a.separator != SECTION
    });
    for section in sections {
        section.sort_by_key(|(_, block)| block.name);
    }
    numbered.iter().map(|(number, block)| block.text(*number)).collect()
}

fn formatted(text: &str, types: &str) -> String {
    let settings = format!("[fmt]\nsort-blocks = [{types}]\n");
    let files = [(MAIN.into(), text.to_owned()), ("/memory/rf-lint.toml".into(), settings)];
    let project = Project::in_memory(files, Overrides::default()).unwrap();
    project.formatted_text(Path::new(MAIN), text, None).unwrap_or_else(|| text.to_owned())
}

/// Removes what the layout and the line endings change.
fn without_spaces(text: &str) -> String {
    text.replace([' ', '\r'], "")
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn blocks_are_sorted_with_their_comments_below_the_header(
        header in select(&HEADERS[..]),
        blocks in prop::collection::vec(block(), 1..8),
        line_break in select(&["\n", "\r\n"][..]),
        has_final_line_break in any::<bool>(),
    ) {
        let mut text = header.to_owned();
        for (number, block) in blocks.iter().enumerate() {
            text.extend([block.text(number).as_str(), "\n", block.separator]);
        }
        let text = if has_final_line_break { text.as_str() } else { text.trim_end() };
        let text = text.replace('\n', line_break);

        let types = r#""variable", "output""#;
        let sorted = formatted(&text, types);
        prop_assert_eq!(&formatted(&sorted, types), &sorted);
        prop_assert_eq!(&formatted(&sorted, ""), &sorted);

        let compact = without_spaces(&sorted);
        prop_assert!(compact.starts_with(&without_spaces(header)), "{}", sorted);
        let mut rest = compact.as_str();
        for block in expected_order(&blocks) {
            let parts = rest.split_once(without_spaces(&block).as_str());
            prop_assert!(parts.is_some(), "{}\nis missing or misplaced in\n{}", block, sorted);
            rest = parts.unwrap().1;
        }
    }
}
