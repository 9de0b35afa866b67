//! Tests of cross-file checks, and of policies linked with dialects.

use super::*;
use crate::id::{FileId, Id};
use crate::languages::rootform::model::decode;
use crate::syntax::document::Document;
use crate::syntax::native::Reader;

fn index(text: &str) -> FileIndex {
    let mut reader = Reader::default();
    let errors = reader.read(text);
    let mut diagnostics = Vec::new();
    let document = Document::Native { text, tokens: &reader.tokens, outline: &reader.outline };
    let file = decode(document, &errors, &mut diagnostics);
    assert!(diagnostics.is_empty(), "{diagnostics:?}");
    FileIndex::of(&file)
}

fn root(files: &[&str]) -> Root {
    Root::new(files.iter().map(|text| index(text)))
}

/// Formats diagnostics as `file CODE source`, followed by `< file source` for each related
/// location.
fn shown(files: &[&str], diagnostics: &[UnitDiagnostic]) -> Vec<String> {
    diagnostics
        .iter()
        .map(|UnitDiagnostic { file, diagnostic }| {
            let place = &files[*file][diagnostic.span.range()];
            let mut line =
                format!("{} {} {place}", file.index(), diagnostic.code.unwrap_or(diagnostic.lint));
            for related in &diagnostic.related {
                let text = related.file.as_ref().map_or(files[*file], |file| &file.text);
                line += " < ";
                line += &text[related.span.range()];
            }
            line
        })
        .collect()
}

fn check(files: &[&str]) -> Vec<String> {
    let texts = |file: FileId| Arc::new(RelatedFile::new(file.index().to_string(), files[file]));
    shown(files, &root(files).check(true, &texts))
}

const DIALECT: &str = "dialect \"d\" {\n  version = \"0.1.0\"\n  provider \"a/b\" {\n    version = \"> 1.0.0\"\n  }\n}\n";
const PACK: &str = "policy_pack \"p\" {\n  version = \"0.1.0\"\n}\n";

fn rule(name: &str, body: &str) -> String {
    format!("rule \"{name}\" {{\n  match {{\n    type = \"t\"\n  }}\n  {body}\n}}\n")
}

fn emission(header: &str, names: &str, by: &str) -> String {
    let matched = if by.is_empty() {
        String::new()
    } else {
        format!("    match {{\n      by = {by}\n      strategy = \"exact\"\n    }}\n")
    };
    format!(
        "{header} {{\n    {names}\n    via = source.a\n    on_null = \"absent\"\n    on_empty = \"absent\"\n{matched}  }}"
    )
}

fn policy(name: &str, target: &str, assert: &str) -> String {
    format!(
        "policy \"{name}\" {{\n  target {{\n    {target}\n  }}\n  assert = {assert}\n  message = \"m\"\n}}\n"
    )
}

const NONE: [&str; 0] = [];

#[test]
fn manifest_decides_which_blocks_are_known() {
    assert_eq!(check(&[DIALECT, "concept \"x\" {}\n"]), NONE);
    assert_eq!(check(&["concept \"x\" {}\n"]), ["0 DIALECT_MISSING "]);
    let lone = policy("a", "concept = d.concept.x", "true");
    assert_eq!(check(&[&lone]), ["0 PACK_MISSING "]);
    assert_eq!(
        check(&[DIALECT, PACK, &lone]),
        ["1 UNKNOWN_BLOCK policy_pack \"p\" < dialect \"d\""]
    );
    assert_eq!(
        check(&[PACK, "concept \"x\" {}\n"]),
        ["1 UNKNOWN_BLOCK concept \"x\" < policy_pack \"p\""]
    );
}

#[test]
fn duplicate_names_are_reported() {
    assert_eq!(
        check(&[DIALECT, "concept \"x\" {}\ncontext \"x\" {}\n", "\nconcept \"x\" {}\n"]),
        ["2 DUPLICATE_ID concept \"x\" < concept \"x\""]
    );
    let r = rule("r", "as = rf.concept.subnet");
    assert_eq!(check(&[DIALECT, &r, &r]), ["2 DUPLICATE_ID rule \"r\" < rule \"r\""]);
    let p = policy("a", "concept = d.concept.x", "true");
    assert_eq!(check(&[PACK, &p, &p]), ["2 DUPLICATE_ID policy \"a\" < policy \"a\""]);
}

#[test]
fn references_are_resolved() {
    let with = |body: &str| {
        let rule = rule("r", body);
        check(&[DIALECT, &rule, "concept \"x\" {}\nrelation \"defined\" {}\n"])
    };
    assert_eq!(with("as = concept.x"), NONE);
    assert_eq!(with("as = d.concept.x"), NONE);
    assert_eq!(with("as = concept.xx"), ["1 CONCEPT_UNKNOWN concept.xx"]);
    assert_eq!(with("as = concept.subnet"), ["1 CONCEPT_UNKNOWN concept.subnet"]);
    assert_eq!(with("as = e.concept.x"), ["1 INVALID_REFERENCE e"]);
    let relation = |names: &str| with(&emission("relation", names, ""));
    assert_eq!(relation("as = relation.defined\n    to = rule.r"), NONE);
    assert_eq!(
        relation("as = relation.other\n    to = rule.r"),
        ["1 RELATION_UNKNOWN relation.other"]
    );
    assert_eq!(relation("as = relation.defined\n    to = rule.s"), ["1 RULE_UNKNOWN rule.s"]);
    let introduced = emission("context \"seen\"", "to = concept.x", "")
        + "\n  "
        + &emission("context", "as = context.seen\n    to = rule.r", "");
    assert_eq!(with(&introduced), NONE);
}

