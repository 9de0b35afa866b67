//! Code that Terraform or OpenTofu runs gets no error, and no fix breaks it.

use crate::helpers::program::TestDir;

/// Returns the lines of the errors in a module.
fn errors(files: &[(&str, &str)]) -> Vec<String> {
    let run = TestDir::new(files).rf(&["lint", "--format", "concise"]);
    run.out.lines().filter(|line| line.contains(" error[")).map(str::to_owned).collect()
}

/// Returns the first of `files` after all fixes.
fn fixed(files: &[(&str, &str)]) -> String {
    let dir = TestDir::new(files);
    dir.rf(&["lint", "--fix", "--unsafe-fixes"]);
    dir.read(files[0].0)
}

fn requires(provider: &str, version: &str) -> String {
    format!(
        "terraform {{\n  required_providers {{\n    {provider} = {{ source = \"hashicorp/{provider}\", \
         version = \"{version}\" }}\n  }}\n}}\n"
    )
}

#[test]
fn mistakes_in_a_provider_are_only_errors_if_it_is_used() {
    let provider =
        |alias| format!("provider \"acme\" {{\n  {alias}\n  a = [local.gone, lenght(1)]\n}}\n");
    let resource = |provider| format!("resource \"acme_a\" \"a\" {{\n  {provider}\n}}\n");
    let (alias, call) = ("alias = \"b\"", "module \"m\" {\n  source = \"./m\"\n}\n");
    for (alias, user, called, expected) in [
        ("", "", "", 0),
        ("", call, "", 0),
        (alias, &*resource(""), "", 0),
        ("", &resource(""), "", 2),
        ("", call, &*resource(""), 2),
        (alias, &resource("provider = acme.b"), "", 2),
    ] {
        let found = errors(&[("a.tf", &provider(alias)), ("b.tf", user), ("m/a.tf", called)]);
        assert_eq!(found.len(), expected, "{alias} {user}: {found:?}");
    }
}

#[test]
fn depends_on_can_name_an_output_that_does_not_exist() {
    let main = |argument| {
        format!(
            "module \"m\" {{\n  source = \"./m\"\n}}\nresource \"terraform_data\" \"a\" {{\n  {argument} = [module.m.gone]\n}}\n"
        )
    };
    assert_eq!(errors(&[("a.tf", &main("depends_on")), ("m/a.tf", "")]), [""; 0]);
    assert_eq!(errors(&[("a.tf", &main("input")), ("m/a.tf", "")]).len(), 1);
}

#[test]
fn new_features_are_accepted() {
    for text in [
        "action \"acme_a\" \"a\" {\n  config {\n    a = [caller.id, self.id, caller]\n  }\n}\n",
        "resource \"terraform_data\" \"a\" {\n  store {\n    input = 1\n  }\n}\n\
         output \"a\" {\n  value = terraform_data.a.store.output\n}\n",
        "output \"a\" {\n  value = assumenotnull(assumelistlengthmin([1], 1))\n}\n",
        "terraform {\n  required_providers {\n    a = { source = \"example.com/b_c/a\" }\n  }\n}\n",
        "resource \"acme_a\" \"a\" {\n  dynamic = true\n}\n",
        "data \"acme_a\" \"a\" {\n  dynamic \"b\" {\n    for_each = [1]\n    content {\n      dynamic = true\n    }\n  }\n}\n",
    ] {
        let args = ["lint", "--select", "correctness,schema"];
        TestDir::new(&[("a.tf", text)]).rf(&args).out("");
    }
    assert_eq!(errors(&[("a.tf", "output \"a\" {\n  value = caller.id\n}\n")]).len(), 1);
    assert_eq!(errors(&[("a.tf", "resource \"a_b\" \"c\" {\n  lifecycle = true\n}\n")]).len(), 1);
}

#[test]
fn opentofu_evaluates_prevent_destroy() {
    let main = "variable \"a\" {}\nresource \"terraform_data\" \"a\" {\n  lifecycle {\n    prevent_destroy = var.a\n  }\n}\n";
    let main = &format!("terraform {{\n  required_version = \"< 1.12\"\n}}\n{main}");
    assert_eq!(errors(&[("m/a.tf", main)]).len(), 1);
    for evidence in [
        ("m/b.tofu", ""),
        (".opentofu-version", "1.12.0"),
        (
            "m/.terraform.lock.hcl",
            "provider \"registry.opentofu.org/a/b\" {\n  version = \"1.0.0\"\n}\n",
        ),
        ("m/b.tf", "language {\n  compatible_with {\n    opentofu = \">= 1.12\"\n  }\n}\n"),
    ] {
        assert_eq!(errors(&[("m/a.tf", main), evidence]), [""; 0], "{evidence:?}");
    }
}

#[test]
fn a_version_manager_can_select_an_old_version() {
    let main = ("m/a.tf", "output \"a\" {\n  value = list(\"a\")\n}\n");
    assert_eq!(errors(&[main, (".terraform-version", "0.12.30\n")]), [""; 0]);
    assert_eq!(errors(&[main, (".terraform-version", "1.9.0\n")]).len(), 1);
}

