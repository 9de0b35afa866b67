use super::*;

/// Knows the types of `var.bool`, `var.list`, and `var.map`, and of strings.
struct Examples;

impl RepairContext for Examples {
    fn kind_of(&self, code: &str) -> ValueKind {
        match code {
            "var.bool" => ValueKind::Bool,
            "var.list" => ValueKind::Sequence,
            "var.map" => ValueKind::Other,
            _ if code.starts_with('"') => ValueKind::Other,
            _ => ValueKind::Unknown,
        }
    }

    fn has_functions(&self) -> bool {
        true
    }

    fn required_arguments(&self, function: &str) -> usize {
        if function == "join" { 2 } else { 0 }
    }
}

fn repaired(text: &str) -> Option<String> {
    Some(SyntaxRepair::of(text, Vocabulary::Full, &Examples)?.text)
}

#[test]
fn each_example_in_the_table_is_repaired() {
    let mut is_line = false;
    let mut unrepaired = Vec::new();
    for line in include_str!("../slips/slips.txt").lines() {
        if let Some(place) = line.strip_prefix("== ") {
            is_line = place.starts_with("line") || place.starts_with("top level");
        }
        let Some((_, example)) =
            line.strip_prefix("  fixes").and_then(|mark| mark.split_once(": "))
        else {
            continue;
        };

        let text = format!("{}{example}\n", if is_line { "" } else { "a = " }).replace('⏎', "\n");
        let has_repair = |vocabulary| SyntaxRepair::of(&text, vocabulary, &Examples).is_some();
        if !has_repair(Vocabulary::Full) && !has_repair(Vocabulary::Rootform) {
            unrepaired.push(text);
        }
    }
    assert_eq!(unrepaired, [""; 0]);
}

#[test]
fn slips_with_one_reading_are_repaired() {
    for (broken, expected) in [
        ("a = b.c and b.d or not b.e", "a = b.c && b.d || !b.e"),
        ("a = b.c == 'x' and b.d is not null;", "a = b.c == \"x\" && b.d != null"),
        ("a = b.c = 1 ? 2 : 3", "a = b.c == 1 ? 2 : 3"),
        ("a = <<EOT\n${var.b === 1}\nEOT\n", "a = <<EOT\n${var.b == 1}\nEOT\n"),
        ("a = [\n  -1,\n  [2],\n  3\n  4\n]", "a = [\n  -1,\n  [2],\n  3,\n  4\n]"),
        ("a = `Hello, ${var.b}`", "a = \"Hello, ${var.b}\""),
        ("a = b.c and !b.d or !b.e", "a = b.c && !b.d || !b.e"),
        ("a = b.c =< 1", "a = b.c <= 1"),
        ("a = ['#fff', 'https://b'] # c", "a = [\"#fff\", \"https://b\"] # c"),
        ("a = [\n  1 # one\n  2\n]", "a = [\n  1, # one\n  2\n]"),
        ("a = [\"b\" \"c\"]", "a = [\"b\", \"c\"]"),
        ("a = join(\"-\" var.list)", "a = join(\"-\", var.list)"),
        ("a = {\n  for k in var.list :\n  k = 1\n}", "a = {\n  for k in var.list :\n  k => 1\n}"),
        ("a = { b => 1 }", "a = { b = 1 }"),
        ("a \"b\"\r\n{\r\n  c = 1; d = 2,\r\n}", "a \"b\" {\r\n  c = 1\r\n  d = 2\r\n}"),
        ("a =\u{a0}1", "a = 1"),
        ("\u{feff}a = 'b'", "\u{feff}a = \"b\""),
    ] {
        assert_eq!(repaired(broken).as_deref(), Some(expected), "{broken}");
    }
}

#[test]
fn slips_with_a_rival_are_left_alone() {
    for broken in [
        "a = not b.c > 1",
        "a = b.c and not b.d == 1",
        "a = 2 ** 3 ** 2",
        "a = ${b.c + 1} * 2",
        "a = ${var.b}-1",
        "a = b.c + b.d | upper",
        "a = var.map or var.bool",
        "a = b.c != \"x\" or \"y\"",
        "a = [k for k in var.map]",
        "a = [k for k in b.unknown]",
        "a = [k for k, v in var.list]",
        "a = [f(k # why\n) for k in var.list]",
        "a = f\"${b}\"",
        "a = 'C:\\temp'",
        "a = ['b' 'c']",
        "a = \"\\d\\e\"",
        "a = b.c ?? 1",
        "a = max(1 2)",
        "a = [\n  10\n  20\n  -30\n]",
        "a = [\n  b.c\n  [0]\n  b.d\n]",
        "a = !var.bool is null",
        "a = b.c.replace(\"/api/\", \"/v2/\")",
        "a = \"abc\".index(\"b\")",
        "a = `git rev-parse HEAD`",
        "a = `$HOME/bin`",
        "a = <<EOT\nlog(`${b === c}`)\nEOT",
        "a = <<EOT\n${process.env.NAME.upper()}\nEOT",
        "a = f(b\nc)",
        "a = f(b = 1)",
        "a = b = 1",
        "a = 2var.b",
        "a: [b, c]",
        "; a = 1",
        "a = 'b'\nc = [1",
    ] {
        assert_eq!(repaired(broken), None, "{broken}");
    }
}

#[test]
fn hundreds_of_slips_are_repaired_up_to_the_limit_for_errors() {
    let lines = |value: &str, count| -> String {
        (0..count).map(|index| format!("a{index} = {value}\n")).collect::<Vec<_>>().concat()
    };
    assert_eq!(repaired(&lines("'b'", 200)), Some(lines("\"b\"", 200)));
    assert_eq!(repaired(&lines("'b'", 2000)), None);
}

#[test]
fn spans_follow_their_code() {
    let broken = "a = not b.c and b.d == 'pin'\ne: \"key\"\n";
    let repair = SyntaxRepair::of(broken, Vocabulary::Full, &Examples).unwrap();
    let span_in =
        |text: &str, code: &str| Span::new(0, code.len()).shifted(text.find(code).unwrap() as u32);

    for code in ["b.d", "pin", "\"key\""] {
        assert_eq!(repair.after(span_in(broken, code)), span_in(&repair.text, code));
        assert_eq!(repair.before(span_in(&repair.text, code)), span_in(broken, code));
    }
}
