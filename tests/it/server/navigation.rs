//! Tests of requests about symbols.

use super::client::Client;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};

const DIALECT: &str = indoc! {r#"
    dialect "acme" {
      version = "0.1.0"
    }
"#};
const CONCEPT: &str = indoc! {r#"
    concept "subnet" {
      description = "Part of a network."
    }
"#};

fn rule(name: &str, concept: &str) -> String {
    formatdoc! {r#"
        rule "{name}" {{
          match {{
            type = "{name}"
          }}

          as = {concept}
        }}
    "#}
}

/// Opens a dialect, a pack with a policy for it, and a dialect with the same concept.
fn client() -> Client {
    let policy = indoc! {r#"
        policy_pack "p" {
          version = "0.1.0"
        }

        policy "a" {
          target {
            concept = acme.concept.subnet
          }

          assert  = true
          message = "No."
        }
    "#};
    let mut client = Client::new(&[
        ("acme/dialect.rf.hcl", DIALECT),
        ("acme/concepts.rf.hcl", CONCEPT),
        (
            "acme/rules.rf.hcl",
            &(rule("a", "concept.subnet") + "\n" + &rule("b", "rf.concept.subnet")),
        ),
        ("pack/policies.rf.hcl", policy),
        ("other/dialect.rf.hcl", &DIALECT.replace("acme", "other")),
        ("other/concepts.rf.hcl", CONCEPT),
    ]);
    for name in ["acme/rules.rf.hcl", "acme/concepts.rf.hcl", "pack/policies.rf.hcl"] {
        client.open_file(name);
    }
    client
}

/// Returns the files and lines of locations, sorted.
fn places(client: &Client, locations: &Value) -> Vec<String> {
    let root = client.uri("") + "/";
    let place = |location: &Value| {
        let name = location["uri"].as_str().unwrap().strip_prefix(&root).unwrap();
        format!("{name}:{}", location["range"]["start"]["line"])
    };
    let mut places: Vec<String> = locations.as_array().unwrap().iter().map(place).collect();
    places.sort();
    places
}

#[test]
fn a_reference_leads_to_its_definition() {
    let mut client = client();
    for (file, before) in
        [("acme/rules.rf.hcl", "as = concept."), ("pack/policies.rf.hcl", "acme.concept.")]
    {
        let params = client.at(file, before, "subnet");
        let found = client.request("textDocument/definition", params);
        assert_eq!(places(&client, &found), ["acme/concepts.rf.hcl:0"]);
    }
    // What is built in has no definition.
    let params = client.at("acme/rules.rf.hcl", "rf.concept.", "subnet");
    assert_eq!(client.request("textDocument/definition", params), json!([]));
}

#[test]
fn references_are_found_in_all_source_roots() {
    let mut client = client();
    let mut params = client.at("acme/concepts.rf.hcl", "concept \"", "subnet");
    params["context"] = json!({"includeDeclaration": true});
    let found = client.request("textDocument/references", params);
    let expected = ["acme/concepts.rf.hcl:0", "acme/rules.rf.hcl:5", "pack/policies.rf.hcl:6"];
    assert_eq!(places(&client, &found), expected);
    let params = client.at("acme/rules.rf.hcl", "as = concept.", "subnet");
    let found = client.request("textDocument/documentHighlight", params);
    assert_eq!(found.as_array().unwrap().len(), 1);
}

#[test]
fn renaming_changes_all_references() {
    let mut client = client();
    let params = client.at("acme/rules.rf.hcl", "as = concept.", "subnet");
    let found = client.request("textDocument/prepareRename", params.clone());
    assert_eq!(client.text_in("acme/rules.rf.hcl", &found["range"]), "subnet");
    let with = |name: &str| {
        let mut params = params.clone();
        params["newName"] = name.into();
        params
    };
    let edit = client.request("textDocument/rename", with("segment"));
    client.apply_all(&edit);
    assert!(client.texts["acme/rules.rf.hcl"].contains("as = concept.segment"));
    assert!(client.texts["acme/rules.rf.hcl"].contains("as = rf.concept.subnet"));
    assert!(client.texts["acme/concepts.rf.hcl"].starts_with("concept \"segment\""));
    assert!(client.texts["pack/policies.rf.hcl"].contains("acme.concept.segment"));
    assert!(!client.lints("acme/rules.rf.hcl").contains(&"unknown-symbol".to_owned()));
}

#[test]
fn a_name_that_is_taken_or_invalid_is_refused() {
    let mut client = client();
    client.open("acme/more.rf.hcl", &CONCEPT.replace("subnet", "network"));
    let mut refused = |before: &str, name: &str| {
        let mut params = client.at("acme/rules.rf.hcl", before, "subnet");
        params["newName"] = name.into();
        let id = client.send("textDocument/rename", params);
        client.response(id).unwrap_err()["message"].as_str().unwrap().to_owned()
    };
    let taken = "the concept `network` is already defined in `more.rf.hcl`";
    assert_eq!(refused("as = concept.", "network"), taken);
    assert!(refused("as = concept.", "Sub net").starts_with("`Sub net` is not a valid name"));
    assert!(refused("rf.concept.", "x").contains("is not defined in these files"));
}

#[test]
fn hover_shows_definitions_schemas_and_lints() {
    let mut client = client();
    let hover = |client: &mut Client, file: &str, before: &str, after: &str| {
        let params = client.at(file, before, after);
        let found = client.request("textDocument/hover", params);
        found["contents"]["value"].as_str().unwrap_or_default().to_owned()
    };
    let text = hover(&mut client, "acme/rules.rf.hcl", "as = concept.", "subnet");
    assert_eq!(
        text,
        indoc! {r#"
            ```hcl
            concept "subnet"
            ```

            Part of a network."#}
    );
    let schema = indoc! {r#"
        body {
          attribute "port" {
            type        = number
            default     = 80
            description = "Port to listen on."
          }
        }
    "#};
    client.open("s.schema.hcl", schema);
    client.open(
        "a.hcl",
        indoc! {"
            # rf-lint: schema(s.schema.hcl)
            port = 1 # rf-lint: allow(syntax-error)
        "},
    );
    let text = hover(&mut client, "a.hcl", "", "port");
    assert!(
        text.starts_with(indoc! {"
            ```hcl
            port: number
            ```"}),
        "{text}"
    );
    assert!(text.contains("Port to listen on. Default: `80`."), "{text}");
    let text = hover(&mut client, "a.hcl", "allow(", "syntax-error");
    assert!(text.contains("syntax-error"), "{text}");
    assert_eq!(hover(&mut client, "a.hcl", "port = ", "1"), "");
}

#[test]
fn hover_of_an_old_name_has_its_replacement_and_type() {
    let schema = indoc! {r#"
        body {
          attribute "threads" { type = number }

          attribute "workers" {
            deprecated  = "Renamed in 2.0."
            replaced_by = "threads"
          }

          attribute "procs" {
            deprecated  = true
            replaced_by = "workers"
          }
        }
    "#};
    let mut client = Client::new(&[("s.schema.hcl", schema)]);
    client.open("a.hcl", "# rf-lint: schema(s.schema.hcl)\nworkers = 4\nprocs = 2\n");

    for (name, advice) in [("workers", "Renamed in 2.0; use `threads`"), ("procs", "use `workers`")]
    {
        let params = client.at("a.hcl", "", name);
        let found = client.request("textDocument/hover", params);
        let text = found["contents"]["value"].as_str().unwrap();
        assert!(text.contains(&format!("{name}: number")) && text.contains(advice), "{text}");
    }
}

#[test]
fn symbols_are_found_by_their_names() {
    let mut client = client();
    let found = client.request("workspace/symbol", json!({"query": "SUB"}));
    let found: Vec<_> = found.as_array().unwrap().iter().map(|found| &found["name"]).collect();
    assert_eq!(found, ["subnet", "subnet"]);
}

#[test]
fn schemas_and_local_modules_are_linked() {
    let mut client =
        Client::new(&[("s.schema.hcl", "body {\n}\n"), ("m/main.tf", ""), ("m/a.tf", "")]);
    client.open("a.hcl", "# rf-lint: schema(s.schema.hcl)\n");
    client.open(
        "b.tf",
        indoc! {r#"
            module "m" {
              source = "./m"
            }

            module "n" {
              source = "x/y"
            }
        "#},
    );
    for (file, text, target) in
        [("a.hcl", "s.schema.hcl", "s.schema.hcl"), ("b.tf", "\"./m\"", "m/main.tf")]
    {
        let params = json!({"textDocument": client.document(file)});
        let links = client.request("textDocument/documentLink", params);
        assert_eq!(links.as_array().unwrap().len(), 1, "{links}");
        assert_eq!(client.text_in(file, &links[0]["range"]), text);
        assert_eq!(links[0]["target"], client.uri(target));
        let params = client.at(file, "", text);
        let found = client.request("textDocument/definition", params);
        assert_eq!(places(&client, &found), [format!("{target}:0")]);
    }
}

/// Opens a Terraform module that calls another one.
fn terraform() -> Client {
    let mut client = Client::new(&[
        (
            "main.tf",
            indoc! {r#"
                module "net" {
                  source = "./net"
                  region = var.region
                }

                locals {
                  id = module.net.id
                }
            "#},
        ),
        (
            "variables.tf",
            indoc! {r#"
                variable "region" {
                  description = "Where."
                  type        = string
                }
            "#},
        ),
        ("dev.tfvars", "region = \"eu\"\n"),
        (
            "net/main.tf",
            indoc! {r#"
                variable "region" {
                  type = string
                }

                output "id" {
                  value = var.region
                }
            "#},
        ),
    ]);
    for name in ["main.tf", "variables.tf", "dev.tfvars", "net/main.tf"] {
        client.open_file(name);
    }
    client
}

#[test]
fn symbols_of_terraform_modules_are_found() {
    let mut client = terraform();
    for (file, before, after, target) in [
        ("main.tf", "var.", "region", "variables.tf:0"),
        ("dev.tfvars", "", "region", "variables.tf:0"),
        ("main.tf", "  ", "region", "net/main.tf:0"),
        ("main.tf", "module.net.", "id", "net/main.tf:4"),
        ("main.tf", "module.", "net", "main.tf:0"),
        ("main.tf", "source = ", "\"./net\"", "net/main.tf:0"),
    ] {
        let params = client.at(file, before, after);
        let found = client.request("textDocument/definition", params);
        assert_eq!(places(&client, &found), [target], "{before}{after}");
    }
    let params = client.at("main.tf", "var.", "region");
    let text = client.request("textDocument/hover", params)["contents"]["value"].clone();
    assert_eq!(
        text,
        indoc! {r#"
            ```hcl
            variable "region"
            type: string
            ```

            Where.

            - `"eu"` for `dev.tfvars`"#}
    );
}

#[test]
fn variables_are_renamed_in_their_module_and_its_callers() {
    let mut client = terraform();
    let mut rename = |file: &str, before: &str, name: &str| {
        let mut params = client.at(file, before, "region");
        params["newName"] = name.into();
        let edit = client.request("textDocument/rename", params);
        client.apply_all(&edit);
        ["main.tf", "variables.tf", "dev.tfvars", "net/main.tf"]
            .map(|file| client.texts[file].clone())
    };
    let [main, variables, values, net] = rename("main.tf", "var.", "place");
    assert!(main.contains("  region = var.place\n"), "{main}");
    assert!(variables.starts_with("variable \"place\" {") && values.starts_with("place = "));
    assert!(net.starts_with("variable \"region\" {"));
    let [main, _, _, net] = rename("net/main.tf", "var.", "zone");
    assert!(main.contains("  zone   = var.place\n"), "{main}");
    assert!(net.starts_with("variable \"zone\" {") && net.contains("value = var.zone"), "{net}");
}
