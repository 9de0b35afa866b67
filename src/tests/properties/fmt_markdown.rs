//! Formatting Markdown only changes the lines between the fences of HCL, and is stable.

use super::hcl_documents::documents;
use crate::fmt::canonical::Options;
use crate::fmt::{Formatted, Formatter};
use crate::properties::config;
use crate::source::file_types::FileType;
use indoc::indoc;
use proptest::prelude::*;
use proptest::sample::select;
use std::path::Path;

/// Text that has to stay, although some of it looks like HCL.
const PROSE: [&str; 8] = [
    "#  Title\t#\n",
    "a=1  \nb  =  2\n",
    "Größe `a=1`\n",
    indoc! {"
        ```sh
        a=1
        ```
    "},
    indoc! {"
        ````markdown
        ```hcl
        a=1
        ```
        ````
    "},
    indoc! {"
        <!--
        ```hcl
        a=1
        ```
        -->
    "},
    indoc! {"
        <!-- rf-fmt: skip -->
        ```hcl
        a=1
        ```
    "},
    indoc! {"
        ```hcl
        a=1
        ...
        ```
    "},
];

/// The text before an opening fence, and before each of the following lines.
const CONTAINERS: [(&str, &str); 7] = [
    ("", ""),
    ("  ", "  "),
    ("- ", "  "),
    ("10. ", "    "),
    ("> ", "> "),
    ("> * ", ">   "),
    ("- > ", "  > "),
];

fn formatted(text: &str) -> String {
    match Formatter::default().format(
        text,
        FileType::of(Path::new("README.md")),
        Options::default(),
    ) {
        Formatted::Unchanged => text.to_owned(),
        Formatted::Changed(out) => out,
        other => panic!("{other:?} for\n{text}"),
    }
}

/// Returns the text around the blocks that start with `~~~~~~`, with their fences.
fn outside(text: &str) -> Vec<&str> {
    let mut is_inside = false;
    let is_kept = |line: &&str| {
        let is_fence = line.contains("~~~~~~");
        is_inside ^= is_fence;
        is_fence || !is_inside
    };
    text.split_inclusive('\n').filter(is_kept).collect()
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn only_the_blocks_change(
        parts in prop::collection::vec((select(&PROSE[..]), select(&CONTAINERS[..]), documents()), 1..4),
        start in select(&["", "\u{feff}"][..]),
        ending in select(&["\n", "\r\n"][..]),
    ) {
        let mut text = start.to_owned();
        for (prose, (first, rest), code) in parts {
            text.extend([prose, "\n", first, "~~~~~~hcl\n"]);
            text.extend(code.lines().flat_map(|line| [rest, line, "\n"]));
            text.extend([rest, "~~~~~~\n\n", first, "~~~~~~tf\n", rest, "probe=1\n", rest, "~~~~~~\n\nEnd.\n\n"]);
        }
        let text = text.replace('\n', ending);

        let out = formatted(&text);
        prop_assert_eq!(outside(&out), outside(&text));
        prop_assert_eq!(out.matches("probe = 1").count(), text.matches("probe=1").count());
        prop_assert_eq!(out.matches(ending).count(), out.matches('\n').count());
        prop_assert_eq!(formatted(&out), out);
    }
}
