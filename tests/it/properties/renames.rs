//! A safe rename adds no error, leaves no reference behind, and keeps a baseline passing.
//!
//! The generated files mark each name that may change with the item that it means, as in `«0.api|backend»`. All names with
//! one mark are equal before the fix, and still have to be afterwards.

use crate::helpers::program::TestDir;
use crate::helpers::properties::config;
use indoc::formatdoc;
use proptest::prelude::*;
use proptest::sample::select;
use regex::Regex;
use serde_json::Value;
use std::collections::{BTreeMap, HashMap};
use std::iter::zip;
use std::sync::LazyLock;

/// The old and the current name of each renamed item.
const BACKEND: [&str; 2] = ["backend", "upstream"];
const SERVERS: [&str; 2] = ["servers", "hosts"];
const SSL: [&str; 2] = ["ssl", "tls"];
const KEY_FILE: [&str; 2] = ["key_file", "key"];

const PATHS: [&str; 3] = ["conf/a", "conf/b", "conf/other/c"];
const CONFIG: &str = "[[schema]]\nfiles = [\"conf/**\"]\npath = \"app.schema.hcl\"\n";

/// The mark of the words that aren't addresses.
const PROSE: &str = "prose";

static MARKED_NAME: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"«(.+?)\|(\w+)»").unwrap());
static NAME: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(&format!(r"\b(?:{})\b", [BACKEND, SERVERS, SSL, KEY_FILE].concat().join("|")))
        .unwrap()
});

