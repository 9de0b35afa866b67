//! A check that cannot run is listed, and what can still be checked is.

use crate::helpers::program::TestDir;
use serde_json::Value;

fn report(dir: &TestDir, args: &[&str]) -> Value {
    let select = ["lint", "--format", "json", "-A", "style", "-A", "unused-definition"];
    serde_json::from_str(&dir.rf(&[&select[..], args].concat()).out).unwrap()
}

/// Returns the values of `keys` in each entry of a list, separated by spaces.
fn lines(list: &Value, keys: &[&str]) -> Vec<String> {
    let text = |value: &Value| value.as_str().map_or(value.to_string(), str::to_owned);
    let line =
        |entry: &Value| keys.iter().map(|key| text(&entry[key])).collect::<Vec<_>>().join(" ");
    list.as_array().unwrap().iter().map(line).collect()
}

fn diagnostics(files: &[(&str, &str)], args: &[&str]) -> Vec<String> {
    lines(&report(&TestDir::new(files), args)["diagnostics"], &["path", "level", "message"])
}

fn not_checked(files: &[(&str, &str)]) -> Vec<String> {
    lines(&report(&TestDir::new(files), &[])["not_checked"], &["kind", "path", "names", "reason"])
}

fn module(references: &str) -> String {
    format!(
        "locals {{\n  prefix = 1\n  zone_1 = 2\n}}\noutput \"a\" {{\n  value = [{references}]\n}}\n"
    )
}

const GENERATE: &str =
    "generate \"a\" {\n  path = \"a.tf\"\n  if_exists = \"skip\"\n  contents = run_cmd(\"a\")\n}\n";

