//! Versions and version constraints, as in `required_version = ">= 1.5, < 2"`.

use std::cmp::Ordering;
use std::fmt;

/// A version such as `1.5` or `v2.0.0-rc1`. Missing numbers count as 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Version {
    pub(crate) major: u64,
    pub(crate) minor: u64,
    pub(crate) patch: u64,
    /// The text after `-`, which is empty for a release.
    pub(crate) prerelease: String,
}

impl Version {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        Self::parse_with_precision(text).map(|(version, _)| version)
    }

    /// Parses a version, and counts the numbers that are written.
    fn parse_with_precision(text: &str) -> Option<(Self, usize)> {
        let text = text.trim_prefix('v');

        // The build in `1.5.0+linux` has to be valid, but is not kept.
        let text = match text.split_once('+') {
            Some((version, build)) if is_valid_tag(build) => version,
            Some(_) => return None,
            None => text,
        };

        // The dash before a prerelease is optional: `1.5.0-rc1` or `1.5.0rc1`.
        let end_of_numbers =
            text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
        let (numbers, tag) = text.split_at(end_of_numbers);
        if !tag.is_empty() && !is_valid_tag(tag) {
            return None;
        }

        let numbers: Vec<u64> =
            numbers.split('.').map(|number| number.parse().ok()).collect::<Option<_>>()?;
        let number_at = |index: usize| numbers.get(index).copied().unwrap_or(0);

        let version = Self {
            major: number_at(0),
            minor: number_at(1),
            patch: number_at(2),
            prerelease: tag.trim_prefix('-').to_owned(),
        };
        Some((version, numbers.len()))
    }

    pub(crate) const fn new(major: u64, minor: u64, patch: u64) -> Self {
        Self { major, minor, patch, prerelease: String::new() }
    }

    /// Returns the first release of a major version, such as `6.0.0`.
    pub(crate) fn start_of(major: u64) -> Self {
        Self { major, ..Self::default() }
    }

    /// Returns the lowest release after it.
    pub(crate) fn next(&self) -> Self {
        Self { patch: self.patch.saturating_add(1), prerelease: String::new(), ..*self }
    }

    /// Returns the text of its first `count` numbers, such as `6.0`.
    pub(crate) fn with_numbers(&self, count: usize) -> String {
        let numbers = self.numbers().map(|number| number.to_string());
        numbers[..count.min(3)].join(".")
    }

    fn numbers(&self) -> [u64; 3] {
        [self.major, self.minor, self.patch]
    }

    fn is_release(&self) -> bool {
        self.prerelease.is_empty()
    }

    /// Returns the keys by which the parts of a prerelease such as `rc.1` are ordered. A number comes before a word.
    fn prerelease_keys(&self) -> impl Iterator<Item = (u64, &str)> {
        self.prerelease.split('.').map(|part| (part.parse().unwrap_or(u64::MAX), part))
    }
}

/// Checks whether `tag` is a valid prerelease or build, such as `-rc.1`.
fn is_valid_tag(tag: &str) -> bool {
    let is_valid_byte = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'~');
    tag.split('.').all(|part| !part.is_empty() && part.bytes().all(is_valid_byte))
}

impl Ord for Version {
    fn cmp(&self, other: &Self) -> Ordering {
        // A release comes after its prereleases.
        self.numbers()
            .cmp(&other.numbers())
            .then(self.is_release().cmp(&other.is_release()))
            .then_with(|| self.prerelease_keys().cmp(other.prerelease_keys()))
    }
}

impl PartialOrd for Version {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let dash = if self.is_release() { "" } else { "-" };
        write!(f, "{}.{}.{}{dash}{}", self.major, self.minor, self.patch, self.prerelease)
    }
}

/// A version without its patch number, such as 1.5. Patches rarely add features.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct MinorRelease {
    major: u64,
    minor: u64,
}

impl MinorRelease {
    pub(crate) const fn new(major: u64, minor: u64) -> Self {
        Self { major, minor }
    }

