//! Properties of `[fmt] canonical` outside Rootform.

use super::hcl_documents::documents;
use crate::diagnostic::edit::Safety;
use crate::lint::LintOverrides;
use crate::project::{FormatFailure, FormatMode, FormatOutcome, Overrides, Project};
use crate::properties::config;
use crate::source::file_types::FileType;
use crate::tests::fuzz::comments::comments;
use hcl_edit::structure::Body;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use std::path::Path;

const FILE_NAMES: [&str; 6] =
    ["main.tf", "terragrunt.hcl", "web.nomad.hcl", "web.pkr.hcl", "docker-bake.hcl", "web.hcl"];

const SETTINGS: [&str; 3] = ["", "style = 'full'\nline-width = 30", "sort-blocks = ['output']"];

/// The attributes of each body in [`SCHEMA`], in their order.
const ATTRIBUTES: [&str; 4] = ["name", "zone", "area", "size"];

const SCHEMA: &str = r#"
body {
  attribute "name" {}
  attribute "zone" {}
  attribute "area" {}
  attribute "size" {}

  block_header "route" {
    body {
      attribute "name" {}
      attribute "zone" {}
      attribute "area" {}
      attribute "size" {}
    }
  }
}
"#;

const LEAVES: &[&str] = &["var.a", "local.b", "\"${HOST}\"", "\"text\"", "\"$${a}\"", "true", "8"];

/// Expressions in which each `@` stands for another expression.
const FORMS: &[&str] = &[
    "\"${@}\"",
    "\"${@}\"",
    "\"${~ @ /* inside */}\"",
    "\"${@ # inside\n}\"",
    "\"${\n@\n}\"",
    "\"a${@}\"",
    "(@)",
    "[@, @]",
    "{ k = @, \"${var.key}\" = @ }",
    "{\n\"k\" : @\n}",
    "upper(@)",
    "true ? @ : @",
    "@ == @",
    "[@][0]",
    "[for v in [@] : \"${v}\"]",
];

const HEADERS: [&str; 4] =
    ["", "# Copyright Acme\n", "/** Settings. */\n", "# rf-lint: allow-file(deprecated)\n\n"];

/// What can precede an item.
const ABOVE: [&str; 7] = ["", "", "\n", "# near.\n", "// far\n\n", "/* two\nlines. */ ", "\n\n"];

/// What can follow an item in its last line.
const BESIDE: [&str; 4] = ["", "", " /* c */", " # d"];

fn expression() -> impl Strategy<Value = String> {
    select(LEAVES).prop_map(str::to_owned).prop_recursive(4, 12, 2, |part| {
        (select(FORMS), prop::collection::vec(part, 2)).prop_map(|(form, parts)| {
            parts.iter().fold(form.to_owned(), |text, part| text.replacen('@', part, 1))
        })
    })
}

/// Generates a body with attributes and blocks in any order, with blocks nested at most `depth` times.
fn body(depth: usize) -> BoxedStrategy<String> {
    let attributes = (subsequence(&ATTRIBUTES[..], 0..=4), prop::collection::vec(expression(), 4))
        .prop_map(|(names, values)| {
            names
                .iter()
                .zip(values)
                .map(|(name, value)| format!("{name} = {value}"))
                .collect::<Vec<_>>()
        });

    let blocks = if depth == 0 {
        Just(Vec::new()).boxed()
    } else {
        let block = (select(&["route", "probe"][..]), 0..100, body(depth - 1))
            .prop_map(|(kind, number, body)| format!("{kind} b{number} {{\n{body}}}"));
        prop::collection::vec(block, 0..3).boxed()
    };

    let items = (attributes, blocks).prop_map(|(attributes, blocks)| [attributes, blocks].concat());
    let trivia = prop::collection::vec((select(&ABOVE[..]), select(&BESIDE[..])), 6);
    (items.prop_shuffle(), trivia)
        .prop_map(|(items, trivia)| {
            items
                .iter()
                .zip(trivia)
                .flat_map(|(item, (above, beside))| [above, item, beside, "\n"])
                .collect()
        })
        .boxed()
}

fn project(name: &str, text: &str, settings: &str) -> Project {
    let files =
        [(name, text), ("app.schema.hcl", SCHEMA), ("rf-lint.toml", &format!("[fmt]\n{settings}"))];
    let files = files.map(|(name, text)| (Path::new("/memory").join(name), text.to_owned()));
    Project::in_memory(files, Overrides::default()).unwrap()
}

/// Formats a valid text, and fails if the result is rejected.
fn formatted(name: &str, text: &str, settings: &str) -> String {
    for outcome in project(name, text, settings).format(FormatMode::Diff) {
        match outcome {
            FormatOutcome::Diff(change) if change.path.ends_with(name) => return change.after.text,
            FormatOutcome::Failed(FormatFailure::Rejected(_, reason)) => panic!("{reason}\n{text}"),
            FormatOutcome::Failed(FormatFailure::Invalid { path, errors, .. })
                if path.ends_with(name) =>
            {
                panic!("{errors:?}\n{text}")
            }
            _ => {}
        }
    }
    text.to_owned()
}

