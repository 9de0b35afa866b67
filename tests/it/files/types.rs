//! Files whose name does not say what they are.

use crate::helpers::program::TestDir;
use indoc::indoc;

#[test]
fn templates_are_never_changed() {
    let (name, text) = ("env.pkrtpl.hcl", "PORT=80\nA=\"${b.0}\"\n");
    let dir = TestDir::new(&[(name, text)]);
    for args in
        [&["fmt"][..], &["fmt", name], &["fmt", "--force-exclude", name], &["lint", "--fix", name]]
    {
        dir.rf(args).status(0);
        assert_eq!(dir.read(name), text);
    }
    dir.pipe(&["fmt", "--stdin-filename", name], text).status(0).out(text);
}

#[test]
fn a_job_is_nomad_under_any_name() {
    let text = indoc! {r#"
        job "a" {
          region = "${meta.disk.0}"
        }
    "#};
    let dir = TestDir::new(&[("a.hcl", text), ("b.hcl", "a=1\n")]);
    dir.rf(&["lint", "--fix"]);
    assert_eq!(dir.read("a.hcl"), text);
    dir.pipe(&["lint", "--fix", "-"], text).out(text);
    dir.write("rf-lint.toml", "[files]\nlanguages = [\"nomad\"]\n");
    dir.write("a.hcl", text.replace(" = ", "="));
    dir.rf(&["fmt"]).out("a.hcl\n");
}

#[test]
fn blocks_determine_the_language_of_standard_input() {
    let dir = TestDir::new(&[]);
    for (text, name) in [
        ("resource a b {}\n", "stdin.tf:"),
        ("run \"a\" {}\n", "stdin.tftest.hcl:"),
        ("variable \"a\" {}\njob \"a\" {}\n", "stdin.nomad.hcl:"),
        ("variable \"a\" {}\nbuild {}\n", "stdin.pkr.hcl:"),
        ("build {}\n", "stdin.pkr.hcl:"),
        ("target \"a\" {}\n", "docker-bake.hcl:"),
        ("include {}\n", "terragrunt.hcl:"),
        ("b = 1\n", "stdin.tfvars:"),
        ("provider \"a\" {}\nrule \"a\" {}\n", "stdin.rf.hcl:"),
        ("listener {}\n", "stdin.hcl:"),
        ("rul \"a\" {}\n", "stdin.rf.hcl:"),
    ] {
        let out = dir.pipe(&["lint", "--format", "concise", "-"], format!("{text}a =\n")).out;
        assert!(out.starts_with(name), "{text}: {out}");
    }
    // The rest of the module is unknown.
    dir.pipe(
        &["lint", "-"],
        indoc! {r#"
            output "o" {
              value = local.a
            }
        "#},
    )
    .status(0)
    .out("");
}

#[test]
fn hooks_skip_what_a_search_skips() {
    let files = [
        (
            "old.hcl",
            indoc! {r#"
                a {
                  "b.c" = 1
                }
            "#},
        ),
        (
            "vault.hcl",
            indoc! {r#"
                path "a"
                {
                  policy = "read"
                }
            "#},
        ),
        ("template.hcl", "a = ${b}\n"),
        (
            "jinja.tfvars",
            indoc! {"
                a = {
                {% for b in c %}
                  d = 1
                {% endfor %}
                }
            "},
        ),
        ("a.nomad", "a =\n"),
    ];
    let dir = TestDir::new(&files);
    dir.write(
        "rf-lint.toml",
        indoc! {r#"
            [files]
            languages = ["hcl", "terraform"]
        "#},
    );
    for command in ["fmt", "lint"] {
        dir.rf(&[command]).status(0);
        for (name, _) in files {
            dir.rf(&[command, "--force-exclude", name]).status(0);
            dir.rf(&[command, name]).status(1);
        }
    }
}
