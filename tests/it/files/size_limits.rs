//! Tests of the limits on the size of a source, of its formatted text, and of its diagnostics.

use crate::helpers::program::TestDir;
use rf_lint::project::{FormatFailure, FormatMode, FormatOutcome, Overrides, Project};
use std::fs::File;

const BROKEN: (&str, &str) = ("other.hcl", "a = \n");
const SMALL_LIMIT: (&str, &str) = ("rf-lint.toml", "files.max-size = 100\n");

/// Returns a formatted text with this many bytes.
fn text_of_size(size: usize) -> String {
    format!("a = \"{}\"\n", "x".repeat(size - 7))
}

#[test]
fn a_large_source_is_refused_and_the_others_are_processed() {
    let dir = TestDir::new(&[BROKEN]);
    File::create(dir.path("big.hcl")).unwrap().set_len((8 << 20) + 1).unwrap();

    for command in [&["fmt", "--check"][..], &["check"]] {
        let run = dir.rf(command).status(4);
        let output = run.out + &run.err;
        assert!(
            output.contains("`big.hcl`: it is larger than 8 MiB; exclude it, or raise `max-size`"),
            "{output}"
        );
        assert!(output.contains("other.hcl:1"), "{output}");
    }
}

#[test]
fn the_setting_is_the_exact_limit() {
    for (setting, limit) in [("100", 100), ("\"64 KiB\"", 64 << 10), ("\"80KiB\"", 80 << 10)] {
        let dir = TestDir::new(&[("rf-lint.toml", &format!("files.max-size = {setting}\n"))]);
        for (size, status) in [(limit, 0), (limit + 1, 4)] {
            dir.write("a.hcl", text_of_size(size));
            dir.rf(&["check"]).status(status);
            dir.pipe(&["fmt", "--stdin-filename", "b.hcl"], text_of_size(size)).status(status);
        }
    }
}

#[test]
fn values_stay_hidden_if_their_declaration_cannot_be_read() {
    let variable = "variable \"pin\" {\n  sensitive = true\n}\n";
    let schema = "body {\n  attr \"pin\" {\n    sensitive = true\n  }\n}\n";
    let value = "pin=\"zqx\"\n";
    let call = format!("module \"m\" {{\nsource=\"./m\"\n{value}}}\n");
    let test = format!("variables {{\n{value}}}\n");
    let linked = format!("# rf-lint: schema(a.schema.hcl)\n{value}");
    let broken = format!("{} 1\n", linked.trim_end());

    for (refused, declaration, file) in [
        ("variables.tf", variable, ("terraform.tfvars", value)),
        ("variables.tf", variable, ("a.tftest.hcl", &test)),
        ("m/variables.tf", variable, ("main.tf", &call)),
        ("a.pkr.hcl", variable, ("a.auto.pkrvars.hcl", value)),
        ("a.schema.hcl", schema, ("a.hcl", &linked)),
        ("a.schema.hcl", schema, ("a.hcl", &broken)),
    ] {
        let too_large = text_of_size(101).into_bytes();
        let latin_1 = b"a = \"caf\xe9\"\n".to_vec();
        for rest in [too_large, latin_1] {
            let dir = TestDir::new(&[SMALL_LIMIT, file]);
            dir.write(refused, [declaration.as_bytes(), &rest].concat());

            for command in [&["fmt", "--diff"][..], &["check"]] {
                let run = dir.rf(command);
                let output = run.out + &run.err;
                assert!(output.contains("pin") && !output.contains("zqx"), "{output}");
                let shows_source = file.0 == "main.tf" && command.contains(&"--diff");
                assert_eq!(output.contains("\"./m\""), shows_source, "{output}");
            }
        }
    }
}

#[test]
fn an_invalid_size_is_a_configuration_error() {
    for setting in ["0", "-1", "\"2 GiB\"", "\"8 MB\"", "true"] {
        let dir = TestDir::new(&[
            ("rf-lint.toml", &format!("files.max-size = {setting}\n")),
            ("a.hcl", ""),
        ]);
        dir.rf(&["lint"])
            .status(2)
            .err_contains(&["`max-size` must be a size between 1 byte and 1 GiB"]);
    }
}

#[test]
fn a_large_file_that_may_not_be_hcl_is_skipped() {
    let data = format!("[{}1]", "1, ".repeat(100));
    let dir =
        TestDir::new(&[SMALL_LIMIT, ("a.hcl", ""), ("samples.job", &data), ("rows.json", &data)]);
    for command in [&["fmt", "--check"][..], &["check"]] {
        dir.rf(command)
            .status(0)
            .err_contains(&["skipped `samples.job`: it is larger than `max-size`"]);
    }
    dir.rf(&["check", "--affected", "--force-exclude", "rows.json", "samples.job"]).status(0);
}

