//! Tests that no command or format prints sensitive values, whatever the diagnostic. The output
//! must be the same for different values.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const FORMATS: [&str; 7] = ["text", "concise", "json", "sarif", "github", "gitlab", "junit"];

/// Placeholder for the sensitive value in the texts below.
const SECRET: &str = "SECRET";
/// Sensitive values of the same length, so that all positions are the same.
const VALUES: [&str; 2] = ["hunter2qz", "wxkj81mvy"];

const SCHEMA: &str = r#"__schema = "https://hcl-schema.example/draft/2026-09/schema"

body {
  attribute "name" {
    type    = string
    pattern = "^[a-z]+$"
  }

  attribute "password" {
    type      = string
    sensitive = true
    default   = "SECRET"
    enum      = ["first-SECRET", "second-SECRET"]
  }

  attribute "pin" {
    type      = number
    sensitive = true
    max       = 9
  }

  attribute "token" {
    type      = string
    sensitive = true
    pattern   = "^t-"
    min       = 50

    validation {
      condition     = self[0] == 1
      error_message = "a token is long"
    }
  }

  attribute "keys" {
    type           = map(number)
    sensitive      = true
    deprecated     = "use password"
    conflicts_with = ["pin"]
  }

  attribute "passphrase" {
    type       = list(string)
    deprecated = "use keys2"
  }

  attribute "keys2" {
    sensitive = true
  }

  block_header "store" {
    deprecated = "use one"
  }

  block_header "old" {
    label_names = ["name"]
    deprecated  = "use one"

    body {
      attribute "secret" {
        type = number
      }
    }
  }

  block_header "database" {
    label_names = ["name"]
    max_items   = 1

    body {
      attribute "secret" {
        sensitive = true
        type      = object({ user = string, key = string })
      }

      attribute "size" {
        type = number
      }
    }
  }

  block_header "one" {
    unique_labels = true
    label_names   = ["name"]
    open          = true

    body {
      attribute "secret" {
        sensitive = true
      }
    }
  }

  block_header "form" {
    body {
      one_of {
        variant "a" {
          body {
            attribute "value" {
              sensitive = true
            }
            attribute "a" {
              required = true
            }
          }
        }
        variant "b" {
          body {
            attribute "value" {
              type = number
            }
            attribute "b" {
              required = true
            }
          }
        }
      }
    }
  }
}
"#;

