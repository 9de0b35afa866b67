use super::*;

fn kinds(text: &str) -> Vec<TokenKind> {
    lex(text).into_iter().map(|token| token.kind).collect()
}

fn texts(text: &str) -> Vec<&str> {
    lex(text).into_iter().map(|token| token.text(text)).collect()
}

#[test]
fn longest_operator_is_used() {
    let text = "== != <= >= && || => = ! < > ... :: : . , ?";
    assert_eq!(texts(text), text.split(' ').collect::<Vec<_>>());
    assert_eq!(texts("a....b"), ["a", "...", ".", "b"]);
}

#[test]
fn identifiers_can_contain_hyphens_and_unicode_letters() {
    assert_eq!(texts("a-b é.語-1 _x"), ["a-b", "é", ".", "語-1", "_x"]);
    assert_eq!(kinds("-a"), [TokenKind::Minus, TokenKind::Identifier]);
    assert_eq!(texts("゛a a゛ ำ"), ["゛a", "a゛", "ำ"]);
    assert_eq!(kinds("a\u{200d}b")[1], TokenKind::Unknown);
}

#[test]
fn fractions_and_exponents_need_digits() {
    assert_eq!(texts("1.5e+3 1.x 1e 2E-4"), ["1.5e+3", "1", ".", "x", "1", "e", "2E-4"]);
    assert_eq!(texts("1.2.3 1.e3 1.e-x"), ["1.2.3", "1.e3", "1", ".", "e-x"]);
}

#[test]
fn line_comment_includes_its_line_break() {
    assert_eq!(texts("# a\r\n// b\n/* c\n */"), ["# a\r\n", "// b\n", "/* c\n */"]);
}

#[test]
fn template_sequence_ends_at_the_matching_brace() {
    assert_eq!(
        texts(r#""a${ {b="}"} ~}c""#),
        ["\"", "a", "${", "{", "b", "=", "\"", "}", "\"", "}", "~}", "c", "\""]
    );
    assert_eq!(kinds("\"%{~if x}\"")[1], TokenKind::OpenDirective);
}

#[test]
fn escaped_sequences_and_quotes_are_text() {
    assert_eq!(texts(r#""$${a} %%{b} \" \\""#), ["\"", r#"$${a} %%{b} \" \\"#, "\""]);
    assert_eq!(texts(r#""$$${a}""#), ["\"", "$$${a}", "\""]);
}

#[test]
fn heredoc_ends_at_a_line_with_only_its_marker() {
    assert_eq!(texts("<<-E\n  x\n  E y\n  E \nb"), ["<<-E\n", "  x\n  E y\n", "  E ", "\n", "b"]);
    assert_eq!(texts("<<E\r\nx\r\nE\r\n"), ["<<E\r\n", "x\r\n", "E", "\r\n"]);
    assert_eq!(kinds("<<E\nE"), [TokenKind::OpenHeredoc, TokenKind::HeredocText]);
    assert_eq!(kinds("<< E\n")[..2], [TokenKind::Less, TokenKind::Less]);
}

#[test]
fn marker_after_a_sequence_does_not_end_a_heredoc() {
    assert_eq!(texts("<<E\n${x}E\nE\n"), ["<<E\n", "${", "x", "}", "E\n", "E", "\n"]);
}

#[test]
fn unclosed_string_ends_at_the_end_of_the_line() {
    assert_eq!(
        texts("a = \"x\nb = \"y\"\n"),
        ["a", "=", "\"", "x", "\n", "b", "=", "\"", "y", "\"", "\n"]
    );
}

#[test]
fn string_closed_on_the_next_line_is_one_string() {
    assert_eq!(texts("a = \"x\ny\"\n"), ["a", "=", "\"", "x\ny", "\"", "\n"]);
}

#[test]
fn byte_order_mark_is_not_in_a_token() {
    assert_eq!(lex("\u{feff}a")[0].span, Span::new(3, 4));
    assert_eq!(kinds("a\u{feff}"), [TokenKind::Identifier, TokenKind::Unknown]);
}

#[test]
fn tokens_cover_everything_except_spaces() {
    let text = "a  =\t'x' & \"é${ b }\n<<E\n ${c\n";
    let mut offset = 0;
    for token in lex(text) {
        assert_eq!(text[offset..token.span.start as usize].trim_matches([' ', '\t']), "");
        offset = token.span.end as usize;
    }
    assert_eq!(text[offset..].trim_matches([' ', '\t']), "");
}
