//! Searches one script for the variables that it sets, signs that it copies files, and the release that it pins.

use super::test_inputs::{find_variable_files, runs_tests};
use crate::db::{Derived, Files};
use crate::text::is_ascii_name_part;
use crate::version::MinorRelease;
use foldhash::HashSet;
use memchr::memchr2_iter;
use regex::Regex;
use std::borrow::Cow;
use std::path::Path;
use std::sync::LazyLock;

/// Compiles a regular expression in which classes such as `\w` only match ASCII.
pub(super) fn ascii_regex(source: &str) -> Regex {
    Regex::new(&format!("(?-u){source}")).expect("the pattern is valid")
}

/// Parts of words that show that a script has to do with Terraform. Some lack the first letter, to match both
/// `terraform` and `Terraform`. `schemaVersion:` marks the forms of OCI Resource Manager.
static TERRAFORM_MARKER: LazyLock<Regex> = LazyLock::new(|| {
    ascii_regex(r"erraform|ERRAFORM|erragrunt|tofu|TF_VAR_|-var|\.tf|schemaVersion:")
});

/// Parts of words without which a script copies no Terraform file.
static COPY_MARKER: LazyLock<Regex> = LazyLock::new(|| ascii_regex(r"\.tf|\.tofu|cp |ln |rsync "));

