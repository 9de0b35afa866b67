//! Diagnostics depend on what code means, and not on how it is spelled: spaces, comments, redundant
//! parentheses and unrelated strings change none of them.

use crate::helpers::lint_sources::{Sources, lint_with_levels};
use crate::helpers::mdtest::variants_of;
use crate::helpers::tokens::code_tokens;
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::structure::{Attribute, Block};
use hcl_edit::visit::{Visit, visit_attr, visit_block, visit_expr};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

/// Text that means something in code, and nothing in a comment or in a string of its own.
const DECOYS: &str = "var.s == null ? 1 : 0 try(timestamp()) module.m.id count.index each.key for run \
    -var-file var_files TF_VAR_s no_merge deep expose run_cmd before_hook cp compatible_with force remote <<E";

/// The lints that are about the spelling, or about the local value with the decoys.
const ABOUT_SPELLING: [&str; 4] =
    ["slash-comment", "interpolation-only", "nonstandard-layout", "legacy-index"];

/// The blocks and attributes that hold keywords, addresses or literals, around which parentheses are errors.
const STATIC_BLOCKS: [&str; 6] = ["terraform", "moved", "removed", "import", "language", "run"];
const STATIC_ATTRIBUTES: [&str; 13] = [
    "alias",
    "depends_on",
    "ignore_changes",
    "iterator",
    "on_failure",
    "provider",
    "providers",
    "replace_triggered_by",
    "source",
    "type",
    "version",
    "when",
    "actions",
];

/// The documents of the cases that depend on values.
const SUBJECTS: [&str; 7] = [
    "terraform/guards",
    "terraform/instances",
    "terraform/module_calls",
    "terraform/read_files",
    "terraform/references",
    "terraform/value_files",
    "terragrunt/inputs",
];

/// Returns repositories with mistakes, and with code that only looks wrong.
fn examples() -> Vec<Sources> {
    let mut all = Vec::new();
    for variant in SUBJECTS.into_iter().flat_map(variants_of) {
        // Terraform 0.11 has no parentheses.
        if variant.files.values().all(|file| !file.text.contains("0.11")) {
            all.push(variant.sources());
        }
    }

    for lint in entries(&Path::new(env!("CARGO_MANIFEST_DIR")).join("lints")) {
        for fixture in entries(&lint).into_iter().filter(|path| {
            path.to_string_lossy().contains("bad") || path.to_string_lossy().contains("good")
        }) {
            let mut sources = Sources::new();
            add_files(&fixture, &lint, &mut sources);
            if sources.keys().any(|path| is_respelled(path)) {
                all.push(sources);
            }
        }
    }
    all
}

fn entries(directory: &Path) -> Vec<PathBuf> {
    let found = fs::read_dir(directory).into_iter().flatten();
    let mut paths: Vec<_> = found.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths
}

fn add_files(path: &Path, base: &Path, sources: &mut Sources) {
    if let Ok(text) = fs::read_to_string(path) {
        sources.insert(path.strip_prefix(base).unwrap().to_owned(), text);
    }
    for entry in entries(path) {
        add_files(&entry, base, sources);
    }
}

fn is_respelled(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "tf" || extension == "tfvars")
        || path.ends_with("terragrunt.hcl")
}

/// Collects the expressions that can be put in parentheses.
#[derive(Default)]
struct Expressions(Vec<Range<usize>>);

impl Visit for Expressions {
    fn visit_block(&mut self, node: &Block) {
        if !STATIC_BLOCKS.contains(&node.ident.as_str()) {
            visit_block(self, node);
        }
    }

    fn visit_attr(&mut self, node: &Attribute) {
        if !STATIC_ATTRIBUTES.contains(&node.key.as_str()) {
            visit_attr(self, node);
        }
    }

    fn visit_object_key(&mut self, _: &ObjectKey) {}

