//! Properties of `[fmt] terraform-order`, for modules with items in any order.

use crate::project::{Overrides, Project};
use crate::properties::config;
use crate::source::file_types::FileType;
use crate::tests::fuzz::comments::comments;
use indoc::{formatdoc, indoc};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use std::path::Path;

const MAIN: &str = "/memory/main.tf";

/// Types of blocks with their labels, and some of their items in the expected order.
const BLOCKS: [(&str, &[&str]); 4] = [
    (
        "resource \"terraform_data\"",
        &[
            "count = \"${1}\"",
            "provider = terraform",
            indoc! {"
                input = <<-E
                  a

                  b
                E"},
            "provisioner \"local-exec\" { command = var.missing }",
            indoc! {"
                lifecycle {
                prevent_destroy = true

                create_before_destroy = true
                }"},
            "depends_on = [\"terraform_data.b0\"]",
        ],
    ),
    (
        "module",
        &[
            "source = \"example/network/aws\"",
            "version = \"x\"",
            indoc! {"
                for_each = [
                1, # one
                2]"},
            "lifecycle = true ? 1 : 2",
            "depends_on = []",
        ],
    ),
    (
        "variable",
        &[
            "type = number",
            "description = \"\"",
            "default = []",
            "sensitive = true",
            "nullable = false",
            indoc! {"
                validation {
                condition = true
                }"},
        ],
    ),
    (
        "output",
        &["description = \"d\"", "value = local.missing", "precondition {}", "depends_on = []"],
    ),
];

/// What can precede an item.
const ABOVE: [&str; 9] = [
    "",
    "",
    "\n",
    "\n\n",
    "# near\n",
    "// far\n\n",
    "/* two\nlines */ ",
    "# rf-lint: allow(all)\n",
    "# rf-lint: allow(all)\n\n",
];

/// What can follow an item in its last line.
const BESIDE: [&str; 4] = ["", "", " /* c */", " # rf-lint: allow(all)"];

/// A block as it is written, and the names of its items in the expected order.
#[derive(Clone, Debug)]
struct Block {
    header: &'static str,
    body: String,
    names: Vec<&'static str>,
}

fn name(item: &str) -> &str {
    item.split(' ').next().unwrap()
}

fn block() -> impl Strategy<Value = Block> {
    let chosen = select(&BLOCKS[..])
        .prop_flat_map(|(header, items)| (Just(header), subsequence(items, 0..=items.len())));
    chosen.prop_flat_map(|(header, items)| {
        let names: Vec<_> = items.iter().map(|item| name(item)).collect();
        let around = prop::collection::vec((select(&ABOVE[..]), select(&BESIDE[..])), items.len());
        (Just(items).prop_shuffle(), around).prop_map(move |(items, around)| {
            let lines = items.iter().zip(around).flat_map(|(item, (above, beside))| {
                [above, item, if item.contains("<<") { "" } else { beside }, "\n"]
            });
            Block { header, body: lines.collect(), names: names.clone() }
        })
    })
}

fn project(text: &str, is_on: bool) -> Project {
    let settings = formatdoc! {"
        [fmt]
        terraform-order = {is_on}
    "};
    let files = [(MAIN.into(), text.to_owned()), ("/memory/rf-lint.toml".into(), settings)];
    Project::in_memory(files, Overrides::default()).unwrap()
}

fn formatted(text: &str, is_on: bool) -> String {
    let changed = project(text, is_on).formatted_text(Path::new(MAIN), text, None);
    changed.unwrap_or_else(|| text.to_owned())
}

fn messages(text: &str) -> Vec<String> {
    let mut project = project(text, false);
    project.check();
    let found = project.diagnostics().flat_map(|file| file.diagnostics);
    let mut messages: Vec<_> = found.map(|(_, diagnostic)| diagnostic.message).collect();
    messages.sort();
    messages
}

/// Returns the items of each block, without layout and comments.
fn items(text: &str) -> Vec<Vec<String>> {
    let file = hcl_edit::parser::parse_body(text).unwrap();
    let written = |item: &hcl_edit::structure::Structure| {
        let span = hcl_edit::Span::span(item).unwrap();
        text[span].split_whitespace().collect::<Vec<_>>().join(" ")
    };
    file.blocks().map(|block| block.body.iter().map(written).collect()).collect()
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn sorting_keeps_items_comments_and_diagnostics(
        blocks in prop::collection::vec(block(), 1..5),
        line_break in select(&["\n", "\r\n"][..]),
    ) {
        let written = blocks.iter().enumerate().map(|(index, Block { header, body, .. })| {
            formatdoc! {r#"
                {header} "b{index}" {{
                {body}}}
            "#}.replace('\n', line_break)
        });
        let text = written.collect::<Vec<_>>().concat();
        let unsorted = formatted(&text, false);
        let sorted = formatted(&text, true);
        for ((block, mut before), mut after) in blocks.iter().zip(items(&unsorted)).zip(items(&sorted)) {
            let names: Vec<_> = after.iter().map(|item| name(item)).collect();
            prop_assert_eq!(&names, &block.names, "{}", sorted);
            before.sort();
            after.sort();
            prop_assert_eq!(before, after);
        }
        let kept = |text: &str| comments(text, FileType::TERRAFORM);
        prop_assert_eq!(kept(&sorted), kept(&text), "{}", sorted);
        prop_assert_eq!(messages(&sorted), messages(&unsorted), "{}", sorted);
        prop_assert_eq!(&formatted(&sorted, true), &sorted);
        prop_assert_eq!(&formatted(&sorted, false), &sorted);
    }
}
