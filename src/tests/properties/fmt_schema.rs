//! Formatting of schema documents: `rf fmt` keeps the meaning of the document and the position of
//! every comment. The documents are random, with comments everywhere.

use super::schema_documents::{document, loaded};
use crate::fmt::canonical::Options;
use crate::fmt::{Formatted, Formatter};
use crate::properties::config;
use crate::schema::bundle::bundle;
use crate::schema::load::Loaded;
use crate::source::file_types::FileType;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;
use proptest::prelude::*;
use proptest::test_runner::FileFailurePersistence;
use std::fmt::Write as _;
use std::path::Path;

/// Inserts comments between the tokens of `text`, according to `choices`.
fn commented(text: &str, choices: &[u8]) -> String {
    let tokens = lex(text);
    let mut out = String::new();
    let (mut done, mut quotes) = (0, 0_u32);
    for (at, token) in tokens.iter().enumerate() {
        let choice = choices[at % choices.len()];
        let gap = &text[done..token.span.range().start];
        out += gap;
        let template = quotes > 0 || token.kind == TokenKind::CloseQuote;
        match choice {
            // At the end of the line, and above the next line.
            0 if token.kind == TokenKind::Newline => write!(out, " # end {at}").unwrap(),
            1 if token.kind == TokenKind::Newline => {
                write!(out, "// end {at}\n\n  # above {at}\n").unwrap();
            }
            2 if token.kind == TokenKind::Newline => write!(out, "\n/* alone\n {at} */").unwrap(),
            0..3 if !template => write!(out, " /* inside {at} */ ").unwrap(),
            _ => {}
        }
        match token.kind {
            TokenKind::OpenQuote => quotes += 1,
            TokenKind::CloseQuote => quotes -= 1,
            _ => {}
        }
        out += token.text(text);
        done = token.span.range().end;
    }
    out
}

/// Returns the tokens and comments of a text without line breaks.
fn words(text: &str) -> Vec<String> {
    let meant = lex(text).into_iter().filter(|token| token.kind != TokenKind::Newline);
    meant
        .map(|token| {
            let lines = token.text(text).trim_end_matches(['\r', '\n']).lines();
            lines.map(str::trim).collect::<Vec<_>>().join("\n")
        })
        .collect()
}

fn formatted(text: &str) -> String {
    match Formatter::default().format(
        text,
        FileType::of(Path::new("any.schema.hcl")),
        Options::default(),
    ) {
        Formatted::Unchanged => text.to_owned(),
        Formatted::Changed(text) => text,
        Formatted::Rejected(failure) => panic!("{failure}: {text}"),
        Formatted::Invalid(errors) => panic!("{errors:#?}: {text}"),
    }
}

/// Returns the diagnostics of a schema and the tokens of its bundle. Comments are skipped, since
/// the bundle contains those in conditions.
fn meaning(loaded: &Loaded) -> (Vec<String>, Option<Vec<String>>) {
    let faults = loaded.faults.iter().map(|(_, fault)| fault.message.clone());
    let said = loaded.root.map(|root| {
        let text = bundle(&loaded.schema, root, loaded.id.as_deref());
        let tokens = lex(&text).into_iter().filter(|token| !is_trivia(token.kind));
        tokens.map(|token| token.text(&text).to_owned()).collect()
    });
    (faults.collect(), said)
}

/// The seeds that once made a test fail.
const SEEDS: &str = "tests/proptest-regressions/properties/fmt_schema.txt";

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: Some(Box::new(FileFailurePersistence::Direct(SEEDS))), ..config() })]

    #[test]
    fn comments_keep_their_position(
        document in document(false),
        choices in prop::collection::vec(0_u8..12, 40..80),
    ) {
        let text = commented(&document, &choices);
        let out = formatted(&text);
        prop_assert_eq!(words(&text), words(&out), "{}\n{}", text, out);
        prop_assert_eq!(&formatted(&out), &out, "not stable");
        let path = Path::new("any.schema.hcl");
        prop_assert_eq!(meaning(&loaded(path, &text)), meaning(&loaded(path, &document)));
        prop_assert_eq!(meaning(&loaded(path, &out)), meaning(&loaded(path, &document)));
    }
}
