//! The releases of Terraform and OpenTofu that first accepted each feature.

use crate::config::terraform::Tool;
use crate::version::{Release, Version};
use std::sync::LazyLock;

/// The latest releases that the table describes.
pub(crate) const NEWEST: Since = Since::both(Release::new(1, 16), Release::new(1, 13));

/// The resource type `terraform_data`.
pub(crate) const TERRAFORM_DATA: Since = Since::both(Release::new(1, 4), Release::new(1, 6));
/// The block `store` of `terraform_data`. Nothing is known about OpenTofu.
pub(crate) const DATA_STORE: Since = Since::both(Release::new(1, 16), Release::new(0, 0));
/// Calls such as `provider::aws::arn_parse(…)`.
pub(crate) const PROVIDER_FUNCTIONS: Since = Since::both(Release::new(1, 8), Release::new(1, 7));
/// Validations that refer to more than their own variable.
pub(crate) const OPEN_VALIDATIONS: Since = Since::both(Release::new(1, 9), Release::new(1, 9));
/// `&&` and `||` ignore a failure in one operand if the other decides the result.
pub(crate) const SHORT_CIRCUIT: Since = Since::both(Release::new(1, 12), Release::new(1, 10));

// The rules that early releases of Terraform 1 do not enforce. `tests/it/real_tools/releases.rs` looks for others.

/// A conditional has the marks of its condition and of both branches, if its condition is not known yet.
pub(crate) const MARKED_CONDITIONALS: Release = Release::new(1, 7);
/// A conditional has these marks even if its condition is known.
pub(crate) const MARKED_KNOWN_CONDITIONALS: Release = Release::new(1, 10);

/// The rows of `features.txt`.
pub(crate) static TABLE: LazyLock<Vec<Row>> =
    LazyLock::new(|| include_str!("features.txt").lines().filter_map(Row::parse).collect());

/// The first release of each tool with a feature, if there is one.
#[derive(Clone, Copy)]
pub(crate) struct Since {
    terraform: Option<Release>,
    opentofu: Option<Release>,
    /// Whether the release of OpenTofu is enough if the tool is not known.
    pub(crate) suggests_opentofu: bool,
}

impl Since {
    const fn both(terraform: Release, opentofu: Release) -> Self {
        Self { terraform: Some(terraform), opentofu: Some(opentofu), suggests_opentofu: false }
    }

    /// Returns the first release of a tool with the feature, or `None` if the tool never had it.
    pub(crate) const fn of(self, tool: Tool) -> Option<Release> {
        match tool {
            Tool::Terraform => self.terraform,
            Tool::OpenTofu => self.opentofu,
        }
    }
}

/// The part of the language that the names in a [`Row`] belong to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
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
pub(crate) struct Row {
    pub(crate) kind: Kind,
    pub(crate) since: Since,
    pub(crate) names: Vec<&'static str>,
}

impl Row {
    /// Parses a line such as `function 1.8 1.7 issensitive`. Returns `None` for a comment or an empty line.
    fn parse(line: &'static str) -> Option<Self> {
        let mut words = line.split_ascii_whitespace();
        let kind = match words.next()? {
            "function" => Kind::Function,
            "item" => Kind::Item,
            "computed" => Kind::Computed,
            "test" => Kind::Test,
            "backend" => Kind::Backend,
            _ => return None,
        };

        let terraform = words.next()?;
        let opentofu = words.next()?;
        let since = Since {
            terraform: parse_release(terraform),
            opentofu: parse_release(opentofu),
            suggests_opentofu: opentofu.ends_with('*'),
        };
        Some(Self { kind, since, names: words.collect() })
    }
}

/// Parses a cell such as `1.8`, `1.7*`, `any` or `never`, which the head of `features.txt` explains.
fn parse_release(word: &str) -> Option<Release> {
    match word.trim_end_matches('*') {
        "never" => None,
        "any" => Some(Release::new(0, 0)),
        number => Some(Release::of(&Version::parse(number).expect("the table has valid releases"))),
    }
}