#[test]
fn a_variable_that_a_test_reads_is_used() {
    let test =
        "run \"a\" {\n  assert {\n    condition = var.a == 1\n    error_message = \"A.\"\n  }\n}\n";
    let dir =
        TestDir::new(&[("a.tf", "variable \"a\" {\n  default = 1\n}\n"), ("a.tftest.hcl", test)]);
    dir.rf(&["lint", "--select", "unused-definition"]).out("");
}

#[test]
fn length_is_only_called_with_what_is_not_null() {
    let main = |settings, operand| {
        format!(
            "variable \"a\" {{\n  type = list(string)\n  {settings}\n}}\n\
             variable \"b\" {{\n  type = object({{ c = optional(list(string)) }})\n}}\n\
             locals {{\n  a = var.a\n}}\noutput \"a\" {{\n  value = {operand} == []\n}}\n"
        )
    };
    let none = ("other.txt", "");
    let caller = ("../app/a.tf", "module \"m\" {\n  source = \"../m\"\n  a = null\n}\n");
    for (settings, operand, (path, text), is_fixed) in [
        ("default = []", "var.a", none, true),
        ("default = null", "compact(var.a)", none, true),
        ("nullable = false", "var.a", caller, true),
        ("default = null", "var.a", none, false),
        ("default = null", "local.a", none, false),
        ("default = null", "tolist(var.a)", none, false),
        ("default = []", "var.b.c", none, false),
        ("default = []", "var.a", caller, false),
        ("default = []", "var.a", ("a.tfvars", "a = null\n"), false),
        ("", "var.a != null && var.a", none, false),
    ] {
        let after = fixed(&[("m/a.tf", &main(settings, operand)), (&format!("m/{path}"), text)]);
        assert_eq!(after.contains("length("), is_fixed, "{after}");
    }
}

#[test]
fn a_new_name_is_only_written_if_all_allowed_versions_have_it() {
    let main = "data \"aws_region\" \"a\" {\n  name = \"b\"\n}\noutput \"a\" {\n  value = data.aws_region.a.name\n}\n";
    let caller = requires("aws", "~> 6.0") + "module \"m\" {\n  source = \"../m\"\n}\n";
    for (own, renamed) in [(">= 6.0", 2), (">= 5.0", 0), (">= 4.0, < 7.0", 0)] {
        let after =
            fixed(&[("m/a.tf", main), ("m/b.tf", &requires("aws", own)), ("app/a.tf", &caller)]);
        assert_eq!(2 - after.matches("name").count(), renamed, "{own}: {after}");
    }
}

#[test]
fn a_similar_name_of_another_type_is_not_written() {
    let subnet = |value| {
        format!(
            "resource \"azurerm_subnet\" \"a\" {{\n  nme = \"a\"\n  address_prefix = {value}\n}}\n"
        )
    };
    let versions = requires("azurerm", "~> 4.0");
    let after = fixed(&[("a.tf", &subnet("\"a\"")), ("b.tf", &versions)]);
    assert!(after.contains("address_prefix =") && after.contains("name ="), "{after}");
    assert!(
        fixed(&[("a.tf", &subnet("[\"a\"]")), ("b.tf", &versions)]).contains("address_prefixes =")
    );

    // The mistake would only be a warning, because not all inputs reach it.
    let main = "variable \"zones\" {\n  type = list(string)\n}\nvariable \"on\" {\n  type = bool\n}\n\
                output \"a\" {\n  value = var.on ? upper(var.zone) : \"\"\n}\n";
    assert_eq!(fixed(&[("a.tf", main)]), main);
}

#[test]
fn the_name_of_something_else_is_only_suggested() {
    let main = |name: &str| {
        format!(
            "locals {{\n  zone_a = 1\n}}\noutput \"a\" {{\n  value = [local.zone_a, local.{name}]\n}}\n"
        )
    };
    assert_eq!(fixed(&[("a.tf", &main("zoen_a"))]), main("zone_a"));
    assert_eq!(fixed(&[("a.tf", &main("zone_b"))]), main("zone_b"));

    let run = TestDir::new(&[("a.tf", &main("zone_b"))]).rf(&["lint"]);
    assert!(run.out.contains("did you mean `zone_a`?"), "{run:?}");
}

#[test]
fn no_fix_is_safe_in_a_module_that_looks_like_one_for_0_11() {
    let main = "output \"a\" {\n  value = \"${var.a}\"\n}\n";
    for (type_name, is_fixed) in [("\"string\"", false), ("string", true)] {
        let variable = format!("variable \"a\" {{\n  type = {type_name}\n}}\n");
        let dir = TestDir::new(&[("a.tf", main), ("b.tf", &variable)]);
        dir.rf(&["lint", "--fix"]);
        assert_eq!(dir.read("a.tf") != main, is_fixed, "{type_name}");
    }
}

#[test]
fn a_module_without_a_caller_may_have_the_provider_of_the_directory_above() {
    let main = "resource \"aws_s3_bucket\" \"a\" {\n  versioning {\n    enabled = true\n  }\n}\n";
    for (version, is_migrated) in [("~> 3.60", false), ("~> 5.0", true)] {
        let after =
            fixed(&[("modules/a/main.tf", main), ("versions.tf", &requires("aws", version))]);
        assert_eq!(after != main, is_migrated, "{version}");
    }
}
