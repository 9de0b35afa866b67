//! Lists the names that the program has today.

use crate::helpers::program::TestDir;
use regex::Regex;
use serde_json::Value;
use std::collections::BTreeSet;

/// Returns names like `rf lint`, `rf lint --format`, and `rf lint --format=json`.
pub(super) fn commands_and_flags() -> BTreeSet<String> {
    let dir = TestDir::new(&[]);
    let subcommand = Regex::new(r"(?m)^  ([a-z]+)  ").unwrap();

    let mut names = BTreeSet::new();
    let mut pending = vec!["rf".to_owned()];
    while let Some(command) = pending.pop() {
        let args: Vec<&str> = command.split(' ').skip(1).chain(["-h"]).collect();
        let help = dir.rf(&args).status(0).out;
        names.extend(flags_in(&help).iter().map(|flag| format!("{command} {flag}")));

        if let Some(section) = help.split("\n\n").find(|text| text.starts_with("Commands:")) {
            let found = subcommand.captures_iter(section).filter(|found| &found[1] != "help");
            pending.extend(found.map(|found| format!("{command} {}", &found[1])));
        }
        names.insert(command);
    }
    names
}

/// Returns the flags in a short `help`, and the possible values of its flags and arguments.
fn flags_in(help: &str) -> Vec<String> {
    let entry = Regex::new(r"(?m)^ {2,6}(?:(?:(-\w), )?(--[-\w]+)|[<\[])").unwrap();
    let values = Regex::new(r"\[possible\s+values:([^\]]*)\]").unwrap();

    let mut flags = Vec::new();
    for (names, description) in entry.captures_iter(help).zip(entry.split(help).skip(1)) {
        flags.extend(names.iter().skip(1).flatten().map(|name| name.as_str().to_owned()));

        let prefix = names.get(2).map_or_default(|flag| format!("{}=", flag.as_str()));
        if let Some(found) = values.captures(description) {
            flags.extend(found[1].split(',').map(|value| format!("{prefix}{}", value.trim())));
        }
    }
    flags
}

/// Returns everything that can have a level: lints, their aliases, and groups.
pub(super) fn lints() -> BTreeSet<String> {
    let schema = schema_of_settings();
    schema["definitions"]["lints"]["properties"].as_object().unwrap().keys().cloned().collect()
}

/// Returns names like `fmt.style` and `fmt.style full`.
pub(super) fn settings() -> BTreeSet<String> {
    let schema = schema_of_settings();
    let mut names = BTreeSet::new();
    add_settings(&schema, "", &schema["definitions"], &mut names);

    // These are the same for all lints, and `lints.txt` has the names of the lints.
    let is_common = Regex::new(r"^overrides\.lints\.|^lints\.[-\w]+($| |\.level|\.fix)").unwrap();
    names.retain(|name| !is_common.is_match(name));
    names
}

/// Adds the values and the keys that a `node` of the JSON Schema allows for the setting at `path`.
fn add_settings(node: &Value, path: &str, definitions: &Value, names: &mut BTreeSet<String>) {
    let node = match node["$ref"].as_str() {
        Some(pointer) => &definitions[pointer.trim_start_matches("#/definitions/")],
        None => node,
    };
    let list = |key: &str| node[key].as_array().into_iter().flatten();

    names.extend(list("enum").filter_map(Value::as_str).map(|value| format!("{path} {value}")));
    for part in list("anyOf").chain(list("allOf")).chain(node.get("items")) {
        add_settings(part, path, definitions, names);
    }

    for (key, setting) in node["properties"].as_object().into_iter().flatten() {
        let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
        add_settings(setting, &path, definitions, names);
        names.insert(path);
    }
}

fn schema_of_settings() -> Value {
    serde_json::from_str(&TestDir::new(&[]).rf(&["init", "--schema"]).out).unwrap()
}

pub(super) fn hooks() -> BTreeSet<String> {
    let lines = include_str!("../../../.pre-commit-hooks.yaml").lines();
    lines.filter_map(|line| line.strip_prefix("- id: ")).map(str::to_owned).collect()
}