    pub(crate) const fn of(version: &Version) -> Self {
        Self::new(version.major, version.minor)
    }

    pub(crate) const fn next(self) -> Self {
        Self::new(self.major, self.minor + 1)
    }
}

impl fmt::Display for MinorRelease {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}

/// The operator of a clause. A lock file lists clauses with the same version in the order of these variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum VersionOperator {
    Greater,
    GreaterOrEqual,
    Equal,
    /// `~>`: only the last number that is written may grow. `~> 5` is `~> 5.0`.
    Pessimistic,
    LessOrEqual,
    Less,
    NotEqual,
}

/// The signs of the operators, in the order in which they are tried: `>=` has to come before `>`.
const OPERATORS: [(&str, VersionOperator); 8] = [
    ("~>", VersionOperator::Pessimistic),
    (">=", VersionOperator::GreaterOrEqual),
    ("<=", VersionOperator::LessOrEqual),
    ("!=", VersionOperator::NotEqual),
    (">", VersionOperator::Greater),
    ("<", VersionOperator::Less),
    ("=", VersionOperator::Equal),
    ("", VersionOperator::Equal),
];

/// One comparison of a constraint, such as `>= 1.5`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct VersionClause {
    pub(crate) operator: VersionOperator,
    pub(crate) version: Version,
    /// How many numbers are written: 2 in `~> 1.5`.
    pub(crate) precision: usize,
}

impl VersionClause {
    fn parse(text: &str) -> Option<Self> {
        let (sign, operator) = OPERATORS.into_iter().find(|(sign, _)| text.starts_with(sign))?;
        let (version, precision) = Version::parse_with_precision(text[sign.len()..].trim_start())?;
        Some(Self { operator, version, precision })
    }

    pub(crate) fn allows(&self, version: &Version) -> bool {
        let order = version.cmp(&self.version);
        match self.operator {
            VersionOperator::Equal => order.is_eq(),
            VersionOperator::NotEqual => order.is_ne(),
            VersionOperator::Greater => order.is_gt(),
            VersionOperator::GreaterOrEqual => order.is_ge(),
            VersionOperator::Less => order.is_lt(),
            VersionOperator::LessOrEqual => order.is_le(),
            VersionOperator::Pessimistic => {
                // `~> 1.5` fixes one number, and `~> 1.5.2` fixes two numbers.
                let fixed = self.precision.clamp(2, 4) - 1;
                order.is_ge() && version.numbers()[..fixed] == self.version.numbers()[..fixed]
            }
        }
    }

    const fn is_lower_bound(&self) -> bool {
        !matches!(
            self.operator,
            VersionOperator::Less | VersionOperator::LessOrEqual | VersionOperator::NotEqual
        )
    }

    /// Checks whether it has the form `~> 1`, about whose meaning tools disagree.
    fn is_pessimistic_major(&self) -> bool {
        self.operator == VersionOperator::Pessimistic && self.precision == 1
    }

    /// Checks whether tools disagree about the versions that it allows.
    fn is_ambiguous(&self) -> bool {
        !self.version.is_release() || self.precision > 3 || self.is_pessimistic_major()
    }

    /// Checks whether it only allows versions before `release`.
    fn is_before(&self, release: MinorRelease) -> bool {
        let first_version =
            Version { major: release.major, minor: release.minor, ..Version::default() };
        let has_earlier_version = MinorRelease::of(&self.version) < release;

        match self.operator {
            VersionOperator::Equal | VersionOperator::LessOrEqual => has_earlier_version,
            VersionOperator::Less => self.version <= first_version,
            VersionOperator::Pessimistic => {
                !self.is_pessimistic_major() && has_earlier_version && !self.allows(&first_version)
            }
            VersionOperator::NotEqual
            | VersionOperator::Greater
            | VersionOperator::GreaterOrEqual => false,
        }
    }
}

impl fmt::Display for VersionClause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (sign, _) = OPERATORS
            .into_iter()
            .find(|(_, operator)| *operator == self.operator)
            .ok_or(fmt::Error)?;
        match self.precision {
            1 | 2 => write!(f, "{sign} {}", self.version.with_numbers(self.precision)),
            _ => write!(f, "{sign} {}", self.version),
        }
    }
}

