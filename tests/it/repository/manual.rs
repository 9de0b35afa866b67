//! Runs the examples in the manual whose first line names their file, as in `# main.tf`.
//!
//! The examples of a section are one repository. A comment such as `# error[wrong-type]` marks each report.

use crate::helpers::program::TestDir;
use regex::Regex;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

const PAGES: [&str; 8] = [
    "environments",
    "from-tflint",
    "linting",
    "modules",
    "nomad-packer-bake",
    "providers",
    "terraform-checks",
    "terragrunt",
];

#[test]
fn examples_have_the_reports_in_their_comments() {
    let heading = Regex::new("\n##+ ").unwrap();
    let example = Regex::new(r"(?s)```\w+\n(# (\S+\.\w+)\n.*?)```").unwrap();
    let marker = Regex::new(r"# ((?:error|warning)\[[a-z-]+\])").unwrap();
    let report = Regex::new(r"(?m)^(\S+:\d+):\d+: (\S+)").unwrap();

    for name in PAGES {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("docs/{name}.md"));
        let page = fs::read_to_string(path).unwrap();
        assert!(example.is_match(&page), "{name}.md has no example");

        for section in heading.split(&page).filter(|section| example.is_match(section)) {
            let files: Vec<_> = example
                .captures_iter(section)
                .map(|found| found.extract().1)
                .map(|[text, path]| (path, text))
                .collect();

            let mut expected = BTreeSet::new();
            for (path, text) in &files {
                for (number, line) in (1..).zip(text.lines()) {
                    expected.extend(
                        marker.captures(line).map(|found| format!("{path}:{number} {}", &found[1])),
                    );
                }
            }

            // Short examples leave out versions, and do not use all of their variables.
            let args = ["lint", "--format", "concise", "-A", "style", "-A", "unused-definition"];
            let out = TestDir::new(&files).rf(&args).out.replace('\\', "/");
            let found =
                report.captures_iter(&out).map(|found| format!("{} {}", &found[1], &found[2]));
            assert_eq!(found.collect::<BTreeSet<_>>(), expected, "in {name}.md:\n{out}");
        }
    }
}