#[test]
fn blocks_with_syntax_errors_still_define_names() {
    let broken = "concept \"x\" {\n  description = =\n}\n";
    let broken_rule = "rule \"q\" {\n  as = =\n  context \"seen\" {\n    to = rule.q\n  }\n}\n";
    let user = rule("r", "as = concept.x\n  ")
        + &rule("s", &emission("context", "as = context.seen\n    to = rule.q", ""));
    assert_eq!(check(&[DIALECT, broken, broken_rule, &user]), NONE);
    let other = rule("r", "as = concept.z");
    assert_eq!(check(&[DIALECT, broken, &other]), ["2 CONCEPT_UNKNOWN concept.z"]);
    assert_eq!(check(&[DIALECT, ")\n", &other]), NONE, "anything may be missing");
    assert_eq!(
        check(&["dialect \"d\" {\n  version = =\n}\n", &rule("r", "as = concept.x")]).len(),
        1
    );
}

#[test]
fn totals_of_packs_are_limited() {
    let many: String =
        (0..1025).map(|n| policy(&format!("p-{n}"), "concept = d.concept.x", "true")).collect();
    assert_eq!(check(&[PACK, &many]), ["0 POLICY_INVALID policy_pack \"p\""]);
    let half = format!("({})", vec!["true"; 31].join(" && "));
    let heavy = vec![half; 16].join(" || ");
    let heavy: String =
        (0..67).map(|n| policy(&format!("p-{n}"), "concept = d.concept.x", &heavy)).collect();
    assert_eq!(check(&[PACK, &heavy]), ["0 POLICY_INVALID policy_pack \"p\""]);
}

#[test]
fn policies_are_checked_against_available_dialects() {
    let dialect = root(&[
        DIALECT,
        "concept \"x\" {}\nconcept \"y\" {}\nrelation \"leads-to\" {}\n",
        &rule("a", "as = concept.x"),
        &rule("b", &emission("context \"seen\"", "to = rule.a", "")),
    ]);
    let link = |target: &str, assert: &str, complete: bool| {
        let text = policy("p", target, assert);
        let files = [PACK, text.as_str()];
        let pack = root(&files);
        shown(&files, &Linked::new([&dialect], complete, &|_| None).check(&pack, |_, _| {}))
    };
    let defined =
        "exists(relations(d.relation.leads-to, d.rule.a)) && exists(contexts(d.context.seen))";
    assert_eq!(link("rules = [d.rule.a, d.rule.b]", defined, true), NONE);
    assert_eq!(
        link("concept = d.concept.z", "true", false),
        ["1 POLICY_CONCEPT_UNKNOWN d.concept.z"]
    );
    assert_eq!(link("rules = [d.rule.c]", "true", false), ["1 POLICY_RULE_UNKNOWN d.rule.c"]);
    let query = |q: &str| link("concept = d.concept.x", &format!("exists({q})"), false);
    assert_eq!(query("contexts(d.context.z)"), ["1 POLICY_CONTEXT_UNKNOWN d.context.z"]);
    assert_eq!(query("relations(d.relation.z)"), ["1 POLICY_RELATION_UNKNOWN d.relation.z"]);
    assert_eq!(query("contexts(e.context.z, rf.concept.subnet)"), NONE);
    assert_eq!(link("concept = e.concept.z", "true", true), ["1 POLICY_OWNER_UNKNOWN e"]);
    assert_eq!(link("concept = e.concept.z", "true", false), NONE);
}

#[test]
fn names_after_a_missing_brace_are_not_unknown() {
    let lost =
        format!("concept \"x\" {{\n  description = \"a\"\n\nconcept \"y\" {{}}\n\n{DIALECT}");
    let user = rule("r", "as = concept.y");
    assert_eq!(check(&[&lost, &user]), NONE);
}

#[test]
fn names_may_be_defined_in_an_unreadable_file() {
    let user = rule("r", "as = concept.y");
    let files = vec![index(DIALECT), index(&user), FileIndex::unread()];
    let texts = |_| Arc::new(RelatedFile::new("x", ""));
    assert_eq!(Root::new(files).check(true, &texts), []);
}

#[test]
fn emissions_are_compared_without_the_own_owner() {
    let two = |a: &str, b: &str| {
        let body = emission("context", a, "") + "\n  " + &emission("context", b, "");
        let rule = rule("r", &body);
        check(&[DIALECT, "context \"c\" {}\n", &rule])
    };
    let plain = "as = context.c\n    to = rule.r";
    assert_eq!(
        two(plain, "as = d.context.c\n    to = d.rule.r"),
        ["2 DUPLICATE_ID context < context"]
    );
    assert_eq!(two(plain, "as = rf.context.network\n    to = d.rule.r"), NONE);
}

#[test]
fn text_of_a_file_is_requested_once() {
    let concept = "concept \"a\" {}\n";
    let first = format!("{DIALECT}{concept}");
    let second = concept.repeat(3);
    let files = [first.as_str(), second.as_str()];
    let asked = std::cell::RefCell::new(Vec::new());
    let texts = |file: FileId| {
        asked.borrow_mut().push(file.index());
        Arc::new(RelatedFile::new(file.index().to_string(), files[file]))
    };
    let diagnostics = root(&files).check(true, &texts);
    let again = "1 DUPLICATE_ID concept \"a\" < concept \"a\"";
    assert_eq!(shown(&files, &diagnostics), [again; 3]);
    assert_eq!(*asked.borrow(), [0]);
}