#[test]
fn exports_saved_schemas_and_baselines_are_not_sources() {
    let export = r#"{"format_version":"1.0","provider_schemas":{"registry.terraform.io/acme/shop":{
        "resource_schemas":{"shop_cart":{"block":{"attributes":{"size":{"type":"number","optional":true}}}}}}}}"#;
    let dir = TestDir::new(&[
        (".git/HEAD", ""),
        SMALL_LIMIT,
        ("export.json", export),
        (
            ".terraform.lock.hcl",
            "provider \"registry.terraform.io/acme/shop\" {\n  version = \"1.0.0\"\n}\n",
        ),
        (
            "versions.tf",
            "terraform {\n  required_providers {\n    shop = { source = \"acme/shop\" }\n  }\n}\n",
        ),
        ("main.tf", "resource \"shop_cart\" \"a\" {\n  sise = 1\n}\n"),
    ]);
    let finds_typo = |flags: &[&str]| {
        dir.rf(&[&["lint", "main.tf"], flags].concat()).out.contains("error[unknown-attribute]")
    };

    assert!(!finds_typo(&[]));
    assert!(finds_typo(&["--provider-schemas", "export.json"]));

    dir.rf(&["providers", "--save", "export.json"]).status(0);
    assert!(finds_typo(&[]));

    dir.rf(&["lint", "--write-baseline", "main.tf"]).status(0);
    assert!(dir.read("rf-baseline.jsonl").len() > 100);
    assert!(!finds_typo(&[]) && finds_typo(&["--no-baseline"]));
}

#[test]
fn a_file_may_outgrow_the_limit_while_it_is_formatted() {
    let text = format!("password=\"oak-heron\"\nb=[{}1]\n", "1,".repeat(35));
    let dir = TestDir::new(&[SMALL_LIMIT, ("a.hcl", &text)]);
    for command in [&["fmt", "--diff"][..], &["check", "--diff"]] {
        let diff = dir.rf(command).status(1).out;
        assert!(
            diff.contains("+password = (sensitive value)") && !diff.contains("heron"),
            "{diff}"
        );
    }
}

#[test]
fn the_library_refuses_the_same_files() {
    let files = [(SMALL_LIMIT.0, SMALL_LIMIT.1.to_owned()), ("a.hcl", text_of_size(101))];
    let files = files.map(|(name, text)| (format!("/memory/{name}").into(), text));
    let mut project = Project::in_memory(files, Overrides::default()).unwrap();

    let outcomes = project.format(FormatMode::Check);
    assert!(
        matches!(outcomes[..], [FormatOutcome::Failed(FormatFailure::NotRead(_))]),
        "{outcomes:?}"
    );
    project.check();
    assert!(project.problems()[0].to_string().contains("larger than 100 bytes"));
}

#[test]
fn a_formatted_text_that_is_too_large_is_not_written() {
    let aligned = format!("{} = 1\n", "k".repeat(100_000));
    let aligned = (0..1000).fold(aligned, |text, index| format!("{text}a{index} = 1\n"));
    let indented = format!("{}{}1{}", "[".repeat(250), "1,".repeat(140_000), "]".repeat(250));

    for (name, text) in [("wide.hcl", aligned), ("deep.rf.json", indented)] {
        let dir = TestDir::new(&[(name, &text), ("small.hcl", "a=1\n")]);
        let run = dir.rf(&["fmt", name, "small.hcl"]);
        assert!(
            run.err.contains(name) && run.err.contains("would be larger than 64 MiB"),
            "{}",
            run.err
        );
        assert_eq!((dir.read(name), dir.read("small.hcl")), (text, "a = 1\n".to_owned()));
    }
}

#[test]
#[ignore = "slow: 50,000 diagnostics"]
fn too_many_warnings_are_an_error() {
    let dir = TestDir::new(&[("a.hcl", &format!("a = [\n{}]\n", "  b.0,\n".repeat(50_002)))]);
    let report = dir.rf(&["lint", "--format", "concise"]).status(1).out;
    assert_eq!(report.lines().count(), 50_001);
    assert!(
        report.contains(
            "error[legacy-index] too many problems of this kind: only 50,000 are reported"
        )
    );
    dir.rf(&["lint", "-A", "legacy-index"]).status(0);
}

#[test]
#[ignore = "slow: 50,000 diagnostics"]
fn the_formatter_limits_its_errors_too() {
    let dir = TestDir::new(&[("a.hcl", &"a = 1\n".repeat(50_010))]);
    let errors = dir.rf(&["fmt", "--check"]).err;
    assert_eq!(errors.matches("is already set").count(), 50_000);
    assert_eq!(errors.matches("only 50,000 are reported").count(), 1);
}