    fn visit_expr(&mut self, node: &Expression) {
        match node {
            Expression::HeredocTemplate(_) => return,
            // A reference to a resource ends where its parentheses do.
            Expression::Traversal(_) | Expression::StringTemplate(_) => {}
            _ => visit_expr(self, node),
        }
        self.0.extend(node.span());
    }
}

fn add_parentheses(text: &str, rng: &mut TestRng) -> String {
    let mut expressions = Expressions::default();
    expressions.visit_body(&hcl_edit::parser::parse_body(text).unwrap());

    let mut insertions = Vec::new();
    for range in expressions.0 {
        if rng.random_bool(0.5) && !text[range.clone()].contains("<<") {
            insertions.extend([(range.start, "("), (range.end, ")")]);
        }
    }

    let mut text = text.to_owned();
    insertions.sort_unstable();
    for (offset, parenthesis) in insertions.into_iter().rev() {
        text.insert_str(offset, parenthesis);
    }
    text
}

/// Changes the spaces and adds comments after the tokens outside of strings.
fn add_trivia(text: &str, rng: &mut TestRng) -> String {
    let (mut changed, mut start) = (String::new(), 0);
    for token in code_tokens(text) {
        let can_follow = matches!(token.text, "=" | "," | "?" | ":" | "(" | "[" | "{");
        if token.is_in_template || !can_follow {
            continue;
        }

        let end = token.range.end;
        changed += &text[start..end];
        start = text.len() - text[end..].trim_start_matches(' ').len();
        match rng.random_range(0..3) {
            0 => {}
            1 => changed += "   ",
            _ => changed.extend([" /* ", DECOYS, " */ "]),
        }
    }
    changed + &text[start..] + "\n# " + DECOYS + "\n"
}

fn respelled(path: &Path, text: &str, rng: &mut TestRng) -> String {
    let (true, Ok(body)) = (is_respelled(path), hcl_edit::parser::parse_body(text)) else {
        return text.to_owned();
    };

    let mut text = add_trivia(&add_parentheses(text, rng), rng);
    // Terragrunt allows one such block.
    // A directory with only variables or a backend is not a module yet, and a local value would make it one.
    let is_configuration = path.extension().is_some_and(|extension| extension != "tfvars")
        && !body
            .blocks()
            .all(|block| block.has_ident("variable") || block.body.has_blocks("backend"));
    if is_configuration && !text.contains("locals") && !path.to_string_lossy().contains("override")
    {
        let name = path
            .file_stem()
            .unwrap()
            .to_string_lossy()
            .replace('.', "_")
            .to_lowercase()
            .replace('-', "_");
        text.extend(["locals {\n  decoy_", &name, " = \"", DECOYS, "\"\n}\n"]);
    }
    text
}

/// Returns the path, the lint and the level of each diagnostic. Messages can quote the source.
fn findings(sources: &Sources) -> Vec<String> {
    let mut all = Vec::new();
    for (path, diagnostics) in lint_with_levels(sources) {
        for (level, found) in diagnostics {
            if !ABOUT_SPELLING.contains(&found.lint) && !found.message.contains("decoy_") {
                all.push(format!("{}: {} {level:?}", path.display(), found.lint));
            }
        }
    }
    all.sort();
    all
}

proptest! {
    #![proptest_config(ProptestConfig { cases: crate::helpers::properties::config().cases * 3, max_shrink_iters: 0, ..crate::helpers::properties::config() })]

    #[test]
    fn spelling_changes_no_diagnostic(sources in select(examples()), seed: [u8; 32]) {
        let mut rng = TestRng::from_seed(RngAlgorithm::ChaCha, &seed);
        let mut changed = Sources::new();
        for (path, text) in &sources {
            changed.insert(path.clone(), respelled(path, text, &mut rng));
        }

        let shown = format!("{changed:?}").replace(DECOYS, "…");
        prop_assert_eq!(findings(&sources), findings(&changed), "{}", shown);
    }
}
