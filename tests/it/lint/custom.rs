//! Tests of custom lints, also of those in the manual.

use crate::helpers::program::TestDir;
use crate::server::client::Client;
use indoc::{formatdoc, indoc};
use serde_json::json;

const MANUAL: &str = concat!(
    include_str!("../../../docs/custom-lints.md"),
    include_str!("../../../samples/custom-lints.md")
);
const CONFIG: &str = "custom-lints = [\"team.lint.hcl\"]\n";
const UNTAGGED: &str = "resource \"aws_vpc\" \"a\" {}\n";

/// Returns a repository with the lint `own`.
fn with_lint(blocks: &str, condition: &str, files: &[(&str, &str)]) -> TestDir {
    let dir = TestDir::new(files);
    dir.write("rf-lint.toml", CONFIG);
    let body = formatdoc! {r#"
        blocks = ["{blocks}"]
        condition = {condition}
        message = "no"
        help = "Why.""#};
    dir.write(
        "team.lint.hcl",
        formatdoc! {r#"
            lint "own" {{
            {body}
            }}
        "#},
    );
    dir
}

/// Returns the lines in which a lint reports something.
fn lines(dir: &TestDir, lint: &str) -> Vec<usize> {
    let run = dir.rf(&["lint", "--format", "concise", "--select", lint]);
    assert_ne!(run.status, Some(2), "{}", run.err);
    run.out.lines().map(|line| line.split(':').nth(1).unwrap().parse().unwrap()).collect()
}

#[test]
fn examples_report_the_marked_blocks() {
    let examples = MANUAL.split("```hcl\n").skip(1).map(|rest| rest.split("```").next().unwrap());
    let examples: Vec<_> = examples.collect();
    assert_eq!(examples.len(), 10);
    for pair in examples.chunks(2) {
        let name = pair[0].split('"').nth(1).unwrap();
        let path = &pair[1].lines().next().unwrap()[2..];
        let dir =
            TestDir::new(&[("rf-lint.toml", CONFIG), ("team.lint.hcl", pair[0]), (path, pair[1])]);
        let marked = (1..).zip(pair[1].lines()).filter(|(_, line)| line.ends_with(name));
        assert_eq!(
            lines(&dir, name),
            marked.map(|(number, _)| number).collect::<Vec<_>>(),
            "{name}"
        );
        dir.rf(&["fmt", "--check"]).status(0);
    }
}

#[test]
fn common_functions_have_known_results() {
    let calls = r#"abs(-1) alltrue([true]) anytrue([true]) can(1) ceil(1.5) chomp("a")
        cidrcontains("10.0.0.0/8","10.1.0.0/16") cidrhost("10.0.0.0/8",1) cidrnetmask("10.0.0.0/8")
        cidrsubnet("10.0.0.0/8",8,1) coalesce(null,"a") coalescelist([],["a"]) compact(["a",""])
        concat(["a"],["b"]) contains(["a"],"a") distinct(["a","a"]) element(["a"],1) endswith("a","a")
        flatten([["a"]]) floor(1.5) format("%s","a") index(["a"],"a") join("",["a"]) jsondecode("1")
        keys({a=1}) length("a") lookup({a=1},"b",2) lower("A") max(1,2) merge({a=1},{b=2}) min(1,2)
        one(["a"]) parseint("1",10) range(2) regex("a","a") regexall("a","a") replace("a","a","b")
        reverse(["a"]) setintersection(["a"],["a"]) setsubtract(["a"],["b"]) setunion(["a"],["b"])
        signum(2) slice(["a"],0,1) sort(["a"]) split("-","a-b") startswith("a","a") strcontains("a","a")
        substr("ab",0,1) sum([1]) tobool("true") tolist(["a"]) tomap({a=1}) tonumber("1") toset(["a"])
        tostring(1) trim("a","b") trimprefix("a","b") trimspace("a") trimsuffix("a","b") try(1)
        upper("a") values({a=1}) yamldecode("a") zipmap(["a"],[1])"#;
    let calls: Vec<_> =
        calls.split_whitespace().map(|call| (call.split('(').next().unwrap(), call)).collect();
    let lint = |(name, call): &(&str, &str)| {
        formatdoc! {r#"
            lint "f-{name}" {{
            blocks = ["b"]
            condition = {call} != {call}
            message = "no"
            }}
        "#}
    };
    let lints: String = calls.iter().map(lint).collect();
    let dir =
        TestDir::new(&[("rf-lint.toml", CONFIG), ("team.lint.hcl", &lints), ("a.hcl", "b {}\n")]);
    let run = dir.rf(&["lint", "a.hcl"]).status(0);
    let unknown: Vec<_> =
        calls.iter().filter(|(name, _)| !run.out.contains(&format!("[f-{name}]"))).collect();
    assert!(unknown.is_empty(), "{unknown:?}");
}

#[test]
fn only_known_results_are_reported() {
    let queue = |body: &str| {
        formatdoc! {r#"
            resource "aws_sqs_queue" "a" {{
            {body}
            }}
            variable "v" {{}}
        "#}
    };
    for (condition, body, is_reported) in [
        ("can(self.tags.owner)", "", true),
        ("can(self.tags.owner)", "tags = var.v", false),
        ("can(self.tags.owner)", "tags = merge(var.v, { a = 1 })", false),
        ("self.tags.owner != \"\"", "tags = { a = 1 }", true),
        ("startswith(self.name, \"shop-\")", "name = \"shop-${var.v}\"", false),
        ("startswith(self.name, \"shop-\")", "name = \"${var.v}-shop\"", false),
        ("lookup(coalesce(self.tags, {}), \"owner\", \"\") != \"\"", "", true),
        (
            "lookup(coalesce(self.tags, {}), \"owner\", \"\") != \"\"",
            "tags = { a = \"${var.v}a\" }",
            true,
        ),
        ("lookup(self.tags, \"owner\", null) != null", "tags = { a = var.v }", true),
        ("lookup(self.tags, \"owner\", null) != null", "tags = { owner = var.v }", false),
        ("contains(try(keys(self.tags), []), \"owner\")", "tags = { a = var.v }", true),
        ("self.fifo_queue == true", "fifo_queue = \"true\"", false),
        ("self.name", "name = \"a\"", true),
        ("labels[1] != \"a\"", "", true),
        ("length(self.lifecycle) > 0", "", true),
        ("length(self.lifecycle) > 0", "lifecycle {}", false),
        (
            "length(self.rule) > 1",
            indoc! {r#"
                dynamic "rule" {
                for_each = var.v
                content {}
                }"#},
            false,
        ),
    ] {
        let dir = with_lint("resource.aws_sqs_*", condition, &[("main.tf", &queue(body))]);
        assert_eq!(!lines(&dir, "own").is_empty(), is_reported, "{condition} for {body}");
    }
}

#[test]
fn name_works_like_that_of_a_built_in_lint() {
    let dir = with_lint("resource", "self.tags != null", &[("main.tf", UNTAGGED)]);
    let has_own = |args: &[&str]| dir.rf(&[&["lint"], args].concat()).out.contains("[own]");
    assert!(has_own(&[]) && !has_own(&["-A", "own"]) && !has_own(&["--ignore", "own"]));
    assert!(has_own(&["--select", "custom"]) && !has_own(&["-A", "custom"]));
    dir.rf(&["lint", "-D", "own"]).status(1);
    dir.rf(&["lint", "-D", "owm"]).status(2).err_contains(&["`own`"]);
    assert!(dir.rf(&["explain", "own"]).status(0).out.contains("Why."));
    assert!(
        dir.rf(&["lints"]).out.lines().any(|line| line.split_whitespace().next() == Some("own"))
    );

    for name in ["own", "custom"] {
        dir.write(
            "main.tf",
            formatdoc! {"
                # rf-lint: allow({name}) old
                {UNTAGGED}"},
        );
        assert!(!dir.rf(&["lint"]).status(0).out.contains("[own]"));
    }
    dir.write("main.tf", UNTAGGED);
    dir.write("rf-lint.toml", format!("{CONFIG}[lints]\nown = \"deny\"\n"));
    dir.rf(&["lint"]).status(1);
    dir.rf(&["lint", "--write-baseline"]).status(0);
    assert!(!has_own(&[]) && has_own(&["--no-baseline"]));
}

#[test]
fn line_endings_do_not_turn_lints_off() {
    let dir = with_lint("resource", "false", &[("main.tf", UNTAGGED)]);
    let text = "# Ours.\n".to_owned()
        + &dir.read("team.lint.hcl").replace(
            "\"Why.\"",
            indoc! {"
                <<-E
                  Why.
                  E"},
        );
    dir.write("team.lint.hcl", text.replace('\n', "\r\n"));
    assert_eq!(lines(&dir, "own"), [1]);
    dir.write("team.lint.hcl", text.replace('\n', "\r"));
    dir.rf(&["lint"]).status(2).err_contains(&["found CR"]);
}

#[test]
fn mistakes_in_a_lint_are_errors_of_the_configuration() {
    for (blocks, condition, piece) in [
        ("resource", "fileexists(\"a\")", "fileexists"),
        ("resource", "lenght(self.tags) > 0", "lenght"),
        ("resource", "var.a", "`self` and `labels`"),
        ("resource", "[self]", "bool"),
        ("resource", "(", "team.lint.hcl"),
        ("resource..a", "true", "`blocks`"),
    ] {
        let dir = with_lint(blocks, condition, &[("main.tf", UNTAGGED)]);
        dir.rf(&["lint"]).status(2).err_contains(&[piece, "--> team.lint.hcl:"]);
    }
    let dir = with_lint("resource", "true", &[("main.tf", UNTAGGED)]);
    dir.write("team.lint.hcl", dir.read("team.lint.hcl").replace("own", "near-limit"));
    dir.rf(&["lint"]).status(2).err_contains(&["has a lint or a group with this name"]);
    std::fs::remove_file(dir.path("team.lint.hcl")).unwrap();
    dir.rf(&["lint"]).status(2).err_contains(&["team.lint.hcl", "--> rf-lint.toml:1"]);
}

#[test]
fn editor_shows_a_custom_lint_until_a_change_to_it_is_saved() {
    let lint = indoc! {r#"
        lint "own" {
        blocks = ["b"]
        condition = false
        message = "no"
        }
    "#};
    let mut client = Client::new(&[("rf-lint.toml", CONFIG), ("team.lint.hcl", lint)]);
    client.open("a.hcl", "b {}\n");
    assert_eq!(client.lints("a.hcl"), ["own"]);
    let changed = lint.replace("false", "true");
    client.open("team.lint.hcl", &changed);
    client.dir.write("team.lint.hcl", changed);
    let saved = json!({"changes": [{"uri": client.uri("team.lint.hcl"), "type": 2}]});
    client.notify("workspace/didChangeWatchedFiles", saved);
    assert_eq!(client.lints("a.hcl"), [""; 0]);
}

#[test]
fn a_lint_whose_blocks_can_match_nothing_is_listed() {
    let is_listed = |blocks: &str, other: &str| {
        let dir = with_lint(blocks, "self.a == 1", &[("main.tf", UNTAGGED), (other, "")]);
        dir.rf(&["lint", "--format", "json", "main.tf", other]).out.contains("\"custom-lint\"")
    };
    // Plain HCL can have any block, but a near miss of a known type is taken for a typo.
    assert!(is_listed("resources.aws_vpc", "any.hcl"));
    for blocks in ["aws_vpc", "output.*.preconditions"] {
        assert!(is_listed(blocks, "a.tfvars"), "{blocks}");
        assert!(!is_listed(blocks, "any.hcl"), "{blocks}");
    }
    for blocks in ["resource.aws_*", "resource.*.*.ingress", "variable.*.validation", "job.*.group"]
    {
        assert!(!is_listed(blocks, "a.tfvars"), "{blocks}");
    }
}
