//! Properties of the order in a Terraform resource with headings, markers, directives, and commented-out code.

use super::fmt_general::checked_canonical;
use crate::properties::config;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};

/// The items of the resource. Each is one line, which starts with its name.
const ITEMS: [&str; 10] = [
    "count = 1",
    "provider = acme.west",
    "name = var.name",
    "size = 2",
    "tags = {}",
    "metadata {}",
    "disk {}",
    "probe {}",
    "lifecycle {}",
    "depends_on = []",
];

/// Each setting, with pairs of items that it puts in this order.
const ORDERS: [(&str, &[[&str; 2]]); 3] = [
    ("", &[["count", "name"], ["name", "disk"], ["probe", "lifecycle"], ["tags", "depends_on"]]),
    (
        "terraform-order = true",
        &[["count", "provider"], ["tags", "disk"], ["lifecycle", "depends_on"]],
    ),
    (
        "attribute-order.resource = ['size', 'name', '*', 'tags']",
        &[
            ["count", "size"],
            ["size", "name"],
            ["name", "disk"],
            ["probe", "tags"],
            ["tags", "lifecycle"],
        ],
    ),
];

/// The comments that end a section. The file has the counterparts of the markers.
const BOUNDARIES: [&str; 4] = ["# --- Network ---", "### Storage", "# [START a]", "# [END a]"];

const DIRECTIVE: &str = "# tflint-ignore: acme_rule";

/// What can precede an item. `@` stands for one of the [`BOUNDARIES`], and `NAME` for the item's name.
const ABOVE: [&str; 10] = [
    "",
    "",
    "",
    "\n",
    "# About NAME.\n",
    "\n# About NAME.\n# NAME = 0\n",
    "# old = {\n#   NAME = 0\n# }\n",
    "@\n",
    "\n@\n\n",
    "@\n# About NAME.\n",
];

/// Generates a body. If it `has_directives`, some of its lines end with [`DIRECTIVE`].
fn body(has_directives: bool) -> impl Strategy<Value = String> {
    let trivia = (select(&ABOVE[..]), select(&BOUNDARIES[..]), prop::bool::weighted(0.2));
    let items = subsequence(&ITEMS[..], 2..=ITEMS.len()).prop_shuffle();

    (items, prop::collection::vec(trivia, ITEMS.len())).prop_map(move |(items, trivia)| {
        let mut body = String::new();
        for (item, (above, boundary, is_ignored)) in items.into_iter().zip(trivia) {
            let above = above.replace('@', boundary).replace("NAME", first_word(item));
            let beside = if has_directives && is_ignored { DIRECTIVE } else { "" };
            body.extend([&above, item, " ", beside, "\n"]);
        }
        body
    })
}

fn file(body: &str) -> String {
    format!("# [START a]\nresource \"acme_disk\" \"a\" {{\n{body}}}\n# [END a]\n")
}

fn first_word(line: &str) -> &str {
    line.split_whitespace().next().unwrap_or_default()
}

fn item_name(line: &str) -> Option<&str> {
    Some(first_word(line)).filter(|word| ITEMS.iter().any(|item| first_word(item) == *word))
}

/// Returns the names of the items in each section.
fn sections(text: &str) -> Vec<Vec<&str>> {
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    lines
        .split(|line| BOUNDARIES.contains(line))
        .map(|section| section.iter().copied().filter_map(item_name).collect())
        .collect()
}

/// Returns each item with a directive, and the item in the line below it.
fn covered_items(text: &str) -> Vec<[Option<&str>; 2]> {
    let pairs = text.lines().zip(text.lines().skip(1));
    let mut covered: Vec<_> = pairs
        .filter(|(line, _)| line.contains(DIRECTIVE))
        .map(|(line, next)| [item_name(line), item_name(next)])
        .collect();
    covered.sort_unstable();
    covered
}

/// Checks that the items stay in their sections, the blocks keep their order, and descriptions stay with their items.
fn check_nothing_is_lost(before: &str, after: &str) -> Result<(), TestCaseError> {
    for (mut old, mut new) in sections(before).into_iter().zip(sections(after)) {
        let is_block = |name: &&&str| ["metadata", "disk", "probe"].contains(name);
        prop_assert!(old.iter().filter(is_block).eq(new.iter().filter(is_block)), "{}", after);

        old.sort_unstable();
        new.sort_unstable();
        prop_assert_eq!(old, new, "{}", after);
    }

    for below in after.split("# About ").skip(1) {
        let (name, rest) = below.split_once('.').unwrap();
        prop_assert_eq!(rest.lines().find_map(item_name), Some(name), "{}", after);
    }
    Ok(())
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn each_section_is_sorted_on_its_own(
        body in body(false),
        (settings, pairs) in select(&ORDERS[..]),
        newline in select(&["\n", "\r\n"][..]),
    ) {
        let text = file(&body).replace('\n', newline);
        let sorted = checked_canonical("main.tf", &text, settings)?;
        check_nothing_is_lost(&text, &sorted)?;

        for section in sections(&sorted) {
            for pair in pairs {
                if let [Some(above), Some(below)] = pair.map(|name| section.iter().position(|item| *item == name)) {
                    prop_assert!(above < below, "{:?}\n{}", pair, sorted);
                }
            }
        }
    }

    #[test]
    fn a_directive_covers_the_same_items(body in body(true), (settings, _) in select(&ORDERS[..])) {
        let text = file(&body);
        let sorted = checked_canonical("main.tf", &text, settings)?;

        check_nothing_is_lost(&text, &sorted)?;
        prop_assert_eq!(covered_items(&sorted), covered_items(&text), "{}", sorted);
    }
}