/// Returns the canonical form of `text`, and checks what holds for any text.
pub(super) fn checked_canonical(
    name: &str,
    text: &str,
    settings: &str,
) -> Result<String, TestCaseError> {
    let with_switch = format!("canonical = true\n{settings}");
    let canonical = formatted(name, text, &with_switch);

    prop_assert_eq!(&formatted(name, &canonical, &with_switch), &canonical);
    prop_assert_eq!(&formatted(name, &canonical, settings), &canonical);
    prop_assert_eq!(
        comments(&canonical, FileType::HCL),
        comments(text, FileType::HCL),
        "{}",
        canonical
    );
    Ok(canonical)
}

/// Checks that blocks have kept their order and follow the attributes. `is_declared` says whether [`SCHEMA`] orders the
/// body, and `depth` is zero for the file.
fn check_order(
    before: &Body,
    after: &Body,
    is_declared: bool,
    depth: usize,
) -> Result<(), TestCaseError> {
    let names = |body: &Body| -> Vec<String> {
        body.attributes().map(|attribute| attribute.key.as_str().to_owned()).collect()
    };
    let mut expected_names = names(before);
    if is_declared {
        expected_names.sort_by_key(|name| ATTRIBUTES.iter().position(|known| known == name));
    }
    prop_assert_eq!(names(after), expected_names);

    let kinds = |body: &Body| -> Vec<bool> {
        body.iter().map(hcl_edit::structure::Structure::is_block).collect()
    };
    let mut expected_kinds = kinds(before);
    if is_declared || depth > 0 {
        expected_kinds.sort_unstable();
    }
    prop_assert_eq!(kinds(after), expected_kinds);

    for (old, new) in before.blocks().zip(after.blocks()) {
        prop_assert_eq!(
            (old.ident.as_str(), old.labels[0].as_str()),
            (new.ident.as_str(), new.labels[0].as_str())
        );
        prop_assert!(new.labels[0].is_string());

        let is_inner_declared = is_declared && depth == 0 && old.has_ident("route");
        check_order(&old.body, &new.body, is_inner_declared, depth + 1)?;
    }
    Ok(())
}

fn parse(text: &str) -> Body {
    hcl_edit::parser::parse_body(text).unwrap()
}

/// Returns a text after the safe fixes of `interpolation-only`.
fn without_fixable_wrappers(name: &str, text: &str) -> String {
    let only_wrappers = vec!["interpolation-only".to_owned()];
    let lints = LintOverrides::new(Vec::new(), only_wrappers, Vec::new()).unwrap();
    let files = [(name, text), ("app.schema.hcl", SCHEMA)];
    let files = files.map(|(name, text)| (Path::new("/memory").join(name), text.to_owned()));

    let mut project =
        Project::in_memory(files, Overrides { lints, ..Overrides::default() }).unwrap();
    let change = project.fix(Safety::Safe).changes.pop();
    change.map_or_else(|| text.to_owned(), |change| change.after.text)
}

/// Returns the code of a text without the parts in which a fix and the formatter may differ.
fn without_layout(text: &str) -> String {
    text.chars().filter(|c| !c.is_whitespace() && !"()".contains(*c)).collect()
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn any_document_gets_a_stable_form(text in documents(), name in select(&FILE_NAMES[..])) {
        checked_canonical(name, &text, "")?;
    }

    #[test]
    fn attributes_move_and_only_placeholders_keep_their_quotes(
        text in body(2),
        name in select(&FILE_NAMES[..]),
        settings in select(&SETTINGS[..]),
        newline in select(&["\n", "\r\n"][..]),
    ) {
        let text = text.replace('\n', newline);
        let canonical = checked_canonical(name, &text, settings)?;
        check_order(&parse(&text), &parse(&canonical), false, 0)?;

        // As `terraform fmt` does, Terraform's own form unwraps a placeholder that is a whole value.
        if name != "main.tf" {
            prop_assert_eq!(canonical.matches("\"${HOST}\"").count(), text.matches("\"${HOST}\"").count(), "{}", canonical);
        }
    }

    #[test]
    fn fixes_remove_the_same_wrappers_as_the_formatter(
        values in prop::collection::vec(expression(), 1..4),
        name in select([&FILE_NAMES[..], &["web.pkrvars.hcl", "app.tfcomponent.hcl"]].concat()),
        header in select(&["", "disable_mlock = true\n", "# rf-lint: schema(app.schema.hcl)\n"][..]),
    ) {
        let attributes = values.iter().zip(ATTRIBUTES).map(|(value, name)| format!("{name} = {value}\n"));
        let text = format!("{header}route {{\n{}}}\n", attributes.collect::<String>());

        let canonical = formatted(name, &text, "canonical = true\nliterals = false\norder = false");
        let fixed = without_fixable_wrappers(name, &text);
        prop_assert_eq!(without_layout(&fixed), without_layout(&canonical), "{}", text);
    }

    #[test]
    fn a_schema_orders_the_attributes_below_the_header(
        header in select(&HEADERS[..]),
        items in body(2),
        has_final_newline in any::<bool>(),
    ) {
        let header = format!("{header}# rf-lint: schema(app.schema.hcl)\n");
        let text = format!("{header}{}", if has_final_newline { &items } else { items.trim_end() });

        let canonical = checked_canonical("app.hcl", &text, "")?;
        prop_assert!(canonical.starts_with(&header), "{}", canonical);
        check_order(&parse(&text), &parse(&canonical), true, 0)?;
    }
}