/// Generates a schema in which each old name is bare, shares the rules of its replacement, or has its own.
fn schema() -> impl Strategy<Value = String> {
    let limits = select(&["", "min_items = 1", "max_items = 1", "unique_labels = true"]);
    let rules = select(&["", "required = true", "at_least_one_of = [\"port\"]", "max = 1"]);
    let old_type = select(&["", "type = list(string)", "type = any"]);
    let old_backend = select(&["", "ref = block_header.pool", "open = true", "max_items = 5"]);
    let old_ssl = select(&["", "ref = block_header.keys", "open = true"]);

    (limits, rules, old_type, old_backend, old_ssl, select(&["key", "private_file"])).prop_map(
        |(limits, rules, old_type, old_backend, old_ssl, next_key)| {
            let old = |kind: &str, [old, new]: [&str; 2], settings: &str| {
                format!("{kind} \"{old}\" {{\ndeprecated = true\nreplaced_by = \"{new}\"\n{settings}\n}}")
            };
            let backend = old("block_header", BACKEND, &format!("label_names = [\"name\"]\n{old_backend}"));
            let (servers, ssl) = (old("attribute", SERVERS, old_type), old("block_header", SSL, old_ssl));
            let key_file = old("attribute", ["key_file", next_key], "");
            let private_file = old("attribute", ["private_file", "key"], "");

            formatdoc! {r#"
                body {{
                  attribute "note" {{}}
                  attribute "uses" {{}}
                  {backend}

                  block_header "upstream" {{
                    id          = "pool"
                    label_names = ["name"]
                    {limits}

                    body {{
                      attribute "port" {{ required = true }}
                      attribute "hosts" {{
                        type = list(string)
                        {rules}
                      }}
                      {servers}
                      {ssl}

                      block_header "tls" {{
                        id = "keys"

                        body {{
                          attribute "key" {{ required = true }}
                          attribute "days" {{ max = 90 }}
                          {key_file}
                          {private_file}
                        }}
                      }}
                    }}
                  }}
                }}
            "#}
        },
    )
}

/// A `backend` block.
#[derive(Clone, Debug)]
struct Backend {
    /// Whether its type, `servers`, `ssl`, and `key_file` have their current names.
    is_current: [bool; 4],
    /// It's an error on the header if not.
    has_port: bool,
    days: u32,
}

/// A mention of a block, or of an item in it.
#[derive(Clone, Debug)]
struct Use {
    file: usize,
    block: usize,
    depth: usize,
    /// The code around the address, which is at `@`.
    form: &'static str,
}

#[derive(Clone, Debug)]
struct File {
    is_json: bool,
    blocks: [Backend; 2],
    uses: Vec<Use>,
}

fn file() -> impl Strategy<Value = File> {
    let is_current = proptest::array::uniform4(prop::bool::weighted(0.25));
    let block = (is_current, prop::bool::weighted(0.8), select(&[30, 30, 30, 365]))
        .prop_map(|(is_current, has_port, days)| Backend { is_current, has_port, days });

    let forms = select(&["@", "\"at ${@}\"", "\"@\"", "[for x in @ : x]", "@ + \"x\""]);
    let mention = (0..PATHS.len(), 0..2_usize, 0..4_usize, forms)
        .prop_map(|(file, block, depth, form)| Use { file, block, depth, form });

    (
        prop::bool::weighted(0.3),
        proptest::array::uniform2(block),
        prop::collection::vec(mention, 0..3),
    )
        .prop_map(|(is_json, blocks, uses)| File { is_json, blocks, uses })
}

/// Returns the label of a block and its four marked names. The first block of every file has the same label.
fn names(files: &[File], file: usize, block: usize) -> (String, [String; 4]) {
    let label = if block == 0 { "api".to_owned() } else { format!("own{file}") };
    let is_current = files[file].blocks[block].is_current;
    let names = std::array::from_fn(|index| {
        let name = [BACKEND, SERVERS, SSL, KEY_FILE][index][usize::from(is_current[index])];
        format!("«{file}.{label}.{index}|{name}»")
    });
    (label, names)
}

/// Returns the values of `uses` in the file with this `index`, in native syntax.
fn expressions(files: &[File], index: usize) -> Vec<String> {
    let expression = |&Use { file, block, depth, form }: &Use| {
        // `api` always means the block in the same file.
        let (label, [backend, servers, ssl, key]) =
            names(files, if block == 0 { index } else { file }, block);
        let rest =
            [String::new(), format!(".{servers}"), format!(".{ssl}"), format!(".{ssl}.{key}")];
        form.replace('@', &format!("{backend}.{label}{}", rest[depth]))
    };
    files[index].uses.iter().map(expression).collect()
}

/// Returns the path and the marked text of the file with this `index`.
fn render(files: &[File], index: usize) -> (String, String) {
    let File { is_json, blocks, .. } = &files[index];
    let note = format!("\"Ask the «{PROSE}|backend» team about /etc/«{PROSE}|ssl».\"");
    let hosts = format!("[\"«{PROSE}|backend».internal\", \"«{PROSE}|servers».txt\"]");

    let blocks = blocks.iter().enumerate().map(|(position, Backend { has_port, days, .. })| {
        let (label, [backend, servers, ssl, key]) = names(files, index, position);
        if *is_json {
            let port = if *has_port { "\"port\": 80, " } else { "" };
            let ssl = format!(r#""{ssl}": {{"{key}": "a.pem", "days": {days}}}"#);
            format!(r#""{backend}": {{"{label}": {{{port}"{servers}": {hosts}, {ssl}}}}}"#)
        } else {
            let port = if *has_port { "port = 80\n" } else { "" };
            let ssl = format!("{ssl} {{\n{key} = \"a.pem\"\ndays = {days}\n}}");
            format!("{backend} \"{label}\" {{\n{port}{servers} = {hosts}\n{ssl}\n}}\n")
        }
    });
    let blocks: Vec<String> = blocks.collect();

    let mut uses = expressions(files, index);
    if !is_json {
        let text = format!("{}note = {note}\nuses = [{}]\n", blocks.concat(), uses.join(", "));
        return (format!("{}.hcl", PATHS[index]), text);
    }

    for expression in uses.iter_mut().filter(|expression| !expression.starts_with('"')) {
        *expression = Value::from(format!("${{{expression}}}")).to_string();
    }
    let (blocks, uses) = (blocks.join(",\n"), uses.join(", "));
    let text = format!("{{{blocks},\n\"note\": {note},\n\"uses\": [{uses}]}}\n");
    (format!("{}.hcl.json", PATHS[index]), text)
}

/// Counts the errors of each file and lint.
fn count_errors(dir: &TestDir) -> BTreeMap<String, usize> {
    let output = dir.rf(&["lint", "--no-baseline", "--format", "json"]).out;
    let report: Value = serde_json::from_str(&output).unwrap();

    let mut counts = BTreeMap::new();
    for found in
        report["diagnostics"].as_array().unwrap().iter().filter(|it| it["level"] == "error")
    {
        assert!(
            !["invalid-schema", "syntax-error"].iter().any(|lint| found["lint"] == *lint),
            "{found}"
        );
        *counts.entry(format!("{} {}", found["path"], found["lint"])).or_default() += 1;
    }
    counts
}

proptest! {
    // Each case runs `rf` five times.
    #![proptest_config(ProptestConfig { cases: config().cases.div_ceil(3), ..config() })]

    #[test]
    fn safe_rename_breaks_nothing(schema in schema(), files in proptest::array::uniform3(file())) {
        let dir = TestDir::new(&[("rf-lint.toml", CONFIG), ("app.schema.hcl", &schema)]);
        let texts: Vec<_> = (0..files.len()).map(|index| render(&files, index)).collect();
        for (path, text) in &texts {
            dir.write(path, &*MARKED_NAME.replace_all(text, "$2"));
        }

        let errors_before = count_errors(&dir);
        dir.rf(&["lint", "--write-baseline"]).status(0);
        let fix = dir.rf(&["lint", "--fix", "--no-baseline", "--select", "deprecated"]).out;

        // Whatever stays has a reason, and that isn't the guard against new errors, which editors don't have.
        let reasons = fix.matches("no automatic fix:").count() + fix.matches("unsafe because").count();
        prop_assert_eq!(fix.matches("is deprecated").count(), reasons, "{}", fix);
        prop_assert!(!fix.contains("would cause an error"), "{}", fix);

        for (place, count) in count_errors(&dir) {
            prop_assert!(errors_before.get(&place).is_some_and(|before| count <= *before), "{}", place);
        }
        dir.rf(&["lint"]).status(0);

        let mut names_by_mark = HashMap::new();
        for (path, marked) in &texts {
            let fixed = dir.read(path);
            prop_assert_eq!(NAME.find_iter(&fixed).count(), MARKED_NAME.find_iter(marked).count());

            for (before, after) in zip(MARKED_NAME.captures_iter(marked), NAME.find_iter(&fixed)) {
                let (_, [mark, old_name]) = before.extract();
                let expected = match mark {
                    PROSE => old_name,
                    _ => &*names_by_mark.entry(mark).or_insert_with(|| after.as_str().to_owned()),
                };
                prop_assert_eq!(after.as_str(), expected, "{} in {}:\n{}", mark, path, fixed);
            }
        }
    }
}
