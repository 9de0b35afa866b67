//! Properties of valid and damaged JSON texts: those of the JSON fuzz target, and of the layout.

use crate::properties::config;
use crate::syntax::json::parse;
use crate::tests::fuzz::json::assert_json_follows_rfc;
use crate::tests::helpers::memory::lay_out_json;
use indoc::indoc;
use proptest::prelude::*;

/// Generates typical whitespace, which is often empty.
fn space() -> impl Strategy<Value = String> {
    prop_oneof![4 => Just(String::new()), 1 => "[ \t\r\n]{0,4}", 1 => "\r?\n {0,6}"]
}

fn scalar() -> impl Strategy<Value = String> {
    prop_oneof![
        Just("null".to_owned()),
        Just("true".to_owned()),
        Just("false".to_owned()),
        "-?(0|[1-9][0-9]{0,6})(\\.[0-9]{1,4})?([eE][+-]?[0-9]{1,2})?",
        string(),
    ]
}

fn string() -> impl Strategy<Value = String> {
    let char = prop_oneof![
        4 => "[a-zA-Z0-9 ${}\\[\\],:é😀/]",
        1 => r#"\\["\\/bfnrt]"#,
        1 => r"\\u[0-9a-cA-C][0-9a-fA-F]{3}",
        1 => r"\\ud83d\\uDE0[0-9]",
    ];
    prop::collection::vec(char, 0..12).prop_map(|chars| format!("\"{}\"", chars.concat()))
}

/// Generates a valid JSON text with irregular whitespace.
fn json() -> impl Strategy<Value = String> {
    let value = scalar().prop_recursive(6, 60, 6, |inner| {
        let spaced = (space(), inner, space()).prop_map(|(a, v, b)| a + &v + &b).boxed();
        let property = (space(), string(), space(), spaced.clone())
            .prop_map(|(a, name, b, value)| format!("{a}{name}{b}:{value}"));
        prop_oneof![
            (prop::collection::vec(spaced, 0..6), space()).prop_map(|(v, s)| if v.is_empty() {
                format!("[{s}]")
            } else {
                format!("[{}]", v.join(","))
            }),
            (prop::collection::vec(property, 0..6), space()).prop_map(|(v, s)| {
                if v.is_empty() { format!("{{{s}}}") } else { format!("{{{}}}", v.join(",")) }
            }),
        ]
    });
    (space(), value, space()).prop_map(|(a, v, b)| a + &v + &b)
}

/// Generates a JSON text with some parts inserted, removed or replaced.
fn mutated() -> impl Strategy<Value = String> {
    let piece = prop_oneof![
        "[\\[\\]{},:\"'\\\\ \n\t0-9.eE+x/#-]{0,3}",
        Just("true".to_owned()),
        Just("\\u12".to_owned()),
        Just("\"a\": ".to_owned()),
        Just("\u{a0}".to_owned()),
        any::<char>().prop_map(String::from),
    ];
    let change = (any::<prop::sample::Index>(), 0..3_usize, piece);
    (json(), prop::collection::vec(change, 1..4)).prop_map(|(text, changes)| {
        let mut chars: Vec<char> = text.chars().collect();
        for (at, taken, put) in changes {
            let at = at.index(chars.len() + 1);
            let end = (at + taken).min(chars.len());
            chars.splice(at..end, put.chars());
        }
        chars.into_iter().collect()
    })
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn formatting_keeps_values_and_line_endings(text in json()) {
        assert_json_follows_rfc(&text);
        let out = lay_out_json(&text).unwrap().unwrap_or_else(|| text.clone());
        let read = |text: &str| serde_json::from_str::<serde_json::Value>(text).ok();
        prop_assert_eq!(read(&out), read(&text));
        let crlf = text.split_once('\n').is_some_and(|(line, _)| line.ends_with('\r'));
        let breaks = out.matches('\n').count();
        prop_assert_eq!(out.matches("\r\n").count(), if crlf { breaks } else { 0 });
        prop_assert_eq!(out.matches('\r').count(), if crlf { breaks } else { 0 });
    }

    #[test]
    fn strings_are_decoded_like_in_serde_json(text in string()) {
        let document = parse(&text).unwrap();
        let string = document.value.as_string().unwrap();
        let decoded = string.decode(&text);
        prop_assert_eq!(&decoded.value, &string.value(&text));
        if let Ok(value) = serde_json::from_str::<String>(&text) {
            prop_assert_eq!(&decoded.value, &value);
        }
        let mut end = 1;
        for (at, char) in decoded.value.char_indices() {
            let span = decoded.span(at..at + char.len_utf8());
            prop_assert_eq!(span.start, end);
            end = span.end;
        }
        prop_assert_eq!(end as usize, text.len() - 1);
    }

    #[test]
    fn damaged_json_is_parsed_or_reported(text in mutated()) {
        assert_json_follows_rfc(&text);
    }

    #[test]
    fn arbitrary_json_text_is_parsed_or_reported(text in any::<String>()) {
        assert_json_follows_rfc(&text);
    }

    #[test]
    fn random_json_tokens_are_parsed_or_reported(
        text in indoc! {r#"
            ([\[\]{},:"\\'#/*
             a01.+-]|"a"|true|//)*"#},
    ) {
        assert_json_follows_rfc(&text);
    }
}
