//! Invalid documents with the positions and messages of their errors. The reference implementation
//! rejects them too. `snapshots/` contains the full output for the most common mistakes.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::Level;
use crate::report::{Format, ReportedFile, Reporter, Style};
use crate::source::text::LineIndex;
use crate::syntax::native::Reader;
use crate::tests::helpers::snapshot::assert_snapshot;
use indoc::indoc;

/// Document and its errors as `line:column message`.
type Invalid = (&'static str, &'static [&'static str]);

const BODIES: &[Invalid] = &[
    (
        indoc! {"
            a
            {
            }
        "},
        &["2:1 `{` must be on the same line as `a`"],
    ),
    ("a: 1\nb = 2\n", &["1:2 expected `=` or `{` after `a`, found `:`"]),
    ("a == 1\n", &["1:3 expected `=` or `{` after `a`, found `==`"]),
    ("a.b = 1\n", &["1:2 expected `=` or `{` after `a`, found `.`"]),
    ("a[0] = 1\n", &["1:2 expected `=` or `{` after `a`, found `[`"]),
    ("a\n", &["1:2 expected `=` or `{` after `a`, found the end of the line"]),
    ("a b c\n", &["1:6 expected `{` to open block `a`, found the end of the line"]),
    ("a \"b\" = 1\n", &["1:7 expected `{` to open block `a`, found `=`"]),
    ("\"a\" = 1\n", &["1:1 expected an attribute or a block, found a quoted string"]),
    ("\"a\" {\n}\n", &["1:1 expected an attribute or a block, found a quoted string"]),
    ("1 = 2\n", &["1:1 expected an attribute or a block, found `1`"]),
    ("{ \"a\": 1 }\n", &["1:1 expected an attribute or a block, found `{`"]),
    ("a = 1 b = 2\n", &["1:7 expected a line break after the value of `a`, found `b`"]),
    (
        "a = 1,\nb = 2,\n",
        &[
            "1:6 expected a line break after the value of `a`, found `,`",
            "2:6 expected a line break after the value of `b`, found `,`",
        ],
    ),
    (
        "a = 1;\nb = 2;\n",
        &[
            "1:6 expected an operator or the end of the value, found `;`",
            "2:6 expected an operator or the end of the value, found `;`",
        ],
    ),
    ("a {} b {}\n", &["1:6 expected a line break after the block, found `b`"]),
    ("a {\n  b = 1\n", &["1:3 block `a` is never closed"]),
    (
        indoc! {"
            a {
              b {
                c = <<E
            x
              }
            }
        "},
        &["3:9 heredoc `E` is never closed"],
    ),
    ("a {\n  c = <<E\n", &["2:7 heredoc `E` is never closed"]),
    ("a = b =< 1\nc = b =~ \"x\"\n", &["1:7 unknown operator `=<`", "2:7 unknown operator `=~`"]),
    ("a = b = < 1\n", &["1:7 expected `==`, found `=`", "1:9 expected a value, found `<`"]),
    (
        indoc! {"
            /* x
            */ a {
              b = 1
        "},
        &["2:6 block `a` is never closed"],
    ),
    (
        indoc! {"
            a {
              b {
                c = 1
            }
        "},
        &["1:3 block `a` is never closed"],
    ),
    ("}\n", &["1:1 unexpected closing `}`"]),
    ("a = 1)\n", &["1:6 expected a line break after the value of `a`, found `)`"]),
    (
        indoc! {r#"
            a "b {
              c = 1
            }
        "#},
        &["1:3 this label is never closed"],
    ),
    ("a \"b${c}\" {\n}\n", &["1:3 a block label cannot contain a template"]),
    (
        "a { b = 1, c = 2 }\n",
        &["1:10 expected `}` after the attribute of a one-line block, found `,`"],
    ),
    ("a { b {} }\n", &["1:5 expected one attribute, `}` or a line break after `{`, found `b`"]),
    (
        "a { b = 1\n}\n",
        &["1:10 expected `}` after the attribute of a one-line block, found the end of the line"],
    ),
    ("/* x\na = 1\n", &["1:1 this comment is never closed"]),
    ("a = 1 /* x\nb =\n", &["1:7 this comment is never closed"]),
    (
        "a = b\u{a0}+ c\n",
        &["1:6 expected an operator or the end of the value, found the character U+00A0"],
    ),
];

const VALUES: &[Invalid] = &[
    ("a =\nb = 1\n", &["1:4 expected a value, found the end of the line"]),
    ("a = 1 +\nb = 2\n", &["1:8 expected a value, found the end of the line"]),
    ("a = ]\n", &["1:5 expected a value, found `]`"]),
    ("a = +1\n", &["1:5 expected a value, found `+`"]),
    ("a = .5\n", &["1:5 expected a value, found `.`"]),
    ("a = 1.2.3\n", &["1:5 invalid number `1.2.3`"]),
    ("a = 1e99999999999\n", &["1:5 the exponent of this number is out of range"]),
    ("a = 5m\n", &["1:6 expected a line break after the value of `a`, found `m`"]),
    ("a = b c\n", &["1:7 expected a line break after the value of `a`, found `c`"]),
    ("a = b = c\n", &["1:7 expected `==`, found `=`"]),
    ("a = 'x'\nb = 1\n", &["1:5 expected a value, found `'`"]),
    ("a = “x”\n", &["1:5 expected a value, found the character U+201C"]),
    ("a = ${b}\n", &["1:5 expected a value, found `$`"]),
    ("a = b & c\n", &["1:7 unknown operator `&`"]),
    ("a = b | c\n", &["1:7 unknown operator `|`"]),
    ("a = b ^ c\n", &["1:7 unknown operator `^`"]),
    ("a = x and y\n", &["1:7 unknown operator `and`"]),
    ("a = x or y\n", &["1:7 unknown operator `or`"]),
    ("a = not x\n", &["1:9 expected a line break after the value of `a`, found `x`"]),
    ("a = if x then y\n", &["1:8 expected a line break after the value of `a`, found `x`"]),
    ("a = b === c\n", &["1:9 expected a value, found `=`"]),
    (
        "a = x ? 1\nb = 2\n",
        &["1:10 expected `:` in the conditional expression, found the end of the line"],
    ),
    ("a = x ?: y\n", &["1:8 expected a value, found `:`"]),
    ("a = ns::f\n", &["1:10 expected `(` after the name of a function, found the end of the line"]),
    ("a = ns::(1)\n", &["1:9 expected a name after `::`, found `(`"]),
    ("a = b.\n", &["1:7 expected a name after `.`, found the end of the line"]),
    ("a = b.[0]\n", &["1:7 expected a name after `.`, found `[`"]),
    ("a = b.\"c\"\n", &["1:7 expected a name after `.`, found a quoted string"]),
    ("a = b.0.1\n", &["1:7 invalid index `.0.1`"]),
    ("a = x.*.y.*.z\n", &["1:11 `.*` cannot follow another `.*`"]),
];

const BRACKETS: &[Invalid] = &[
    ("a = [1 2]\nb = 2\n", &["1:8 expected `,` before the next item, found `2`"]),
    ("a = f(1 2)\n", &["1:9 expected `,` before the next item, found `2`"]),
    ("a = {b = 1 c = 2}\n", &["1:12 expected `,` before the next item, found `c`"]),
    ("a = {b 1}\n", &["1:8 expected `=` or `:` after the key, found `1`"]),
    ("a = {b}\n", &["1:7 expected `=` or `:` after the key, found `}`"]),
    ("a = {b => 1}\n", &["1:8 expected `=` or `:` after the key, found `=>`"]),
    (
        indoc! {"
            a = {
              b = 1,,
            }
        "},
        &["2:9 expected a value, found `,`"],
    ),
    ("a = [,]\n", &["1:6 expected a value, found `,`"]),
    ("a = f(,)\n", &["1:7 expected a value, found `,`"]),
    ("a = [1,,2]\n", &["1:8 expected a value, found `,`"]),
    ("a = (1, 2)\n", &["1:7 expected `)`, found `,`"]),
    ("a = f(x... , y)\n", &["1:12 expected `)`, found `,`"]),
    ("a = x[1:2]\n", &["1:8 expected `]`, found `:`"]),
    ("a = [1, 2)\n", &["1:10 expected `]`, found `)`"]),
    ("a = (1]\n", &["1:7 expected `)`, found `]`"]),
    ("a = f(1}\n", &["1:8 expected `)`, found `}`"]),
    (
        indoc! {"
            a = [1,
            2
            b = 3
        "},
        &["1:5 `[` is never closed"],
    ),
    (
        indoc! {"
            a = [1,
            2,
            b = 3
        "},
        &["1:5 `[` is never closed"],
    ),
    (
        indoc! {"
            a {
              b = [1, 2
              c = 3
            }
            d = 1
        "},
        &["2:7 `[` is never closed"],
    ),
    (
        indoc! {"
            a = f(1
            b {
              c = 1
            }
        "},
        &["1:6 `(` is never closed"],
    ),
    ("a = (1\nb = 2\n", &["1:5 `(` is never closed"]),
    ("a = b[0\nc = 1\n", &["1:6 `[` is never closed"]),
    ("a = ((((1)))\n", &["1:5 `(` is never closed"]),
    (
        indoc! {"
            a = [
              b = 1,
            ]
        "},
        &["2:5 expected `==`, found `=`"],
    ),
    ("a = [for x y : z]\n", &["1:12 expected `in` before the collection, found `y`"]),
    ("a = [for x in y z]\n", &["1:17 expected `:` after the collection, found `z`"]),
    ("a = [for]\n", &["1:9 expected a name for the element, found `]`"]),
    ("a = {for: 1}\n", &["1:9 expected a name for the element, found `:`"]),
    ("a = {for k, v in m : k = v}\n", &["1:24 expected `=>` between key and value, found `=`"]),
    (
        "a = [for k, v in m : k => v]\n",
        &["1:24 `=>` is not allowed in a `for` expression in `[…]`"],
    ),
    ("a = [x and y]\n", &["1:8 unknown operator `and`"]),
];

const TEMPLATES: &[Invalid] = &[
    ("a = \"x\nb = 1\n", &["1:5 this string is never closed"]),
    (
        indoc! {r#"
            a = "x
            y"
            b = 1
        "#},
        &["1:7 a quoted string cannot contain a line break"],
    ),
    ("a = \"x\ry\"\n", &["1:7 a quoted string cannot contain a carriage return"]),
    ("a = \"b\"c\"\n", &["1:8 expected a line break after the value of `a`, found `c`"]),
    ("a = \"\\q\"\n", &["1:6 invalid escape sequence `\\q`"]),
    (
        indoc! {r#"
            a = "x\
            y"
            b = 1
        "#},
        &["1:7 invalid escape sequence `\\`", "1:8 a quoted string cannot contain a line break"],
    ),
    ("a = \"\\u12\"\n", &["1:6 invalid escape sequence `\\u12`"]),
    ("a = \"\\U00110000\"\n", &["1:6 invalid escape sequence `\\U00110000`"]),
    ("a = \"\\${x}\"\n", &["1:6 invalid escape sequence `\\$`"]),
    ("a = \"${b\"\nc = 1\n", &["1:9 expected `}` after the expression, found a quoted string"]),
    ("a = \"${}\"\n", &["1:8 expected a value, found `}`"]),
    ("a = \"x${y + }z\"\n", &["1:13 expected a value, found `}`"]),
    ("a = \"${x y}\"\n", &["1:10 expected `}` after the expression, found `y`"]),
    ("a = \"%{ if x }y\"\nc = 1\n", &["1:6 template directive `if` is never closed"]),
    ("a = \"%{ for x in y }z\"\n", &["1:6 template directive `for` is never closed"]),
    ("a = \"%{ x }\"\n", &["1:9 expected `if`, `else`, `endif`, `for` or `endfor`, found `x`"]),
    ("a = \"%{ else }\"\n", &["1:9 unexpected `else`"]),
    (
        "a = \"%{ if x }%{ endfor }\"\n",
        &["1:6 template directive `if` is never closed", "1:18 unexpected `endfor`"],
    ),
    ("a = \"%{ for x in y }%{ endif }%{ endfor }\"\n", &["1:24 unexpected `endif`"]),
    ("a = \"%{ if x }%{ else }%{ else }%{ endif }\"\n", &["1:27 unexpected `else`"]),
    ("a = \"%{ if x }%{ endif x }\"\n", &["1:24 expected `}` after `endif`, found `x`"]),
    (
        indoc! {"
            a = <<EOT
            x
            b = 1
        "},
        &["1:5 heredoc `EOT` is never closed"],
    ),
    (
        indoc! {"
            a = <<EOT
            x
            EOT"},
        &["1:5 missing line break after the closing `EOT` of this heredoc"],
    ),
    (
        indoc! {r#"
            a = <<"EOT"
            x = 'y'
            EOT
            b = 1
        "#},
        &["1:5 invalid heredoc marker"],
    ),
    (
        indoc! {"
            a = << EOT
            x
            EOT
        "},
        &["1:5 invalid heredoc marker"],
    ),
    (
        indoc! {"
            a = <<EOT
            %{ if x }
            EOT
        "},
        &["2:1 template directive `if` is never closed"],
    ),
    (
        indoc! {"
            a = <<-EOT
              x ${ y
              EOT
            b = 1
        "},
        &["3:3 expected `}` after the expression, found `EOT`"],
    ),
    ("a = <<EOT\nx\ry\nEOT\n", &["2:2 unexpected carriage return"]),
];

/// Returns the errors of `text` in the same form as in the tables.
fn errors(text: &str) -> Vec<String> {
    let lines = LineIndex::new(text);
    let shown = |diagnostic: Diagnostic| {
        let place = lines.position(diagnostic.span.start);
        format!("{}:{} {}", place.line, place.column, diagnostic.message)
    };
    Reader::default().read(text).into_iter().map(shown).collect()
}

fn assert_invalid(documents: &[Invalid]) {
    for (text, expected) in documents {
        assert_eq!(errors(text), *expected, "{text}");
        for diagnostic in Reader::default().read(text) {
            assert_eq!(diagnostic.code, Some("HCL_PARSE"), "{text}");
        }
    }
}

#[test]
fn invalid_bodies() {
    assert_invalid(BODIES);
}

#[test]
fn invalid_values() {
    assert_invalid(VALUES);
}

#[test]
fn invalid_brackets() {
    assert_invalid(BRACKETS);
}

#[test]
fn invalid_templates() {
    assert_invalid(TEMPLATES);
}

#[test]
fn all_errors_of_a_document_are_reported() {
    let text = indoc! {r#"
        a = 'x'
        b {
          c = [1 2]
          d = "\q"
        }
        e = f(1,)
        f: 1
        g = )
    "#};
    let places: Vec<_> =
        errors(text).iter().map(|e| e.split(' ').next().unwrap().to_owned()).collect();
    assert_eq!(places, ["1:5", "3:10", "4:8", "7:2", "8:5"]);
}

/// Compares `text` and its diagnostics with `snapshots/mistake_NAME.snap`.
fn show(name: &str, text: &str) {
    let diagnostics = Reader::default().read(text);
    let diagnostics = diagnostics.into_iter().map(|diagnostic| (Level::Deny, diagnostic)).collect();
    let mut reporter = Reporter::new(Format::Text, Style::default());
    let shown = reporter.file(&ReportedFile::new("service.hcl", text, diagnostics));
    assert_snapshot(&format!("mistake_{name}"), &shown);
}

#[test]
fn string_mistakes_have_a_help() {
    show(
        "quote",
        indoc! {r#"
            service "web" {
              host = "web.example.com
              port = 80
            }
        "#},
    );
    show("single_quotes", "host = 'web.example.com'\n");
    show("escape", "path = \"C:\\Program Files\\web\"\n");
    show(
        "line_break",
        indoc! {r#"
            motd = "Welcome
            to the service"
        "#},
    );
    show(
        "label",
        indoc! {r#"
            service "web {
              port = 80
            }
        "#},
    );
}

#[test]
fn template_mistakes_have_a_help() {
    show(
        "heredoc",
        indoc! {"
            motd = <<-EOT
              Welcome
              EOT.
            port = 80
        "},
    );
    show(
        "heredoc_marker",
        indoc! {"
            motd = <<'EOT'
            Welcome, it's me
            EOT
            port = 80
        "},
    );
    show(
        "sequence",
        indoc! {r#"
            url = "https://${host/index"
            port = 80
        "#},
    );
    show("directive", "motd = \"%{ if morning }Good morning\"\n");
}

#[test]
fn bracket_mistakes_have_a_help() {
    show(
        "brace",
        indoc! {r#"
            service "web" {
              port = 80

            service "db" {
              port = 5432
            }
        "#},
    );
    show(
        "bracket",
        indoc! {r#"
            ports = [
              80,
              443,

            host = "web"
            limits {
              rate = 5
            }
        "#},
    );
    show(
        "comma",
        indoc! {"
            ports = [
              80,
              443
              8080,
            ]
        "},
    );
    show(
        "next_line",
        indoc! {r#"
            service "web"
            {
              port = 80
            }
        "#},
    );
}

#[test]
fn operator_mistakes_have_a_help() {
    show(
        "colon",
        indoc! {r#"
            service "web" {
              port: 80
            }
        "#},
    );
    show("single_equal", "secure = port = 443 ? true : false\n");
    show("ampersand", "secure = tls & port == 443\n");
    show("word", "secure = tls and not old\n");
    show(
        "comment",
        indoc! {r#"
            port = 80
            /* the rest is off
            host = "web"
        "#},
    );
}
