//! The releases of Terraform and OpenTofu that first accepted each feature.

use crate::diagnostic::program::TerraformTool;
use crate::text::table_rows;
use crate::version::{MinorRelease, Version};
use std::sync::LazyLock;

/// The first release of a feature that is accepted in all releases.
const ANY_RELEASE: MinorRelease = MinorRelease::new(0, 0);

/// The latest releases that the table describes.
pub(crate) const NEWEST_RELEASES: FirstReleases =
    FirstReleases::both(MinorRelease::new(1, 16), MinorRelease::new(1, 13));

/// The resource type `terraform_data`.
pub(crate) const TERRAFORM_DATA: FirstReleases =
    FirstReleases::both(MinorRelease::new(1, 4), MinorRelease::new(1, 6));
/// The block `store` of `terraform_data`.
pub(crate) const DATA_STORE: FirstReleases = FirstReleases {
    terraform: Some(MinorRelease::new(1, 16)),
    opentofu: None,
    suggests_opentofu: false,
};
/// The events `before_destroy` and `after_destroy` of an `action_trigger`. The table has a row for OpenTofu's lack of actions.
pub(crate) const DESTROY_EVENTS: FirstReleases =
    FirstReleases::both(MinorRelease::new(1, 16), ANY_RELEASE);
/// Calls such as `provider::aws::arn_parse(…)`.
pub(crate) const PROVIDER_FUNCTIONS: FirstReleases =
    FirstReleases::both(MinorRelease::new(1, 8), MinorRelease::new(1, 7));
/// Validations that refer to more than their own variable.
pub(crate) const OPEN_VALIDATIONS: FirstReleases =
    FirstReleases::both(MinorRelease::new(1, 9), MinorRelease::new(1, 9));
/// `&&` and `||` ignore a failure in one operand if the other decides the result.
pub(crate) const SHORT_CIRCUIT: FirstReleases =
    FirstReleases::both(MinorRelease::new(1, 12), MinorRelease::new(1, 10));

/// The first release of OpenTofu that rejects `winrm` connections: <https://github.com/opentofu/opentofu/pull/4012>.
pub(crate) const WINRM_REMOVAL: MinorRelease = MinorRelease::new(1, 13);

/// The first release of OpenTofu that reads `compatible_with`, and ignores `required_version` in `*.tf` files.
pub(crate) const OWN_CONSTRAINTS: MinorRelease = MinorRelease::new(1, 12);

// The rules that early releases of Terraform 1 do not enforce. `tests/it/real_tools/releases.rs` looks for more such
// rules. A *mark* is a property of a value, such as being sensitive.

/// A conditional has the marks of its condition and of both branches, if its condition is not known yet.
pub(crate) const MARKED_CONDITIONALS: MinorRelease = MinorRelease::new(1, 7);
/// A conditional has the marks of its condition and of both branches even if its condition is known.
pub(crate) const MARKED_KNOWN_CONDITIONALS: MinorRelease = MinorRelease::new(1, 10);
/// `jsondecode` rejects a key that is repeated with another type. Release 1.11 still tries to convert the values.
pub(crate) const STRICT_JSON_KEYS: MinorRelease = MinorRelease::new(1, 13);

/// The rows of `features.txt`.
pub(crate) static FEATURE_TABLE: LazyLock<Vec<FeatureRow>> = LazyLock::new(|| {
    table_rows(include_str!("features.txt")).map(|row| FeatureRow::parse(row).expect(row)).collect()
});

/// Returns the first releases with a function, unless all releases have it.
pub(crate) fn function_releases(name: &str) -> Option<FirstReleases> {
    let mut rows = FEATURE_TABLE.iter().filter(|row| row.kind == FeatureKind::Function);
    Some(rows.find(|row| row.names.contains(&name))?.since)
}

/// The first release of each tool with a feature. `None` means that the tool has never had the feature.
#[derive(Clone, Copy)]
pub(crate) struct FirstReleases {
    terraform: Option<MinorRelease>,
    opentofu: Option<MinorRelease>,
    /// Whether code with the feature is probably meant for OpenTofu. If the tool is not known, the release of OpenTofu
    /// is then enough.
    pub(crate) suggests_opentofu: bool,
}

impl FirstReleases {
    const fn both(terraform: MinorRelease, opentofu: MinorRelease) -> Self {
        Self { terraform: Some(terraform), opentofu: Some(opentofu), suggests_opentofu: false }
    }

    /// Returns the first release of a tool with the feature, or `None` if the tool never had it.
    pub(crate) const fn for_tool(self, tool: TerraformTool) -> Option<MinorRelease> {
        match tool {
            TerraformTool::Terraform => self.terraform,
            TerraformTool::OpenTofu => self.opentofu,
        }
    }
}

/// The part of the language that the names in a [`FeatureRow`] belong to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FeatureKind {
    /// A function, or `optional` in a type.
    Function,
    /// A block or an argument, after the types of the blocks around it.
    Item,
    /// An argument with a value that is not constant.
    Computed,
    /// An item of a test.
    Test,
    /// A backend, or one of its arguments.
    Backend,
}

/// Features of one kind that were added in the same releases.
pub(crate) struct FeatureRow {
    pub(crate) kind: FeatureKind,
    pub(crate) since: FirstReleases,
    pub(crate) names: Vec<&'static str>,
}

impl FeatureRow {
    /// Parses a line such as `function 1.8 1.7 issensitive`.
    fn parse(line: &'static str) -> Option<Self> {
        let mut words = line.split_ascii_whitespace();
        let kind = match words.next()? {
            "function" => FeatureKind::Function,
            "item" => FeatureKind::Item,
            "computed" => FeatureKind::Computed,
            "test" => FeatureKind::Test,
            "backend" => FeatureKind::Backend,
            _ => return None,
        };

        let terraform = words.next()?;
        let opentofu = words.next()?;
        let since = FirstReleases {
            terraform: parse_release(terraform),
            opentofu: parse_release(opentofu),
            suggests_opentofu: opentofu.ends_with('*'),
        };
        let names: Vec<_> = words.collect();
        (!names.is_empty()).then_some(Self { kind, since, names })
    }
}

/// Parses a cell such as `1.8`, `1.7*`, `any` or `never`, which the head of `features.txt` explains.
fn parse_release(word: &str) -> Option<MinorRelease> {
    match word.trim_end_matches('*') {
        "never" => None,
        "any" => Some(ANY_RELEASE),
        number => {
            Some(MinorRelease::of(&Version::parse(number).expect("the table has valid releases")))
        }
    }
}