/// `TF_VAR_name`, or the start of a name that the script computes.
///
/// In `TF_VAR_$key` and `"TF_VAR_" + key`, the group `name` does not match. In `TF_VAR_size_$key`, the group `suffix`
/// matches.
static ENVIRONMENT_VARIABLE: LazyLock<Regex> =
    LazyLock::new(|| ascii_regex(r#"TF_VAR_(?:(?<name>[\w-]+)(?<suffix>[${])?|[${%\\"'])"#));

/// `-var name=`, with any quotes in between, or the start of a computed name.
static VAR_FLAG: LazyLock<Regex> = LazyLock::new(|| {
    ascii_regex(r#"\B-var[\s=,\\"']+(?:f["'])?(?:(?<name>[\w-]+)\\?["']?=|[\w-]*[${%])"#)
});

/// `-backend-config=name=`, with any quotes in between.
static BACKEND_FLAG: LazyLock<Regex> =
    LazyLock::new(|| ascii_regex(r#"\B-backend-config[\s=,\\"']+(?:f["'])?(?<name>\w+)\\?["']?="#));

/// `var.name`, `local.name` or `data.type.name`.
static ADDRESS: LazyLock<Regex> =
    LazyLock::new(|| ascii_regex(r"\b(?:var|local|data\.[\w-]+)\.[\w-]+"));

/// The release in `terraform_version: 1.5.7`, `terraform 1.5.7` or `hashicorp/terraform:1.5`.
static RELEASE: LazyLock<Regex> = LazyLock::new(|| {
    ascii_regex(r#"(?:erraform|ERRAFORM|tofu|TOFU|TF)(?i:[_-]?version)?[ "':=@]+v?([01])\.(\d+)"#)
});

/// The names in scripts that can belong to symbols.
#[derive(Default, PartialEq, Eq)]
pub(super) struct ScriptNames {
    /// The names after `TF_VAR_` or `-var`.
    pub(super) passed_variables: HashSet<Box<str>>,
    /// Whether a name after `TF_VAR_` is computed.
    pub(super) computes_environment_names: bool,
    /// Whether a name after `-var` is computed.
    pub(super) computes_flag_names: bool,
    /// The names that get a value in any way, as in a test with Terratest or a generated `*.tfvars` file.
    pub(super) assigned_names: HashSet<Box<str>>,
    /// The names after `-backend-config`.
    pub(super) backend_settings: HashSet<Box<str>>,
    /// Addresses such as `var.name`.
    pub(super) addresses: HashSet<Box<str>>,
}

impl ScriptNames {
    pub(super) fn extend(&mut self, other: &Self) {
        self.passed_variables.extend(other.passed_variables.iter().cloned());
        self.computes_environment_names |= other.computes_environment_names;
        self.computes_flag_names |= other.computes_flag_names;
        self.assigned_names.extend(other.assigned_names.iter().cloned());
        self.backend_settings.extend(other.backend_settings.iter().cloned());
        self.addresses.extend(other.addresses.iter().cloned());
    }

    /// Checks whether a variable is passed by its name, or may be one of the computed names.
    pub(super) fn may_pass(&self, variable: &str) -> bool {
        self.passed_variables.contains(variable)
            || self.computes_flag_names
            || self.computes_environment_names
    }

    /// Adds the names that the `text` of a script passes to Terraform or assigns a value to.
    fn add_variables(&mut self, text: &str) {
        for captures in ENVIRONMENT_VARIABLE.captures_iter(text) {
            if let Some(name) = captures.name("name")
                && captures.name("suffix").is_none()
            {
                self.passed_variables.insert(name.as_str().into());
            } else {
                self.computes_environment_names = true;
            }
        }

        // Doppler turns each of its secrets into a `TF_VAR_`.
        self.computes_environment_names |= text.contains("name-transformer tf-var");

        for captures in VAR_FLAG.captures_iter(text) {
            if let Some(name) = captures.name("name") {
                self.passed_variables.insert(name.as_str().into());
            } else {
                self.computes_flag_names = true;
            }
        }

        for name in assigned_names(text) {
            if !self.assigned_names.contains(name) {
                self.assigned_names.insert(name.into());
            }
        }
    }
}

/// Returns the name in each `name = …`, `name: …` or `["name"] = …`.
fn assigned_names(text: &str) -> impl Iterator<Item = &str> {
    let is_in_name = |byte: &u8| is_ascii_name_part(*byte);

    // A regular expression takes several times as long, since every word could start a match.
    memchr2_iter(b'=', b':', text.as_bytes()).filter_map(move |operator| {
        let before = text[..operator].trim_end_matches(['\\', '"', '\'', ']', ' ', '\t']);
        let length = before.bytes().rev().take_while(is_in_name).count();
        (length > 0).then(|| before[before.len() - length..].trim_end_matches('-'))
    })
}

/// The names and paths in one script.
#[derive(Default, PartialEq, Eq)]
pub(super) struct ScriptFacts {
    pub(super) names: ScriptNames,
    /// Whether it may copy a Terraform file. Few runs need to know which one, so that search is left for later.
    pub(super) may_copy: bool,
    pub(super) tests: ScriptTests,
    /// The oldest release of Terraform or OpenTofu that it names.
    pub(super) release: Option<MinorRelease>,
}

/// Whether a script runs `terraform test`.
#[derive(Default, PartialEq, Eq)]
pub(super) enum ScriptTests {
    #[default]
    NotRun,
    Run {
        /// The paths of the variable files that the script may pass to the tests.
        variable_files: Vec<String>,
    },
}

impl Derived for ScriptFacts {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        files.script(path).map_or_default(|text| Self::search(&text))
    }
}

impl ScriptFacts {
    fn search(text: &str) -> Self {
        let mut facts = Self::default();

        if TERRAFORM_MARKER.is_match(text) {
            facts.names.add_variables(text);
            if text.contains("-backend-config") {
                let flags = BACKEND_FLAG.captures_iter(text);
                facts.names.backend_settings.extend(flags.map(|flag| flag["name"].into()));
            }
            facts.release = oldest_release(text);
            if runs_tests(text) {
                facts.tests = ScriptTests::Run { variable_files: find_variable_files(text) };
            }
        }

        let addresses = ADDRESS.find_iter(text).map(|address| address.as_str().into());
        facts.names.addresses.extend(addresses);

        facts.may_copy = COPY_MARKER.is_match(text);
        facts
    }
}

/// Returns the oldest release of Terraform or OpenTofu that the `text` of a script names.
fn oldest_release(text: &str) -> Option<MinorRelease> {
    let releases = RELEASE.captures_iter(text).filter_map(|captures| {
        let major = captures[1].parse().ok()?;
        let minor = captures[2].parse().ok()?;
        Some(MinorRelease::new(major, minor))
    });
    releases.min()
}

/// Joins the lines of a script that end with a backslash to their next lines.
pub(super) fn join_continued_lines(text: &str) -> Cow<'_, str> {
    static CONTINUATION: LazyLock<Regex> = LazyLock::new(|| ascii_regex(r"\\\r?\n"));
    CONTINUATION.replace_all(text, " ")
}

#[cfg(test)]
mod tests {
    use super::super::copy_sources::find_copy_sources;
    use super::*;

    #[test]
    fn variables_are_found_in_all_spellings() {
        for text in [
            "export TF_VAR_size=1",
            "terraform plan -var size=1",
            "tofu plan --var=\"size=$1\"",
            "terraform plan -var \\\n  'size=1'",
            "run(['terraform', '-var', f'size={size}'])",
            "sh \"terraform plan -var \\\"size=1\\\"\"",
        ] {
            let ScriptNames {
                passed_variables,
                computes_flag_names,
                computes_environment_names,
                ..
            } = ScriptFacts::search(text).names;
            assert_eq!(Vec::from_iter(passed_variables), ["size".into()], "{text}");
            assert!(!computes_flag_names && !computes_environment_names, "{text}");
        }
        for text in ["terraform plan -var-file=$stage.tfvars", "deploy --env-var size=1"] {
            let names = ScriptFacts::search(text).names;
            assert!(names.passed_variables.is_empty() && !names.computes_flag_names, "{text}");
        }
    }

    #[test]
    fn assigned_names_are_found_in_all_spellings() {
        let text = "size = 1, \"disk-type\": 2; vars['zone_a']\t= é= := 3";
        assert_eq!(assigned_names(text).collect::<Vec<_>>(), ["size", "disk-type", "zone_a"]);
    }

    #[test]
    fn computed_names_are_noticed() {
        assert!(
            ScriptFacts::search("doppler run --name-transformer tf-var")
                .names
                .computes_environment_names
        );
        assert!(ScriptFacts::search("export TF_VAR_${key}=1").names.computes_environment_names);
        assert!(ScriptFacts::search("env['TF_VAR_' + key] = 1").names.computes_environment_names);
        assert!(ScriptFacts::search("terraform plan -var \"$key=1\"").names.computes_flag_names);
    }

    #[test]
    fn sources_of_copies_are_found() {
        for (text, expected) in [
            ("cp \"$ROOT\"/sizes/a.tf pool/", &["$ROOT/sizes/a.tf"][..]),
            ("\t@cp -r $(SHARED)/common/. stack/", &["$(SHARED)/common/*.tf"]),
            ("for f in ../shared/*.tf; do\n  ln -s $f .\ndone", &["../shared/*.tf"]),
            ("shutil.copy('parts/a.tf', target)", &["parts/a.tf"]),
            ("terraform fmt main.tf\n# cp a.tf b", &[]),
            ("pip install checkov\nterraform fmt main.tf", &[]),
            ("find parts -name '*.tf' | xargs cp -t stack", &["*/*.tf"]),
            ("\t$(CP) shared/*.tf app/", &["shared/*.tf"]),
            ("sed s/A/b/ parts/a.tf > stack/b.tf", &["parts/a.tf", "stack/b.tf"]),
            ("cat parts/a.tf >> \"$TARGET\"", &["parts/a.tf"]),
            ("cat report.txt\ncat main.tf | grep module\ntflint a.tf", &[]),
            ("cat > CODEOWNERS <<E\n**/backend.tf @ops\nE", &[]),
            ("cp \"$dir/plan.json\" out\nterraform fmt main.tf", &[]),
            ("echo \"cp a.tf first, or add a symlink to it\"", &[]),
            ("pip install -r $REQUIREMENTS\nterraform fmt main.tf", &[]),
            ("paths:\n  - '**/*.tf'\nrun: cp $PLAN out", &[]),
            ("install -m 644 parts/a.tf stack", &["parts/a.tf"]),
            ("cd é && cp \\\n  'é/a.tf' \\\r\n  \"b.tf\" stack", &["é/a.tf", "b.tf"]),
        ] {
            assert!(ScriptFacts::search(text).may_copy, "{text}");
            assert_eq!(find_copy_sources(text), expected, "{text}");
        }
    }
}
