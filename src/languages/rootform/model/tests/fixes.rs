//! Tests that fixes produce the expected text, which then has no further diagnostics.

use super::{in_json, native};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::apply;

fn mended(text: &str, diagnostics: &[Diagnostic]) -> String {
    let edits: Vec<_> =
        diagnostics.iter().filter_map(|f| f.fix.as_ref()).flat_map(|f| f.edits.clone()).collect();
    apply(text, &edits).unwrap()
}

#[track_caller]
fn becomes(text: &str, fixed: &str) {
    let diagnostics = native(text, |_, diagnostics| diagnostics);
    assert_eq!(mended(text, &diagnostics), fixed);
    assert_eq!(native(fixed, |_, diagnostics| diagnostics), []);
}

#[test]
fn fixes_correct_names() {
    becomes("concpt \"x\" {}\n", "concept \"x\" {}\n");
    becomes(
        "concept \"x\" {\n  descripton = \"\"\n}\n",
        "concept \"x\" {\n  description = \"\"\n}\n",
    );
}

#[test]
fn fixes_correct_labels_and_enum_values() {
    becomes("concept \"RouteTable\" {}\n", "concept \"route-table\" {}\n");
    becomes(
        "dialect \"d\" {\n  version = \"1.0.0\"\n  provider \"a/b\" {\n    version = \"1.4.0\"\n  }\n}\n",
        "dialect \"d\" {\n  version = \"1.0.0\"\n  provider \"a/b\" {\n    version = \"= 1.4.0\"\n  }\n}\n",
    );
}

#[test]
fn renaming_a_member_updates_its_paths() {
    let members = |name: &str| {
        format!(
            "rule \"r\" {{\n  match {{\n    type = \"t\"\n  }}\n  composition {{\n    member \"{name}\" {{\n      \
             via = source.x\n      match {{\n        type = \"u\"\n      }}\n    }}\n    member \"n\" {{\n      \
             via = member.{name}.y\n      match {{\n        type = \"u\"\n      }}\n    }}\n  }}\n}}\n"
        )
    };
    becomes(&members("My_M"), &members("my-m"));
}

#[test]
fn fixes_add_null_policies() {
    becomes(
        "rule \"r\" {\n  match {\n    type = \"t\"\n  }\n  context \"c\" {\n    to  = concept.x\n    via = source.a # why\n    match {\n      by = target.id\n      strategy = \"exact\"\n    }\n  }\n}\n",
        "rule \"r\" {\n  match {\n    type = \"t\"\n  }\n  context \"c\" {\n    to  = concept.x\n    via = source.a # why\n    on_null = \"indeterminate\"\n    on_empty = \"indeterminate\"\n    match {\n      by = target.id\n      strategy = \"exact\"\n    }\n  }\n}\n",
    );
}

#[test]
fn added_attributes_are_on_their_own_lines() {
    let emission = |added: &str, ending: &str| {
        let text = format!(
            "rule \"r\" {{\n  match {{\n    type = \"t\"\n  }}\n  context \"c\" {{\n    to  = concept.x\n    via = source.a /* why\n    it is */ # so\n{added}  }}\n}}\n"
        );
        text.replace('\n', ending)
    };
    for ending in ["\n", "\r\n"] {
        let added = "    on_null = \"indeterminate\"\n    on_empty = \"indeterminate\"\n";
        becomes(&emission("", ending), &emission(added, ending));
    }
}

#[test]
fn fixes_sort_members() {
    let source = |members: &str| {
        format!(
            "rule \"r\" {{\n  match {{\n    type = \"t\"\n  }}\n  composition {{\n{members}  }}\n}}\n"
        )
    };
    let member = |name: &str, via: &str| {
        format!(
            "    member \"{name}\" {{\n      via = {via}\n      match {{\n        type = \"t\"\n      }}\n    }}\n"
        )
    };
    let a = member("a", "member.b.x");
    let b = member("b", "member.c.x");
    let c = member("c", "source.x");
    let text = source(&format!("{a}{c}{b}"));
    becomes(&text, &source(&format!("{c}{b}{a}")));
}

#[test]
fn fixes_update_old_syntax() {
    becomes(
        "rule \"r\" {\n  match = \"t\" # why\n  as    = concept.core.x\n}\nconcept \"x\" {\n  kind = \"y\"\n}\n",
        "rule \"r\" {\n  match { # why\n    type = \"t\"\n  }\n  as    = core.concept.x\n}\nconcept \"x\" {\n}\n",
    );
    becomes(
        "dialect \"d\" {\n  version = \"0.1.0\"\n  requires {\n    x = 1\n  }\n}\n",
        "dialect \"d\" {\n  version = \"0.1.0\"\n}\n",
    );
}

#[test]
fn fixes_in_json_use_json_syntax() {
    for (text, fixed) in [
        (
            r#"{"concept": {"x": {"kind": "y", "description": "z"}}}"#,
            r#"{"concept": {"x": {"description": "z"}}}"#,
        ),
        (
            r#"{"concept": {"x": {"description": "z", "kind": "y"}}}"#,
            r#"{"concept": {"x": {"description": "z"}}}"#,
        ),
        (
            r#"{"rule": {"r": {"match": "t", "as": "concept.x"}}}"#,
            r#"{"rule": {"r": {"match": { "type": "t" }, "as": "${concept.x}"}}}"#,
        ),
        (
            r#"{"concept": {"x": {"descripton": "z"}}}"#,
            r#"{"concept": {"x": {"description": "z"}}}"#,
        ),
    ] {
        assert_eq!(mended(text, &in_json(text)), fixed);
        assert_eq!(in_json(fixed), [], "{fixed}");
    }
}
