//! Tests of standard input without a name, whose content determines its language.

use crate::helpers::program::TestDir;
use indoc::indoc;
use rf_lint::fmt::canonical::Options;
use rf_lint::fmt::{Formatted, Formatter};
use rf_lint::languages::FileType;

const UNTIDY: &str = indoc! {r#"
    queue "mail" {
      retry {
        limit = (3)
      }
      name = "${var.name}"
    }
"#};
const TIDY: &str = indoc! {r#"
    queue "mail" {
      name = var.name

      retry {
        limit = 3
      }
    }
"#};

#[test]
fn piped_text_is_formatted_like_a_file_of_its_language() {
    let dir = TestDir::new(&[]);
    for (input, output) in [
        (UNTIDY, TIDY),
        ("init \"a\" {\n  size = (2)\n}\n", "init \"a\" {\n  size = 2\n}\n"),
        ("id = \"${aws_vpc.main.id}\"\n", "id = aws_vpc.main.id\n"),
        ("ids = [\"${lower(\"A\")}\"]\n", "ids = [lower(\"A\")]\n"),
        ("where = \"${source.port == 1e3}\"\n", "where = source.port == 1000\n"),
    ] {
        dir.pipe(&["fmt", "-"], input).status(0).out(output).err("");
    }
}

#[test]
fn piped_text_of_a_tool_with_a_formatter_only_gets_the_layout() {
    let dir = TestDir::new(&[]);
    for input in [
        // Variable files
        "sizes = [\"${\"s\"}\"]\nzones = (3)\n",
        "names = [for user in [{ a = (1) }] : user.a]\nzones = (3)\n",
        // Terragrunt
        "unit \"db\" {\n  source = \"${local.catalog}\"\n  path   = (\"db\")\n}\n",
        "stack \"db\" {\n  path = (\"db\")\n}\n",
        "inputs = {\n  name = \"${local.name}\"\n}\n",
        // Packer
        "source \"null\" \"a\" {\n  communicator = \"${var.kind}\"\n}\n",
        // A piece of a Nomad job
        "group \"web\" {\n  network {\n  }\n  count = 2\n}\n",
        // Like a file, text with blocks might be HCL 1.
        "pool \"a\" {\n  rack = \"${env.RACK}\"\n}\n",
    ] {
        dir.pipe(&["fmt", "-"], input).status(0).out(input).err("");
    }
}

#[test]
fn the_configuration_applies_to_piped_text() {
    let dir = TestDir::new(&[("rf-lint.toml", "[fmt]\ncanonical = false\n")]);
    dir.pipe(&["fmt", "-"], UNTIDY).status(0).out(UNTIDY);
}

#[test]
fn piped_attributes_are_only_a_variable_file_without_references() {
    let dir = TestDir::new(&[]);
    for (input, lint) in [
        ("title = \"${var.title}\"\n", "interpolation-only"),
        ("where = source.memory > 0.5\n", "invalid-expression"),
        ("assert = length(\"a\") > 0\n", "invalid-policy"),
        ("stage = dev\n", "non-constant-value"),
    ] {
        let run = dir.pipe(&["lint", "--format", "concise", "-"], input).out_contains(&[lint]);
        assert_eq!(run.out.contains("non-constant-value"), lint == "non-constant-value", "{input}");
    }
}

#[test]
fn the_library_can_ask_for_the_canonical_form() {
    let file_type = FileType::of("app.hcl".as_ref());
    let mut options = Options::default();
    assert_eq!(Formatter::default().format(UNTIDY, file_type, options), Formatted::Unchanged);

    options.canonical = true;
    let result = Formatter::default().format(UNTIDY, file_type, options);
    assert_eq!(result, Formatted::Changed(TIDY.to_owned()));
}
