//! Each real tool reads the same values from generated files before and after `rf fmt --canonical`.

use crate::helpers::program::TestDir;
use crate::real_tools::{TERRAFORM, Tool};
use indoc::{formatdoc, indoc};
use proptest::prelude::*;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::fmt::Write as _;

/// The forms of a string, a number, and a list of strings, in which `S`, `N`, and `L` stand for these, and `V` for a
/// variable. The first two of each contain no other form.
const STRINGS: &[&str] = &[
    "V",
    "\"text\"",
    "\"${S}\"",
    "\"${S}\"",
    "\"${~ S /* c */ ~}\"",
    "\"${S # c\n}\"",
    "\"a-${S}\"",
    "(S)",
    "(true ? S : S)",
    "(false ? \"a\" : 1)",
    "[\"a\", \"b\"][1]",
    "upper(S)",
    "join(\"-\", L)",
    "{ \"${V}\" = S }[V]",
    "{\n\"k\" : S\n}.k",
    "jsonencode([N, L])",
];
const NUMBERS: &[&str] = &["3", "1.50", "\"${N}\"", "\"${N + N}\" * 2", "length(L)", "max(N, N)"];
const LISTS: &[&str] = &[
    "[V]",
    "[\"a\", \"b\"]",
    "\"${L}\"",
    "[S, S]",
    "concat(L, L)",
    "[for item in L : \"${item}\"]",
];

/// Writes random values, in which `variable` is the reference to a string.
struct ValueGenerator {
    variable: &'static str,
    rng: TestRng,
}

impl ValueGenerator {
    fn new(variable: &'static str) -> Self {
        Self { variable, rng: TestRng::deterministic_rng(RngAlgorithm::ChaCha) }
    }

    /// Returns an expression with one of `forms`, which is nested at most `depth` times.
    fn expression(&mut self, forms: &[&str], depth: usize) -> String {
        let count = if depth == 0 { 2 } else { forms.len() };
        let form = forms[self.rng.random_range(0..count)];

        let expand = |character| match character {
            'S' => self.expression(STRINGS, depth - 1),
            'N' => self.expression(NUMBERS, depth - 1),
            'L' => self.expression(LISTS, depth - 1),
            'V' => self.variable.to_owned(),
            other => other.to_string(),
        };
        form.chars().map(expand).collect()
    }

    /// Returns many lines of the form `v1 = STRING`.
    fn attributes(&mut self) -> String {
        let mut lines = String::new();
        for number in 0..150 {
            writeln!(lines, "v{number} = {}", self.expression(STRINGS, 4)).unwrap();
        }
        lines
    }
}