/// Clauses that must all hold, such as `>= 1.5, < 2`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct VersionConstraint {
    pub(crate) clauses: Vec<VersionClause>,
}

impl VersionConstraint {
    /// Returns the constraint that only allows one version.
    pub(crate) fn exactly(version: &Version) -> Self {
        let clause = VersionClause {
            operator: VersionOperator::Equal,
            version: version.clone(),
            precision: 3,
        };
        Self { clauses: vec![clause] }
    }

    /// Returns the constraint that allows a version and its later patches.
    pub(crate) fn patches_of(version: &Version) -> Self {
        let clause = VersionClause {
            operator: VersionOperator::Pessimistic,
            version: version.clone(),
            precision: 3,
        };
        Self { clauses: vec![clause] }
    }

    /// Parses clauses that are separated by commas. The error is the first invalid clause.
    pub(crate) fn parse(text: &str) -> Result<Self, &str> {
        let mut clauses = Vec::new();
        for clause in text.split(',').map(str::trim) {
            clauses.push(VersionClause::parse(clause).ok_or(clause)?);
        }

        clauses.shrink_to_fit();
        Ok(Self { clauses })
    }

    /// Returns a constraint with the commas that it may lack, as `>= 1.5 < 2.0` does, if the result is valid.
    pub(crate) fn with_commas(text: &str) -> Option<String> {
        let mut corrected = String::new();
        for word in text.split_whitespace() {
            let starts_clause = word.starts_with(['<', '>', '=', '!', '~']);
            if starts_clause && corrected.ends_with(char::is_alphanumeric) {
                corrected.push(',');
            }
            corrected.extend([" ", word]);
        }
        Self::parse(&corrected).is_ok().then(|| corrected.trim_start().to_owned())
    }

    pub(crate) fn allows(&self, version: &Version) -> bool {
        self.clauses.iter().all(|clause| clause.allows(version))
    }

    /// Returns the first version from `start` on that it allows.
    pub(crate) fn lowest_from(&self, start: &Version) -> Option<Version> {
        // That version is `start`, a version that is written, or the release after a written version.
        self.clauses
            .iter()
            .flat_map(|clause| [clause.version.clone(), clause.version.next()])
            .chain([start.clone()])
            .filter(|candidate| candidate >= start && self.allows(candidate))
            .min()
    }

    /// Returns its lower bound, if it has one.
    pub(crate) fn lower_bound(&self) -> Option<&Version> {
        self.clauses
            .iter()
            .filter(|clause| clause.is_lower_bound())
            .map(|clause| &clause.version)
            .max()
    }

    /// Checks whether it only allows `release` and later releases.
    pub(crate) fn is_at_least(&self, release: MinorRelease) -> bool {
        self.lower_bound().is_some_and(|oldest| MinorRelease::of(oldest) >= release)
    }

    /// Checks whether it only allows versions before `release`.
    pub(crate) fn is_before(&self, release: MinorRelease) -> bool {
        self.clauses.iter().any(|clause| clause.is_before(release))
    }

    /// Like [`Self::is_before`], for a tool that also changes in patches.
    pub(crate) fn is_before_patch(&self, version: &Version) -> bool {
        self.lowest_from(version).is_none() && !self.is_contradictory()
    }

    /// Checks whether it is certain that no version is allowed.
    pub(crate) fn is_contradictory(&self) -> bool {
        /// The time of the search is quadratic in the number of clauses.
        const MAX_CLAUSES: usize = 16;

        if self.clauses.len() > MAX_CLAUSES || self.clauses.iter().any(VersionClause::is_ambiguous)
        {
            return false;
        }
        self.lowest_from(&Version::default()).is_none()
    }
}

impl fmt::Display for VersionConstraint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let clauses: Vec<String> = self.clauses.iter().map(ToString::to_string).collect();
        f.write_str(&clauses.join(", "))
    }
}