#[test]
fn a_module_with_a_gap_gets_a_warning_for_a_typo_and_is_listed() {
    let main = module("local.team, local.prefx, local.zone_2");
    for (other, reason) in [
        (("m/a.tf.j2", "{% include 'b' %}"), "`a.tf.j2` is a template"),
        (("m/a.tf.enc", "?"), "`a.tf.enc` is encrypted"),
        ((".gitignore", "m/_made.tf\n"), "`_made.tf` is in `.gitignore`, so it may be generated"),
        (("m/.gitignore", "*.gen.tf\n"), "`*.gen.tf` is in `.gitignore`, so it may be generated"),
        (
            ("m/terragrunt.hcl", GENERATE),
            "the contents of a file that `terragrunt.hcl` generates are not known",
        ),
    ] {
        let files = [("m/main.tf", &*main), other];
        assert_eq!(
            diagnostics(&files, &[]),
            ["m/main.tf warning unknown local value `prefx`"],
            "{reason}"
        );
        let listed = format!(r#"names m ["local.prefx","local.team","local.zone_2"] {reason}"#);
        assert_eq!(not_checked(&files)[0], listed);
        let dir = TestDir::new(&files);
        dir.rf(&["lint", "--fix", "--unsafe-fixes"]).status(0);
        assert_eq!(dir.read("m/main.tf"), main);
    }
}

#[test]
fn files_that_cannot_define_a_name_leave_it_an_error() {
    let main = module("local.team");
    for others in [
        &[("m/backend.tf.tpl", "terraform {\n  backend \"s3\" {\n    key = \"${key}\"\n  }\n}\n")]
            [..],
        &[("m/a.tf.bak", "locals {\n  team = 1\n}\n")],
        &[("m/a.tf.j2", "{% include 'b' %}"), ("m/a.tf", "")],
        &[(
            ".gitignore",
            "override.tf\n*_override.tf\n*.local.tf\nagent*.tf\nbackend.tf\nn/a.tf\n!b.tf\n*.tfvars\n",
        )],
        &[(".gitignore", "made.tf\n"), ("m/made.tf", "")],
    ] {
        let files = [&[("m/main.tf", &*main)], others].concat();
        assert_eq!(
            diagnostics(&files, &[]),
            ["m/main.tf error unknown local value `team`"],
            "{others:?}"
        );
        assert!(not_checked(&files).iter().all(|omission| !omission.contains("local.team")));
    }
    let template = ("m/a.tf.j2", "locals {\n  team = \"{{ team }}\"\n}\n");
    assert_eq!(diagnostics(&[("m/main.tf", &main), template], &[]), [""; 0]);
}

#[test]
fn a_name_that_is_ignored_everywhere_only_makes_errors_warnings() {
    let files = [
        ("m/main.tf", &*module("local.team, local.prefx")),
        (".gitignore", "personal.tf\ngenerated-*.tf\n"),
    ];
    assert_eq!(
        diagnostics(&files, &[]),
        [
            "m/main.tf warning unknown local value `team`",
            "m/main.tf warning unknown local value `prefx`"
        ]
    );
}

#[test]
fn parts_of_modules_are_listed() {
    let fragment = [("m/main.tf", &*module("var.team, local.prefx"))];
    assert_eq!(diagnostics(&fragment, &[])[1], "m/main.tf warning unknown local value `prefx`");
    assert!(not_checked(&fragment)[0].ends_with("it uses variables but defines none"));

    let unit = GENERATE.replace("run_cmd(\"a\")", "file(\"../shared/a.tf\")");
    let shared = "provider \"a\" {\n  b = var.c\n}\nlocals {\n  d = var.c\n}\n";
    let files = [("shared/a.tf", shared), ("u/terragrunt.hcl", &unit), ("u/main.tf", "")];
    assert_eq!(
        not_checked(&files),
        [r#"names shared ["var.c"] Terragrunt copies its files into other modules"#]
    );
}

#[test]
fn files_without_their_unit_are_listed() {
    assert!(
        not_checked(&[("env/a.tfvars", "a = 1\n")])[0].starts_with(r#"values env ["a.tfvars"]"#)
    );
    let dir = TestDir::new(&[("a.rf.hcl", "concept \"a\" {}\n")]);
    assert_eq!(
        lines(&report(&dir, &["a.rf.hcl"])["not_checked"], &["kind", "path"]),
        ["names a.rf.hcl"]
    );

    let dir = TestDir::new(&[("a.tf", "output \"a\" {\n  value = templatefile(\"b\", {})\n}\n")]);
    dir.write("b", "a".repeat(2 << 20));
    assert_eq!(lines(&report(&dir, &[])["not_checked"], &["kind", "path"]), ["values ."]);
}

#[test]
fn a_definition_in_a_template_is_not_a_duplicate() {
    let template = "{% if a %}\nvariable \"a\" {}\n{% endif %}\n";
    let found = diagnostics(&[("a.tf", template), ("b.tf", "variable \"a\" {}\n")], &[]);
    assert_eq!(found, ["a.tf warning skipped: looks like a template"]);
}

#[test]
fn terraspace_adds_its_shared_files_to_stacks() {
    let files = [
        ("app/stacks/a/main.tf", &*module("local.team, local.other")),
        ("config/app.rb", ""),
        ("config/terraform/locals.tf", "locals {\n  team = \"<%= Terraspace.env %>\"\n}\n"),
    ];
    assert_eq!(
        diagnostics(&files, &[]),
        ["app/stacks/a/main.tf error unknown local value `other`"]
    );
}

#[test]
fn calls_are_checked_although_one_side_has_a_gap() {
    let called = ("m/main.tf", "variable \"region\" {}\noutput \"address\" {\n  value = 1\n}\n");
    let app = "module \"m\" {\n  source = \"../m\"\n  regoin = 1\n  other = 2\n}\n\
                  output \"a\" {\n  value = [module.m.adress, module.m.further]\n}\n";
    let found =
        |ignored| diagnostics(&[called, ("app/main.tf", app), (".gitignore", ignored)], &[]);
    assert_eq!(found("app/made.tf"), found(""));
    assert_eq!(
        found("m/_made.tf"),
        [
            "app/main.tf error missing required argument `region`",
            "app/main.tf warning module `../m` has no variable `regoin`",
            "app/main.tf warning module `m` has no output `adress`",
        ]
    );
}

#[test]
fn the_summary_counts_what_the_json_output_lists() {
    let main = "module \"a\" {\n  source = \"a/b/c\"\n  version = \"1.0.0\"\n}\n\
                resource \"acme_a\" \"a\" {}\nresource \"acme_a\" \"b\" {}\n\
                resource \"random_pet\" \"a\" {\n  colour = 1\n}\n";
    let dialect = "dialect \"a\" {\n  version = \"1.0.0\"\n  provider \"acme/acme\" {\n    version = \">= 1.0.0\"\n  }\n}\n\
                   rule \"a\" {\n  match {\n    type = \"acme_a\"\n  }\n  as = rf.concept.subnet\n}\n";
    let unit = "terraform {\n  source = \"tfr:///a/b/c?version=1.0.0\"\n}\n";
    let files = [
        ("main.tf", main),
        ("a.hcl", "a = 1,\n"),
        ("d/a.rf.hcl", dialect),
        ("u/terragrunt.hcl", unit),
    ];
    let listed = not_checked(&files);
    let starts = [
        r#"module-call . ["module.a"] the module is not installed; run `terraform get`"#,
        r#"resources . ["acme_a.a","acme_a.b"] hashicorp/acme: no built-in schema for this provider"#,
        r#"arguments . ["random_pet.a.colour"] it is not in hashicorp/random"#,
        "file a.hcl [] it looks like HCL 1",
        r#"rules d ["acme_a"] acme/acme: no built-in schema for this provider"#,
        "module-call u/terragrunt.hcl [] the module of the unit is not in `.terragrunt-cache`",
    ];
    assert_eq!(listed.len(), starts.len(), "{listed:#?}");
    assert!(listed.iter().zip(starts).all(|(line, start)| line.starts_with(start)), "{listed:#?}");

    let stderr = |files| {
        String::from_utf8(TestDir::new(files).command(&["lint"]).output().unwrap().stderr).unwrap()
    };
    let summary = "not checked: 1 skipped file, 2 module calls, 2 resources without a schema, \
                   1 argument without a schema, 1 rule without a schema (--format json lists them); \
                   `terraform get` installs the modules; `terragrunt init` downloads the module of a unit; \
                   `rf providers` says which schemas are missing\n\
                   checked 3 files: ";
    assert!(stderr(&files).contains(summary), "{}", stderr(&files));
    assert_eq!(stderr(&[("a.hcl", "a = 1\n")]), "checked 1 file: no problems found\n");
}

#[test]
fn costly_values_are_unknown_and_listed() {
    let keys: Vec<String> = (0..2000).map(|at| format!("k{at} = 1")).collect();
    let copies: Vec<String> =
        (0..1200).map(|at| format!("c{at} = merge(local.big, {{ a = 1 }})\n")).collect();
    let main = format!(
        "locals {{\nbig = {{ {} }}\n{}}}\noutput \"a\" {{\n  value = [can(1) ? 1 : file(\"a\"), local.gone]\n}}\n",
        keys.join(", "),
        copies.concat()
    );
    let report = report(&TestDir::new(&[("main.tf", &main)]), &[]);
    assert_eq!(lines(&report["diagnostics"], &["message"]), ["unknown local value `gone`"]);
    assert_eq!(lines(&report["not_checked"], &["kind", "path"]), ["values ."]);
}

#[test]
fn long_cycles_of_units_are_found() {
    let unit = |at: usize, next: usize| {
        (
            format!("u{at}/terragrunt.hcl"),
            format!("dependencies {{\n  paths = [\"../u{next}\"]\n}}\n"),
        )
    };
    // The last unit depends on the cycle, and is not a part of it.
    let units: Vec<_> = (0..40).map(|at| unit(at, (at + 1) % 40)).chain([unit(40, 0)]).collect();
    let files: Vec<(&str, &str)> = units.iter().map(|(path, text)| (&**path, &**text)).collect();
    let found = diagnostics(&files, &[]);
    assert_eq!(found.len(), 40);
    assert_eq!(found[0], "u0/terragrunt.hcl error reference cycle: `u0` -> `u1` -> … -> `u0`");
}

#[test]
fn a_stack_only_excuses_the_paths_that_it_copies_or_creates() {
    let unit = ("units/db/terragrunt.hcl", "dependencies {\n  paths = [\"../network\"]\n}\n");
    for (block, errors) in [
        ("source = \"../units/dbproxy\"\npath = \"db\"", 1),
        ("source = \"../other/db\"\npath = \"network\"", 1),
        ("source = \"../units/db\"\npath = \"a\"", 0),
        ("source = \"git::https://example.com/a.git//units/db?ref=v1\"\npath = \"a\"", 0),
        ("source = \"${values.catalog}/units/db\"\npath = \"a\"", 0),
        ("source = \"../a\"\npath = \"../units/network\"\nno_dot_terragrunt_stack = true", 0),
    ] {
        let stack = format!("unit \"a\" {{\n{block}\n}}\n");
        assert_eq!(
            diagnostics(&[unit, ("live/terragrunt.stack.hcl", &stack)], &[])
                .iter()
                .filter(|found| found.starts_with(unit.0))
                .count(),
            errors,
            "{block}"
        );
    }
}

fn lock_file(version: &str) -> String {
    format!("provider \"registry.terraform.io/hashicorp/aws\" {{\n{version}\n}}\n")
}

#[test]
fn a_broken_lock_file_is_an_error() {
    for (version, message) in [
        ("<<<<<<< a\n=======\n>>>>>>> b", "unresolved merge conflict"),
        ("version = \"~> 6.0\"", "expected an exact version, such as `\"1.2.3\"`"),
        ("", "missing required attribute `version` in `provider`"),
    ] {
        for unit in ["a/main.tf", "a/terragrunt.hcl"] {
            let files = [(unit, ""), ("a/.terraform.lock.hcl", &lock_file(version))];
            for args in [&[][..], &["--affected", unit], &["a/.terraform.lock.hcl"]] {
                assert_eq!(
                    diagnostics(&files, args),
                    [format!("a/.terraform.lock.hcl error {message}")],
                    "{args:?}"
                );
            }
        }
    }
}

#[test]
fn a_change_of_data_affects_the_units_that_read_it() {
    let caller = "module \"m\" {\n  source = \"../m\"\n}\n";
    let renders = |path| {
        format!("output \"a\" {{\n  value = templatefile(\"${{path.module}}/{path}\", {{}})\n}}\n")
    };
    let files = [
        ("app/main.tf", caller),
        ("app/.terraform.lock.hcl", &lock_file("version = \"6.46.0\"")),
        ("m/main.tf", "resource \"aws_eip\" \"a\" {\n  vpc = true\n}\n"),
        ("web/main.tf", &renders("../shared/start.sh")),
        ("shared/start.sh", "echo ${port}\n"),
        ("db/main.tf", &renders("files/${\"a\"}.yaml")),
        ("db/files/a.yaml", "a: ${port}\n"),
        ("db/README.md", ""),
        ("old/main.tf", &caller.replace("../m", "../removed")),
        ("old/rf-lint.toml", ""),
        ("image/a.pkr.hcl", "build {\n  sources = [\"source.null.a\"]\n}\n"),
    ];
    for (changed, broken) in [
        ("app/.terraform.lock.hcl", &["m/main.tf"][..]),
        ("shared/start.sh", &["web/main.tf"]),
        ("db/files/a.yaml", &["db/main.tf"]),
        ("removed/main.tf", &["old/main.tf"]),
        ("old/rf-lint.toml", &["old/main.tf"]),
        ("image/removed.pkr.hcl", &["image/a.pkr.hcl"]),
        ("db/README.md", &[]),
    ] {
        let report = report(&TestDir::new(&files), &["--affected", "--force-exclude", changed]);
        assert_eq!(lines(&report["diagnostics"], &["path"]), broken, "{changed}");
    }
}

#[test]
fn values_of_a_stack_are_checked_when_its_unit_changes_or_listed_as_not_checked() {
    let stack =
        |source: &str| format!("unit \"a\" {{\n  source = \"{source}\"\n  path = \"a\"\n}}\n");
    let dir = TestDir::new(&[
        ("unit/terragrunt.hcl", "inputs = { a = values.size }\n"),
        ("live/terragrunt.stack.hcl", &stack("../unit")),
        ("remote/terragrunt.stack.hcl", &stack("git::https://example.com/a.git")),
    ]);
    assert!(
        dir.rf(&["lint", "--affected", "unit/terragrunt.hcl"]).status(1).out.contains("`size`")
    );
    for (path, is_listed) in [("live", false), ("remote", true)] {
        let out = dir.rf(&["lint", "--format", "json", path]).out;
        assert_eq!(out.contains("a source of the stack"), is_listed, "{out}");
    }
}

#[test]
fn what_a_scenario_leaves_out_is_listed() {
    let repeated = "resource \"terraform_data\" \"a\" {\n  count = 2049\n}\n";
    let decoded = "output \"a\" {\n  value = yamldecode(file(\"a.yaml\"))\n}\n";
    let unit = "terraform {\n  extra_arguments \"a\" {\n    commands = []\n    arguments = [\"-var-file=a\"]\n  }\n}\n";
    let matrix = "target \"a\" {\n  name = \"a-${x}-${y}\"\n  matrix = { x = range(17), y = range(16) }\n}\n";

    for (files, reason) in [
        (&[("main.tf", repeated)][..], "only the first 2048 instances"),
        (&[("main.tf", decoded), ("a.yaml", &"#".repeat(3 << 20))], "too large"),
        (&[("main.tf", decoded), ("a.yaml", "a: !!int 1\n")], "cannot decode"),
        (&[("main.tf", "variable \"a\" {}\n"), ("terragrunt.hcl", unit)], "`extra_arguments`"),
        (&[("docker-bake.hcl", matrix)], "more than 256 combinations"),
    ] {
        let listed = not_checked(files);
        assert!(listed.len() == 1 && listed[0].contains(reason), "{reason}: {listed:?}");
    }
}

#[test]
fn a_misspelled_input_in_a_file_that_a_unit_reads_is_reported_there() {
    let unit = "inputs = read_terragrunt_config(\"../app.hcl\").locals\n";
    let found = |locals: &str| {
        let settings = format!("locals {{\n{locals}\n}}\n");
        let files = [
            ("a/main.tf", "variable \"subnet\" {}\n"),
            ("a/terragrunt.hcl", unit),
            ("app.hcl", &settings),
        ];
        diagnostics(&files, &[])
    };
    assert_eq!(found("subent = 1"), ["app.hcl warning unknown variable `subent`"]);
    assert_eq!(found("subnet = 1\nsubnets = 2"), [""; 0]);
    assert!(found("owner = 1")[0].contains("missing"));
}

#[test]
fn a_template_with_a_lone_carriage_return_is_listed_and_not_reported() {
    let main = "output \"a\" {\n  value = templatefile(\"${path.module}/t\", { a = 1 })\n}\n";

    // Terraform accepts all of these.
    for template in ["a\rb\r", "a\r\r\n${a}\r\r\n", "${a}\r${b"] {
        let files = [("main.tf", main), ("t", template)];
        assert_eq!(diagnostics(&files, &[]), [""; 0], "{template:?}");

        let listed = not_checked(&files);
        assert!(listed.len() == 1 && listed[0].contains("template"), "{template:?}: {listed:?}");
    }
}