/// Files with a diagnostic near a sensitive value, by name.
const NATIVE: [(&str, &str); 42] = [
    ("not_permitted", "password = \"SECRET\"\n"),
    ("wrong_type", "pin = \"SECRET\"\n"),
    ("wrong_type_within", "keys = { a = 1, SECRET = \"SECRET\" }\n"),
    ("mismatch", "token = \"SECRET\"\n"),
    ("conflict", "keys = { SECRET = 1 }\npin = 1\n"),
    (
        "neighbor",
        indoc! {r#"
            password = "first-SECRET"
            name = "A B"
            password2 = 1
        "#},
    ),
    (
        "same_line",
        indoc! {r#"
            database "x" { secret = { user = "u", key = "SECRET" } }
            name = 1
        "#},
    ),
    ("misspelled", "pasword = \"SECRET\"\n"),
    ("other_case", "PASSWORD = \"SECRET\"\n"),
    (
        "misplaced",
        indoc! {r#"
            database "x" {
              password = "SECRET"
            }
        "#},
    ),
    (
        "unknown_block",
        indoc! {r#"
            vault {
              password = "SECRET"
              deep {
                pin = SECRET
              }
            }
        "#},
    ),
    ("unknown_value", "vault = { secret = \"SECRET\", \"a\" = 1, \"a\" = 2 }\n"),
    ("as_block", "password {\n  x = \"SECRET\"\n  y = \"SECRET\" \n}\n"),
    ("block_as_attribute", "database = { secret = \"SECRET\" }\n"),
    (
        "misspelled_block",
        indoc! {r#"
            databse "x" {
              secret = "SECRET"
            }
        "#},
    ),
    (
        "twice",
        indoc! {r#"
            password = "SECRET"
            password = "SECRET"
        "#},
    ),
    (
        "twice_within",
        indoc! {r#"
            database "x" {
              secret = "SECRET"
              secret = "SECRET"
            }
        "#},
    ),
    ("key_twice", "keys = { \"SECRET\" = 1, \"SECRET\" = 2 }\n"),
    ("template", "token = \"${\"SECRET\"}\"\n"),
    ("conditional", "token = true ? \"SECRET\" : \"SECRET\"\n"),
    ("legacy", "token = x.0.SECRET\n"),
    (
        "heredoc",
        indoc! {"
            token = <<E
              SECRET
            E
            pin = <<-E
                SECRET
              E
        "},
    ),
    ("comment", "token = /* x */ \"SECRET\" // y\n"),
    ("breaks", "token = \"SECRET\"\r\nname = 1\n"),
    ("mark", "\u{feff}token = \"SECRET\"\n"),
    (
        "directive",
        indoc! {r#"
            # rf-lint: allow(unused-allow)
            token = "SECRET"
            # rf-lint: whatever
        "#},
    ),
    (
        "many_blocks",
        indoc! {r#"
            database "x" {
            }
            database "y" { secret = "SECRET" }
        "#},
    ),
    (
        "alike",
        indoc! {r#"
            one "x" {
              secret = "SECRET"
            }
            one "x" {
              secret = "SECRET"
            }
        "#},
    ),
    ("renamed", "passphrase = [\"SECRET\"]\n"),
    (
        "renamed_misfit",
        indoc! {r#"
            passphrase = "SECRET"
            keys2 = 1
        "#},
    ),
    (
        "renamed_block",
        indoc! {r#"
            old "x" {
              secret = "SECRET"
            }
        "#},
    ),
    (
        "label",
        indoc! {r#"
            password "SECRET" {
              x = 1
            }
        "#},
    ),
    ("label_misspelled", "pasword \"SECRET\" SECRET {}\n"),
    (
        "no_variant",
        indoc! {r#"
            form {
              value = "SECRET"
            }
        "#},
    ),
    (
        "several_variants",
        indoc! {r#"
            form {
              value = "SECRET"
              a = 1
              b = 2
            }
        "#},
    ),
    ("syntax", "password = \"SECRET\" SECRET\n"),
    ("syntax_before", "x = )\npassword = \"SECRET\"\n"),
    (
        "syntax_open",
        indoc! {r#"
            database "x" {
              secret = "SECRET"
        "#},
    ),
    ("syntax_quote", "password = \"SECRET\nname = 1\n"),
    ("syntax_colon", "password: \"SECRET\"\n"),
    ("syntax_bare", "password \"SECRET\"\n"),
    (
        "syntax_bracket",
        indoc! {r#"
            keys = ["SECRET",
              SECRET SECRET
        "#},
    ),
];

const JSON: [(&str, &str); 19] = [
    ("not_permitted", "{\"password\": \"SECRET\"}"),
    ("wrong_type", "{\"pin\": \"SECRET\"}"),
    ("same_line", "{\"database\": {\"x\": {\"secret\": {\"key\": \"SECRET\"}}}, \"name\": 1}"),
    ("misspelled", "{\"pasword\": {\"a\": \"SECRET\"}}"),
    ("misplaced", "{\"database\": {\"x\": {\"more\": [{\"password\": \"SECRET\"}]}}}"),
    ("no_body", "{\"database\": \"SECRET\", \"one\": {\"x\": \"SECRET\"}}"),
    ("labels", "{\"database\": {\"secret\": \"SECRET\"}}"),
    ("spare_label", "{\"database\": {\"x\": {\"y\": {\"secret\": \"SECRET\"}}}}"),
    ("twice", "{\"password\": \"SECRET\", \"password\": {\"a\": \"SECRET\"}}"),
    ("template", "{\"token\": \"${true ? 1 : SECRET}\", \"keys\": \"${SECRET}\"}"),
    ("alike", "{\"one\": {\"x\": [{\"secret\": \"SECRET\"}, {\"secret\": \"SECRET\"}]}}"),
    ("renamed", "{\"passphrase\": [\"SECRET\"]}"),
    ("renamed_block", "{\"old\": {\"x\": {\"secret\": \"SECRET\"}, \"y\": {}}}"),
    ("no_variant", "{\"form\": {\"value\": \"SECRET\"}}"),
    ("syntax", "{\"password\": \"SECRET\" \"SECRET\", \"name\": 1}"),
    ("syntax_word", "{\"password\": SECRET}"),
    ("syntax_quote", "{\"password\": \"SECRET, \"name\": 1}"),
    ("syntax_open", "{\"password\": \"SECRET\", \"pin\": 'SECRET'"),
    ("syntax_comma", "{\"keys\": {\"a\": \"SECRET\" \"b\": 2}}"),
];

/// Schema documents with a diagnostic near a possible value of a sensitive attribute.
const DOCUMENTS: [(&str, &str); 7] = [
    (
        "default",
        indoc! {r#"
            type = number
            sensitive = true
            default = "SECRET""#},
    ),
    (
        "enum",
        indoc! {r#"
            type = number
            sensitive = true
            enum = ["SECRET", 1]
            default = "SECRET""#},
    ),
    (
        "beside",
        indoc! {r#"
            sensitive = true
            default = "SECRET"
            min = "x"
            required = true"#},
    ),
    (
        "twice",
        indoc! {r#"
            sensitive = true
            default = "SECRET"
            default = "SECRET"
            requird = 1"#},
    ),
    (
        "misspelled",
        indoc! {r#"
            sensitive = true
            defualt = "SECRET"
            enun = ["SECRET"]"#},
    ),
    (
        "not_constant",
        indoc! {r#"
            sensitive = true
            default = "${SECRET}"
            enum = [SECRET]"#},
    ),
    (
        "syntax",
        indoc! {r#"
            sensitive = true
            default = "SECRET" SECRET"#},
    ),
];

/// Returns everything that the program prints or writes in `dir` when it runs with `args`, except
/// for fixed files.
fn printed(dir: &TestDir, args: &[&str]) -> String {
    let run = dir.rf(args);
    run.out + &run.err
}

/// Checks that `said` returns the same text for each sensitive value.
fn same_of_both(what: &str, said: impl Fn(&dyn Fn(&str) -> String) -> String) {
    let [first, second] = VALUES.map(|value| said(&|text: &str| text.replace(SECRET, value)));
    for value in VALUES {
        assert!(!first.contains(value) && !second.contains(value), "{what}: {first}{second}");
    }
    assert_eq!(first, second, "{what}");
}

fn files() -> impl Iterator<Item = (String, String)> {
    let native = NATIVE.iter().map(|(name, text)| (format!("{name}.hcl"), (*text).to_owned()));
    let json = JSON.iter().map(|(name, text)| (format!("{name}.hcl.json"), format!("{text}\n")));
    native.chain(json)
}

#[test]
fn diagnostics_do_not_depend_on_a_sensitive_value() {
    let files: Vec<_> = files().collect();
    let names: Vec<&str> = files.iter().map(|(name, _)| name.as_str()).collect();
    for format in FORMATS {
        same_of_both(format, |fill| {
            let dir = TestDir::new(&[("s.schema.hcl", &fill(SCHEMA))]);
            for (name, text) in &files {
                dir.write(name, fill(text));
            }
            let args = ["lint", "-W", "all", "--schema", "s.schema.hcl", "--format", format];
            let out = printed(&dir, &[&args[..], &["--report", "json=report"], &names].concat());
            for name in &names {
                assert!(out.contains(name), "{format}: no diagnostic in {name}");
            }
            out + &dir.read("report")
        });
    }
}

#[test]
fn fixes_and_layout_do_not_depend_on_a_sensitive_value() {
    let with_schema = |text: &str| {
        if text.starts_with('{') {
            return text.replacen('{', "{\"__schema\": \"s.schema.hcl\", ", 1);
        }
        let (mark, rest) = text.split_at(text.len() - text.trim_start_matches('\u{feff}').len());
        formatdoc! {r#"
            {mark}__schema = "s.schema.hcl"
            {rest}"#}
    };
    let files: Vec<_> = files().map(|(name, text)| (name, with_schema(&text))).collect();
    let names: Vec<&str> = files.iter().map(|(name, _)| name.as_str()).collect();
    same_of_both("fixes", |fill| {
        let dir = TestDir::new(&[("s.schema.hcl", &fill(SCHEMA))]);
        for (name, text) in &files {
            dir.write(name, fill(text));
        }
        let runs = [
            &["lint", "-W", "all", "--statistics"][..],
            &["lint", "-W", "all", "--diff"],
            &["lint", "-W", "all", "--diff", "--unsafe-fixes"],
            &["fmt", "--diff"],
            &["fmt", "--check"],
            &["lint", "-W", "all", "--fix", "--unsafe-fixes"],
            &["lint", "-W", "all"],
        ];
        runs.iter().map(|args| printed(&dir, &[args, &names[..]].concat())).collect()
    });
}

#[test]
fn schema_diagnostics_do_not_depend_on_a_sensitive_default() {
    let schemas = DOCUMENTS.map(|(name, _)| format!("{name}.schema.hcl"));
    let schemas = schemas.each_ref().map(String::as_str);
    let instances = DOCUMENTS.map(|(name, _)| format!("{name}.hcl"));
    let instances = instances.each_ref().map(String::as_str);
    same_of_both("schemas", |fill| {
        let dir = TestDir::new(&[]);
        for ((schema, instance), (_, inside)) in schemas.iter().zip(instances).zip(DOCUMENTS) {
            let document = formatdoc! {r#"
                body {{
                attribute "a" {{
                {inside}
                }}
                }}
            "#};
            dir.write(schema, fill(&document));
            dir.write(instance, format!("__schema = \"{schema}\"\na = \"x\"\n"));
        }
        let mut said = printed(&dir, &[&["fmt", "--diff"], &schemas[..]].concat());
        for format in FORMATS {
            let lint = ["lint", "-W", "all", "--format", format];
            said += &printed(&dir, &[&lint, &schemas[..]].concat());
            said += &printed(&dir, &[&lint, &instances[..]].concat());
            let check = ["schema", "check", "--format", format];
            said += &printed(&dir, &[&check, &schemas[..]].concat());
        }
        for schema in schemas {
            said += &printed(&dir, &["schema", "docs", schema]);
            said += &printed(&dir, &["schema", "bundle", schema]);
        }
        said
    });
}

#[test]
fn schema_documentation_hides_sensitive_defaults() {
    same_of_both("docs", |fill| {
        let dir = TestDir::new(&[("s.schema.hcl", &fill(SCHEMA))]);
        dir.rf(&["schema", "docs", "s.schema.hcl"]).status(0).out
    });
}

#[test]
fn inferred_schema_contains_no_sample_values() {
    for (name, text) in files().filter(|(name, _)| !name.starts_with("syntax")) {
        // The names of keys and blocks are not values.
        if text.contains("SECRET =") || text.contains("\"SECRET\" =") {
            continue;
        }
        same_of_both(&name, |fill| {
            let dir = TestDir::new(&[(&name, &fill(&text))]);
            dir.rf(&["schema", "infer", &name]).out
        });
    }
}

#[test]
fn fixes_keep_sensitive_values() {
    let text = indoc! {r#"
        __schema = "s.schema.hcl"
        nam = "x"
        password = "first-hunter2qz"
    "#};
    let schema = SCHEMA.replace(SECRET, VALUES[0]);
    let dir = TestDir::new(&[("s.schema.hcl", &schema), ("a.hcl", text)]);
    dir.rf(&["lint", "--fix", "--unsafe-fixes", "a.hcl"]).status(0);
    let fixed = dir.read("a.hcl");
    assert!(fixed.contains("first-hunter2qz") && fixed.contains("name"), "{fixed}");
    let args = ["lint", "--fix", "--unsafe-fixes", "--stdin-filename", "b.hcl", "-"];
    let run = dir.pipe(&args, text);
    assert!(run.out.contains("first-hunter2qz"), "{}", run.out);
    assert!(!run.err.contains("hunter2qz"), "{}", run.err);
}
