//! Valid documents for each construct of the native syntax, in all positions where it is allowed.
//! The reference implementation accepts them too.

use crate::syntax::native::Reader;
use indoc::{formatdoc, indoc};

/// Returns the errors of `text`, which should be empty.
fn errors(text: &str) -> Vec<String> {
    Reader::default().read(text).into_iter().map(|diagnostic| diagnostic.message).collect()
}

const VALID_BODIES: &[&str] = &[
    "",
    "\n\n",
    "# comment",
    "// comment\n",
    "/* comment */",
    "a = 1",
    "a = 1\n",
    "\u{feff}a = 1\n",
    "a\t=\t1\n",
    "a {}\n",
    "a {\n}\n",
    "a { b = 1 }\n",
    "a { b = {\n} }\n",
    "a b \"c\" {\n}\n",
    "a \"\" {}\n",
    "a \"\\n\\u00e9$${x}\" {}\n",
    indoc! {"
        a {
          b {
            c {}
          }
          d = 1
        }"},
    "a { # comment\n}\n",
    "a /* x */ \"b\" /* y */ { /* z */ } // w\n",
    "a = 1 # comment\n",
    "a = 1 /* comment */\n",
    indoc! {"
        for if in {
          true = null
        }
    "},
    "a-b_c1 = 1\n",
    "é = 1\n名前 \"x\" {}\n",
    "a = 1\r\nb {\r\n}\r\n",
];

const VALID_LITERALS: &[&str] = &[
    "0",
    "12",
    "1.5",
    "1e5",
    "1.5E-3",
    "0.0e99999999999",
    "true",
    "null",
    "\"\"",
    "-1",
    "- 1",
    "!true",
    "!-x",
];

const VALID_OPERATORS: &[&str] = &[
    "1 + 2 - 3 * 4 / 5 % 6",
    "a == b",
    "a != b",
    "a < b",
    "a > b",
    "a <= b",
    "a >= b",
    "a && b || !c",
    "a ? b : c",
    "a ? b ? c : d : e ? f : g",
    "(1 +\n 2)",
    indoc! {"
        (
        a
        ? b
        : c
        )"},
    "a-b",
    "a - -b",
];

const VALID_ACCESS: &[&str] = &[
    "a.b.c",
    "a.b-c",
    "a[0]",
    "a[\"b\"]",
    "a[b].c",
    indoc! {"
        a[
        0
        ]"},
    "a.0",
    "a.0.b",
    "a.*",
    "a.*.b.c",
    "a.*.b[0]",
    "a[*]",
    "a[*].b[0][*]",
    "f(x).y",
    "f(x)[0].y",
    "\"x\".y",
    "[1][0]",
    "{ a = 1 }.a",
    "(a).b",
    "a . b",
];

const VALID_CALLS: &[&str] = &[
    "f()",
    "f(1)",
    "f(1, 2)",
    "f(1, 2,)",
    "f(a...)",
    "f(1, a...)",
    indoc! {"
        f(
        1,
        2
        )"},
    "ns::f()",
    "a::b::c(1)",
    "f (1)",
    "f(g(h()))",
    "f([1], {a = 1})",
];

const VALID_TUPLES: &[&str] = &[
    "[]",
    "[1]",
    "[1,]",
    "[1, 2]",
    "[\n]",
    indoc! {"
        [
        1
        ,
        2
        ,
        ]"},
    "[[1], [2, [3]]]",
    "[1, # comment\n2]",
    "[/* a */ 1 /* b */]",
    "[(for)]",
];

const VALID_OBJECTS: &[&str] = &[
    "{}",
    "{\n}",
    "{ a = 1 }",
    "{ a : 1 }",
    "{ a = 1, b = 2 }",
    "{ a = 1, }",
    indoc! {"
        {
        a = 1
        b : 2,

        c = 3
        }"},
    "{ \"a\" = 1 }",
    "{ \"a${b}\" = 1 }",
    "{ (a) = 1 }",
    "{ 1 = 2 }",
    "{ a.b = 1 }",
    "{ f(x) = 1 }",
    indoc! {"
        { # comment
        a = 1 # comment
        }"},
    "{ a = { b = [{ c = 1 }] } }",
    "{ a = 1, for = 2 }",
    "{ true = 1, null = 2 }",
];

const VALID_FORS: &[&str] = &[
    "[for x in y : x]",
    "[for i, x in y : x]",
    "[for x in y : x if x > 0]",
    "{ for x in y : x => x }",
    "{ for k, v in m : k => v... }",
    "{ for k, v in m : k => v if v }",
    "{ for k, v in m : k => v... if v }",
    indoc! {"
        [
        for x
        in y
        :
        x
        if x
        ]"},
    "[for x in [for y in z : y] : x]",
    indoc! {"
        {
        for k, v in m :
        k => {
        a = v
        }
        }"},
    "[for for in in : for]",
    "[for x in y ? z : w : x]",
];

const VALID_TEMPLATES: &[&str] = &[
    "\"a\"",
    "\"$ % { } $a %b $$ %%\"",
    "\"$${a} %%{b}\"",
    "\"\\n\\r\\t\\\"\\\\\\u00e9\\U0001F600\"",
    "\"${a}\"",
    "\"${ a }${b}c\"",
    "\"a ${ \"b ${ \"c\" }\" }\"",
    "\"${~ a ~}\"",
    indoc! {r#"
        "${
        a
        }""#},
    "\"${ {a = 1}.a }\"",
    "\"%{ if a }b%{ endif }\"",
    "\"%{ if a }b%{ else }c%{ endif }\"",
    "\"%{~ if a ~}b%{~ else ~}c%{~ endif ~}\"",
    "\"%{ for a in b }${a}%{ endfor }\"",
    "\"%{ for a, b in c }%{ if a }${b}%{ endif }%{ endfor }\"",
    "\"# // /* no comments */\"",
    "\"${a /* comment */}\"",
];

const VALID_HEREDOCS: &[&str] = &[
    "<<EOT\nEOT\n",
    indoc! {"
        <<EOT
        text
        EOT
    "},
    indoc! {"
        <<-EOT
          text
          EOT
    "},
    indoc! {r#"
        <<EOT
        text "quotes" \ no escapes
          EOT x
        EOT
    "#},
    indoc! {"
        <<EOT
        ${a} $${b} %{ if c }d%{ endif }
        EOT
    "},
    indoc! {"
        <<EOT
        %{ for a in b ~}
        ${a}
        %{ endfor ~}
        EOT
    "},
    indoc! {"
        <<A
        ${<<B
        b
        B
        }
        A
    "},
    indoc! {"
        f(<<EOT
        text
        EOT
        )"},
    indoc! {"
        [<<A
        a
        A
        , <<B
        b
        B
        ]"},
    "<<EOT\r\ntext\r\nEOT\r\n",
    "<<名\ntext\n名\n",
];

fn assert_valid(values: &[&str]) {
    for value in values {
        // Positions with and without significant line breaks.
        let line = value.trim_end_matches(['\r', '\n']);
        for text in [
            format!("a = {line}\n"),
            formatdoc! {"
                a {{
                  b = {line}
                }}
            "},
            formatdoc! {"
                a = (
                {line}
                )
            "},
            formatdoc! {"
                a = [
                {line}
                ,
                {line}
                ]
            "},
            formatdoc! {"
                a = {{
                  b = {line}
                  c : {line}
                }}
            "},
            format!("a = f({line}\n)[0] + 1\n"),
            format!("a = \"x${{{line}\n}}y\"\n"),
        ] {
            assert_eq!(errors(&text), [""; 0], "{text}");
        }
    }
}

#[test]
fn valid_bodies() {
    for text in VALID_BODIES {
        assert_eq!(errors(text), [""; 0], "{text}");
    }
}

#[test]
fn valid_values() {
    for values in [
        VALID_LITERALS,
        VALID_OPERATORS,
        VALID_ACCESS,
        VALID_CALLS,
        VALID_TUPLES,
        VALID_OBJECTS,
        VALID_FORS,
        VALID_TEMPLATES,
        VALID_HEREDOCS,
    ] {
        assert_valid(values);
    }
}

#[test]
fn excessive_nesting_is_reported_once() {
    for open in ["(", "[", "f(", "{a=", "-[", "\"${", "x ? ", "[for x in "] {
        let text = format!("a = {}", open.repeat(100_000));
        let diagnostics = Reader::default().read(&text);
        assert_eq!(diagnostics.len(), 1, "{open}");
        assert_eq!(diagnostics[0].lint, "nesting-too-deep", "{open}");
    }
    let text = "a {\n".repeat(100_000);
    assert_eq!(Reader::default().read(&text)[0].lint, "nesting-too-deep");
    for (open, close) in [("b {\n", "}\n"), ("a = [", "]\n")] {
        let nested = |levels: usize| match open {
            "a = [" => format!("a = {}{}\n", "[".repeat(levels), "]".repeat(levels)),
            _ => open.repeat(levels) + &close.repeat(levels),
        };
        assert_eq!(Reader::default().read(&nested(256)), []);
        let over = Reader::default().read(&nested(257));
        assert_eq!((over.len(), over[0].lint), (1, "nesting-too-deep"), "{open}");
    }
}
