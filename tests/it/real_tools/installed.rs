//! Modules that the real `terraform get` and `terragrunt init` have downloaded from a Git repository on this machine.

use super::{TERRAFORM, TOFU, Tool};
use crate::helpers::program::{TestDir, finish};
use indoc::{formatdoc, indoc};

const GIT: Tool = Tool("git");

const OLD_MODULE: &str = indoc! {r#"
    variable "name" {}

    output "id" {
      value = var.name
    }
"#};
const NEW_VARIABLE: &str = "variable \"size\" {}\n";

/// Returns a repository whose tag `v2` has one more variable than `v1`, at its root and in `inner`.
fn library() -> TestDir {
    let library = TestDir::new(&[("main.tf", OLD_MODULE), ("inner/main.tf", OLD_MODULE)]);
    let git = |command: &str| {
        let arguments = format!("-c user.name=test -c user.email=test@example.test {command}");
        GIT.run(&library, &arguments.split(' ').collect::<Vec<_>>(), "").status(0);
    };
    let release = |tag: &str| {
        git("add .");
        git(&format!("commit --message {tag}"));
        git(&format!("tag {tag}"));
    };
    git("init");
    release("v1");
    library.write("size.tf", NEW_VARIABLE);
    library.write("inner/size.tf", NEW_VARIABLE);
    release("v2");
    library
}

/// Returns a root module with a local module `child`. Git reads `library` in place of a remote one.
fn root(library: &TestDir) -> TestDir {
    let root = TestDir::new(&[(
        "calls.tf",
        indoc! {r#"
            module "child" {
              source = "./child"
            }
        "#},
    )]);
    root.write("child/empty.tf", "");
    let local = library.path("").display().to_string();
    let redirection = formatdoc! {r#"
        [url "file://{local}"]
        insteadOf = ssh://git@example.test/team/library.git
    "#};
    root.write(
        ".git/.gitconfig",
        redirection
            + indoc! {r#"
                [protocol "ssh"]
                allow = never
            "#},
    );
    root
}

fn call(source: &str, arguments: &str) -> String {
    formatdoc! {r#"
        module "m" {{
          source = "{source}"
          {arguments}
        }}
    "#}
}

/// Returns the names of the lints that report errors.
fn errors(root: &TestDir, data_directory: &str) -> Vec<String> {
    let mut command = root.command(&["lint", "--format", "json"]);
    let run = finish(command.env("TF_DATA_DIR", data_directory), b"");
    let report: serde_json::Value = serde_json::from_str(&run.out).unwrap();
    let diagnostics = report["diagnostics"].as_array().unwrap().iter();
    let errors = diagnostics.filter(|found| found["level"] == "error");
    errors.map(|found| found["lint"].as_str().unwrap().to_owned()).collect()
}

fn succeeds(tool: Tool, root: &TestDir, data_directory: &str, command: &str) -> bool {
    let mut command = tool.command(root, &[command, "-no-color"]);
    finish(command.env("TF_DATA_DIR", data_directory), b"").status == Some(0)
}

#[test]
#[ignore = "needs git, terraform and tofu"]
fn arguments_are_judged_like_validate_does() {
    let library = library();
    let url =
        format!("git::file://{}", library.path("").display().to_string().trim_end_matches('/'));
    let sources = [
        format!("{url}?ref=v1"),
        format!("{url}//inner?ref=v1"),
        "git@example.test:team/library.git?ref=v1".to_owned(),
        "git@example.test:team/library.git//inner?ref=v1".to_owned(),
    ];
    let places =
        [("main.tf", ".terraform"), ("child/main.tf", ".terraform"), ("child/main.tf", ".data")];
    let cases: [(&str, &[&str]); 3] = [
        ("name = 1", &[]),
        ("name = 1\n  size = 2", &["unknown-argument"]),
        ("", &["missing-argument"]),
    ];
    for tool in [TERRAFORM, TOFU] {
        for (source, (file, data)) in
            sources.iter().flat_map(|source| places.map(|place| (source, place)))
        {
            let root = root(&library);
            root.write(file, call(source, "name = 1"));
            assert!(succeeds(tool, &root, data, "get"), "{tool:?} cannot install {source}");
            for (arguments, expected) in cases {
                root.write(file, call(source, arguments));
                let case = format!("{tool:?}: `{arguments}` for {source} in {file}");
                assert_eq!(succeeds(tool, &root, data, "validate"), expected.is_empty(), "{case}");
                assert_eq!(errors(&root, data), expected, "{case}");
            }
        }
    }
}

#[test]
#[ignore = "needs git and terraform"]
fn a_call_with_another_ref_is_only_checked_once_that_is_installed() {
    let library = library();
    let root = root(&library);
    let write_call = |tag: &str, arguments: &str| {
        root.write(
            "main.tf",
            call(&format!("git@example.test:team/library.git?ref={tag}"), arguments),
        );
    };
    write_call("v2", "name = 1\n  size = 2");
    assert!(succeeds(TERRAFORM, &root, ".terraform", "get"));
    write_call("v2", "name = 1");
    assert_eq!(errors(&root, ".terraform"), ["missing-argument"]);
    write_call("v1", "name = 1");
    assert_eq!(errors(&root, ".terraform"), [""; 0]);
}

#[test]
#[ignore = "needs git, terraform and terragrunt"]
fn a_unit_is_checked_against_the_cache_until_its_ref_changes() {
    let library = library();
    let unit = root(&library);
    unit.write("calls.tf", "");
    let write_unit = |tag: &str| {
        let source = format!("git::git@example.test:team/library.git//inner?ref={tag}");
        let inputs = indoc! {"
            inputs = {
              name = 1
              sise = 2
            }
        "};
        unit.write(
            "terragrunt.hcl",
            formatdoc! {r#"
                terraform {{
                  source = "{source}"
                }}

                {inputs}"#},
        );
    };
    let lint = || unit.rf(&["lint", "--format", "json", "terragrunt.hcl"]).out;
    let missing = "this module version is not in `.terragrunt-cache`";

    write_unit("v2");
    assert!(lint().contains(missing), "{}", lint());

    Tool("terragrunt").run(&unit, &["init", "--tf-path", "terraform"], "").status(0);
    assert!(lint().contains("`sise`") && !lint().contains("module-call"), "{}", lint());

    write_unit("v1");
    assert!(lint().contains(missing) && !lint().contains("`sise`"), "{}", lint());
}
