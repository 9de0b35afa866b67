//! Migrations of buckets, judged by the real provider against the mock server `moto`.
//!
//! Both run in a network namespace that only has a loopback device. `RF_PROVIDER_PLUGINS` is the
//! directory with the provider, in the version that the fixtures require. `.ci/migrations` sets it up.

use super::TERRAFORM;
use crate::helpers::program::{Run, TestDir, clean_command, finish};
use serde_json::Value;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};
use std::process::{Child, Stdio};

const VERSIONS: &str = include_str!("../../../lints/deprecated_block/bad_bucket/versions.tf");
const BLOCKS: &str = include_str!("../../../lints/deprecated_block/bad_bucket/main.tf");
const ATTRIBUTES: &str = include_str!("../../../lints/deprecated_attribute/bad_bucket/main.tf");
const TAGS: &str = include_str!("../../../lints/deprecated_block/bad_bucket/tags.tf");
const PAYER: &str = include_str!("../../../lints/deprecated_attribute/bad_bucket/payer.tf");

const PROVIDER: &str = r#"provider "aws" {
  region                      = "eu-west-1"
  access_key                  = "made-up"
  secret_key                  = "made-up"
  s3_use_path_style           = true
  skip_credentials_validation = true
  skip_metadata_api_check     = true
  skip_requesting_account_id  = true
}
"#;

/// A running mock, and its namespace.
struct Mock(Child);

impl Mock {
    fn start() -> Self {
        let script = "ip link set lo up && exec moto_server --host 127.0.0.1 --port 5000";
        let mut command = clean_command("unshare");
        command.args(["--map-root-user", "--net", "sh", "-c", script]);
        let mut server = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
        let mut log = BufReader::new(server.stderr.take().unwrap()).lines().map_while(Result::ok);
        let mock = Self(server);
        let mut start = Vec::new();
        let is_running = log
            .by_ref()
            .inspect(|line| start.push(line.clone()))
            .any(|line| line.contains("Running on"));
        assert!(is_running, "the mock did not start: {start:#?}");
        std::thread::spawn(move || log.for_each(drop));
        mock
    }

    /// Runs Terraform in the namespace, and checks that it succeeds.
    fn terraform(&self, dir: &TestDir, args: &[&str]) -> Run {
        let target = self.0.id().to_string();
        let enter = ["--target", &target, "--user", "--net", "--preserve-credentials", TERRAFORM.0];
        let mut command = super::Tool("nsenter").command(dir, &[&enter, args].concat());
        command
            .env("AWS_ENDPOINT_URL", "http://127.0.0.1:5000")
            .env("AWS_EC2_METADATA_DISABLED", "true");
        for proxy in ["HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY"] {
            command.env_remove(proxy).env_remove(proxy.to_lowercase());
        }
        finish(&mut command, b"").status(0)
    }

    /// Saves a plan, and returns its changes.
    fn plan(&self, dir: &TestDir) -> Plan {
        self.terraform(dir, &["plan", "-out=.git/plan"]);
        let shown = self.terraform(dir, &["show", "-json", ".git/plan"]);
        let shown: Value = serde_json::from_str(&shown.out).unwrap();
        let mut plan = Plan::default();
        for resource in shown["resource_changes"].as_array().unwrap() {
            let address = resource["address"].as_str().unwrap().to_owned();
            let change = &resource["change"];
            if change["actions"][0] != "no-op" {
                plan.actions.push(format!("{} {address}", change["actions"]));
            } else if resource["type"] == "aws_s3_bucket" {
                plan.buckets.insert(address, settings(change["before"].clone()));
            }
        }
        plan
    }
}

impl Drop for Mock {
    fn drop(&mut self) {
        self.0.kill().and_then(|()| self.0.wait()).unwrap();
    }
}

#[derive(Default)]
struct Plan {
    actions: Vec<String>,
    /// All settings of the buckets, which the provider has just read from the mock.
    buckets: BTreeMap<String, Value>,
}

/// Returns the attributes of a bucket without the order of its CORS rules, which is not kept.
fn settings(mut bucket: Value) -> Value {
    bucket["cors_rule"].as_array_mut().unwrap().sort_by_key(ToString::to_string);
    bucket
}

#[test]
#[ignore = "needs terraform, its provider for AWS, moto, unshare and ip"]
fn migrated_buckets_keep_their_settings() {
    let plugins = std::env::var("RF_PROVIDER_PLUGINS").expect("the directory of the provider");
    let dir = TestDir::new(&[
        ("versions.tf", VERSIONS),
        ("provider.tf", PROVIDER),
        ("blocks.tf", BLOCKS),
        ("attributes.tf", ATTRIBUTES),
    ]);
    let mock = Mock::start();
    mock.terraform(&dir, &["init", "-backend=false", &format!("-plugin-dir={plugins}")]);
    mock.terraform(&dir, &["apply", "-auto-approve"]);
    let old = mock.plan(&dir);
    assert_eq!(old.actions, [""; 0]);
    assert_eq!(old.buckets.len(), 5);

    dir.rf(&["lint", "--fix", "--unsafe-fixes", "--deny", "warnings"]).status(0);
    let migration = mock.plan(&dir).actions;
    assert!(migration.iter().all(|action| action.starts_with("[\"create\"]")), "{migration:#?}");
    assert_eq!(migration.len(), 14, "{migration:#?}");

    mock.terraform(&dir, &["apply", "-auto-approve", "-parallelism=20"]);
    let new = mock.plan(&dir);
    assert_eq!(new.actions, [""; 0]);
    assert_eq!(new.buckets, old.buckets);

    // The mock lacks payment by requesters and a part of filters with tags, so these are only validated.
    dir.write("tags.tf", TAGS);
    dir.write("payer.tf", PAYER);
    dir.rf(&["lint", "--fix", "--unsafe-fixes", "--deny", "warnings"]).status(0);
    let validated = mock.terraform(&dir, &["validate", "-json"]);
    assert!(validated.out.contains("\"diagnostics\": []"), "{}", validated.out);
}
