//! Runs the commands of the CI job in the manual, with the release that the job installs.

use crate::helpers::program::TestDir;
use crate::helpers::recipes::{file_in, init_git, recommended_settings, run, try_run};
use indoc::formatdoc;

const GUIDE: &str = include_str!("../../../docs/ci.md");

/// Returns the `run` steps of the job as one script, with this `program` instead of `terraform`.
fn job(program: &str) -> String {
    let (_, workflow) = file_in(GUIDE, "instead of the last step");
    let steps = workflow.lines().filter_map(|line| line.trim().strip_prefix("- run: "));
    let script =
        steps.collect::<Vec<_>>().join(" && ").replace(" terraform ", &format!(" {program} "));
    format!("export CHECKPOINT_DISABLE=1 TF_CLI_CONFIG_FILE=/dev/null; {script}")
}

/// Runs the job on a root module in `file` that passes an `argument` to a module in another repository.
fn run_job(program: &str, file: &str, constraint: &str, argument: &str) -> Result<(), String> {
    let library = TestDir::new(&[("main.tf", "variable \"name\" {\n  default = null\n}\n")]);
    init_git(&library);
    run(&library, "git add --all && git commit && git tag v1.0.0");

    let source = format!("git::file://{}?ref=v1.0.0", library.path("").display());
    let root = formatdoc! {r#"
        terraform {{
          required_version = "{constraint}"
        }}

        module "queue" {{
          source = "{source}"

          {argument} = "orders"
        }}
    "#};
    let dir = TestDir::new(&[recommended_settings(), (file, &root)]);

    let output = try_run(&dir, &job(program));
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    if output.status.success() { Ok(()) } else { Err(text) }
}

#[test]
#[ignore = "needs git, jq, terraform, terraform-1.5.7 and tofu"]
fn the_job_checks_calls_to_remote_modules() {
    assert!(GUIDE.contains("terraform_version: 1.5.7"));

    for (program, file, constraint) in
        [("terraform-1.5.7", "live/main.tf", "~> 1.5.0"), ("tofu", "live/main.tofu", ">= 1.8")]
    {
        assert_eq!(run_job(program, file, constraint, "name"), Ok(()));

        let failure = run_job(program, file, constraint, "nmae").unwrap_err();
        assert!(failure.contains("::error file=live/") && failure.contains("nmae"), "{failure}");
    }

    // This is why the job names a release.
    let failure = run_job("terraform", "live/main.tf", "~> 1.5.0", "name").unwrap_err();
    assert!(failure.contains("Unsupported Terraform Core version"), "{failure}");
}
