//! Properties of the full style, for random documents and widths.

use super::hcl_documents::documents;
use crate::properties::config;
use crate::tests::fuzz::style::assert_stable_at_width;
use proptest::prelude::*;

/// Generates expressions in one line, which the style has to split by itself.
fn one_line_expression() -> impl Strategy<Value = String> {
    let leaves =
        ["1", "var.name", "\"a text\"", "\"${f(a, b)}!\"", "[]", "{}", "a[0].b", "[1, 22, 333, 4]"];
    let forms = [
        "[…, …]",
        "[…]",
        "f(…)",
        "f(…, …)",
        "f(… ...)",
        "{ a = …, \"b\" : … }",
        "{ \"a\" : …, \"b\" : … }",
        "(…)",
        "… ? … : …",
        "… && …",
        "… || …",
        "!…",
        "… == 0",
        "… + …",
        "f(…).a[…]",
        "[for a in … : … if …]",
        "{ for a, b in c : a => … }",
    ];

    let leaf = prop::sample::select(leaves.to_vec()).prop_map(str::to_owned);
    leaf.prop_recursive(5, 40, 3, move |inner| {
        let form = prop::sample::select(forms.to_vec());
        (form, [inner.clone(), inner.clone(), inner]).prop_map(|(form, parts)| {
            parts.iter().fold(form.to_owned(), |text, part| text.replacen('…', part, 1))
        })
    })
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn the_full_style_keeps_any_document(text in documents(), line_width in 10..80_usize) {
        assert_stable_at_width(&text, line_width);
    }

    #[test]
    fn the_full_style_keeps_long_lines(
        values in prop::collection::vec(one_line_expression(), 8),
        line_width in 10..80_usize,
    ) {
        let blocks: Vec<_> = values.iter().map(|value| format!("block {{ a = {value} }}\n")).collect();
        assert_stable_at_width(&blocks.concat(), line_width);
    }
}
