//! The quick fixes that write what is missing: a variable, a local value, or the arguments of a call.

use super::client::Client;

const OUTPUT: &str = "output \"a\" {\n  value = [var.zone, var.zone, local.size]\n}\n";

#[test]
fn a_variable_is_declared_beside_the_other_variables() {
    let variables = "variable \"a\" {}\r\nvariable \"b\" {}";
    let mut client = Client::new(&[("main.tf", OUTPUT), ("variables.tf", variables)]);
    client.open_file("main.tf");
    client.open_file("variables.tf");

    let actions = client.actions("main.tf", None);
    let title = "Declare the variable `zone`";
    assert_eq!(actions.iter().filter(|action| action["title"] == title).count(), 1);

    client.act("main.tf", title);
    assert_eq!(
        client.texts["variables.tf"],
        [variables, "\r\n\r\nvariable \"zone\" {\r\n}\r\n"].concat()
    );
    assert_eq!(client.texts["main.tf"], OUTPUT);
}

#[test]
fn the_first_declarations_are_added_to_the_document() {
    let mut client = Client::new(&[("main.tf", OUTPUT)]);
    client.open_file("main.tf");
    client.act("main.tf", "Declare the variable `zone`");
    client.act("main.tf", "Declare the local value `size`");

    let declarations = "\nvariable \"zone\" {\n}\n\nlocals {\n  size = null\n}\n";
    assert_eq!(client.texts["main.tf"], [OUTPUT, declarations].concat());
    assert!(!client.lints("main.tf").contains(&"unknown-symbol".to_owned()));
}

#[test]
fn a_local_value_joins_an_existing_block() {
    let mut client = Client::new(&[]);
    for name in ["main.tf", "unit/terragrunt.hcl"] {
        client.open(name, "locals { a = local.size }\n");
        client.act(name, "Declare the local value `size`");
        assert_eq!(client.texts[name], "locals {\n  a    = local.size\n  size = null\n}\n");
    }
}

#[test]
fn the_required_arguments_of_a_call_are_added() {
    let variables = "variable \"name\" { type = string }\nvariable \"ports\" { type = object({ web = number, admin = optional(number) }) }\n\
        variable \"size\" { default = 1 }\n";
    let mut client = Client::new(&[
        ("rf-lint.toml", "[terraform.source-map]\n\"example/app/aws\" = \"app\"\n"),
        ("app/main.tf", variables),
    ]);

    for source in ["./app", "example/app/aws"] {
        let start = format!("module \"a\" {{\n  source = \"{source}\"\n");
        client.open("main.tf", &format!("{start}}}\n"));
        client.act("main.tf", "Add the required arguments");
        assert_eq!(
            client.texts["main.tf"],
            format!("{start}  name   = \"\"\n  ports  = {{ web = 0 }}\n}}\n")
        );
    }
}

#[test]
fn a_reserved_name_is_not_declared() {
    let mut client = Client::new(&[]);
    client.open("main.tf", "output \"a\" {\n  value = var.count\n}\n");
    let actions = client.actions("main.tf", None);
    assert!(!actions.is_empty() && !format!("{actions:?}").contains("Declare"), "{actions:?}");
}