/// A team's order for a block of each tool, which differs from both the files and the usual order.
const OWN_ORDER: &str = indoc! {r#"
    [fmt.attribute-order]
    resource = ["triggers_replace", "lifecycle", "*", "count"]
    before_hook = ["execute", "commands"]
    task = ["*", "driver"]
    build = ["name", "*", "sources"]
    target = ["args", "tags"]
"#};

/// Checks that the output of `read` is the same after the file `name` gets the canonical form, and again after it gets
/// [`OWN_ORDER`].
fn check_same_values(name: &str, text: &str, read: impl Fn(&TestDir) -> String) {
    let dir = TestDir::new(&[(name, text)]);
    let expected = read(&dir);
    assert!(expected.contains("TEXT"), "{expected}");

    dir.rf(&["fmt", "--canonical"]).status(0).err("");
    let wrapper_count = |text: &str| text.matches("\"${").count();
    assert!(wrapper_count(&dir.read(name)) < wrapper_count(text) * 2 / 3);

    assert_eq!(read(&dir), expected);

    dir.write("rf-lint.toml", OWN_ORDER);
    dir.rf(&["fmt", "--canonical"]).status(0).out(&format!("{name}\n")).err("");
    assert_eq!(read(&dir), expected);
}

#[test]
#[ignore = "needs terraform"]
fn terraform_plans_the_same() {
    let attributes = ValueGenerator::new("var.name").attributes();
    let text = formatdoc! {r#"
        variable name {{
          validation {{
            error_message = "No name."
            condition = var.name != ""
          }}
          default = true ? "web" : "api"
        }}

        resource terraform_data app {{
          lifecycle {{
            precondition {{
              condition = "${{var.name}}" == "web"
              error_message = "Wrong name."
            }}
            create_before_destroy = true
          }}
          input = {{
          {attributes}}}
          count = "${{2}}"

          # --- Replacement ---
          provisioner local-exec {{
            command = "true"
          }}
          # triggers_replace = []
          triggers_replace = [var.name]
        }}
    "#};

    check_same_values("main.tf", &text, |dir| {
        TERRAFORM.run(dir, &["plan", "-no-color"], "").status(0).out
    });
}

#[test]
#[ignore = "needs terragrunt"]
fn terragrunt_renders_the_same() {
    let attributes = ValueGenerator::new("local.name").attributes();
    let text = formatdoc! {r#"
        terraform {{
          before_hook second {{
            commands = ["plan"]
            execute = ["echo", "${{local.name}}"]
          }}
          source = ("../module")
          before_hook first {{
            commands = ["plan"]
            execute = ["true"]
          }}
        }}

        inputs = {{
        {attributes}}}

        locals {{
          name = "web"
        }}
    "#};

    check_same_values("terragrunt.hcl", &text, |dir| {
        Tool("terragrunt").run(dir, &["render", "--json"], "").status(0).out
    });
}

#[test]
#[ignore = "needs nomad"]
fn nomad_submits_the_same_job() {
    let attributes = ValueGenerator::new("var.name").attributes();
    let text = formatdoc! {r#"
        variable name {{
          default = "web"
        }}

        job web {{
          constraint {{
            attribute = "${{attr.kernel.name}}"
            value = "linux"
          }}
          datacenters = ["${{var.name}}"]

          group web {{
            task web {{
              config {{
                mount {{
                  target = "${{NOMAD_TASK_DIR}}"
                }}
                labels = "${{{{ team = var.name }}}}"
                image = "${{var.name}}"
              }}
              driver = true ? "docker" : "exec"
              env {{
              {attributes}}}
            }}
            # [START placement]
            dynamic constraint {{
              content {{
                attribute = "${{meta.rack}}"
                value = "${{constraint.value}}"
              }}
              for_each = ["a", "b"]
            }}
            count = "${{length(var.name == "" ? [] : [1])}}"
            # [END placement]
            shutdown_delay = "5s"
          }}
        }}
    "#};

    check_same_values("web.hcl", &text, |dir| {
        Tool("nomad").run(dir, &["job", "run", "-output", "web.hcl"], "").status(0).out
    });
}

#[test]
#[ignore = "needs packer"]
fn packer_inspects_the_same() {
    let attributes = ValueGenerator::new("var.name").attributes();
    let text = formatdoc! {r#"
        variable name {{
          default = "web"
        }}

        locals {{
        {attributes}}}

        source null web {{
          communicator = ("none")
        }}

        build {{
          provisioner breakpoint {{}}
          sources = ["source.null.web"]
          ### Local steps
          provisioner shell-local {{
            inline = ["${{var.name}}"]
          }}
          name = true ? "image" : "other"
        }}
    "#};

    check_same_values("web.pkr.hcl", &text, |dir| {
        Tool("packer").run(dir, &["inspect", "."], "").status(0).out
    });
}

#[test]
#[ignore = "needs docker-buildx"]
fn buildx_prints_the_same_targets() {
    let attributes = ValueGenerator::new("TAG").attributes();
    let text = formatdoc! {r#"
        variable TAG {{
          validation {{
            condition = TAG != ""
            error_message = "No tag."
          }}
          default = ("web")
        }}

        target default {{
          tags = ["${{TAG}}"]
          args = {{
          {attributes}}}
        }}
    "#};

    check_same_values("docker-bake.hcl", &text, |dir| {
        Tool("docker-buildx").run(dir, &["bake", "--progress=quiet", "--print"], "").status(0).out
    });
}
