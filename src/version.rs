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
        Self::with_precision(text).map(|(version, _)| version)
    }

    /// Parses a version, and counts the numbers that are written.
    fn with_precision(text: &str) -> Option<(Self, usize)> {
        let is_tag = |tag: &str| {
            let is_valid = |byte: u8| byte.is_ascii_alphanumeric() || b"-~".contains(&byte);
            tag.split('.').all(|part| !part.is_empty() && part.bytes().all(is_valid))
        };
        let text = text.strip_prefix('v').unwrap_or(text);
        let (text, build) = text.split_once('+').unwrap_or((text, "0"));
        let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
        let (numbers, tag) = text.split_at(end);
        let numbers: Vec<u64> =
            numbers.split('.').map(|n| n.parse().ok()).collect::<Option<_>>()?;
        let [major, minor, patch] = [0, 1, 2].map(|at| numbers.get(at).copied().unwrap_or(0));
        let prerelease = tag.strip_prefix('-').unwrap_or(tag).to_owned();
        (is_tag(build) && (tag.is_empty() || is_tag(tag)))
            .then_some((Self { major, minor, patch, prerelease }, numbers.len()))
    }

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
}

impl Ord for Version {
    fn cmp(&self, other: &Self) -> Ordering {
        fn tags(version: &Version) -> impl Iterator<Item = (u64, &str)> {
            version.prerelease.split('.').map(|tag| (tag.parse().unwrap_or(u64::MAX), tag))
        }
        let key = |version: &Self| (version.numbers(), version.prerelease.is_empty());
        key(self).cmp(&key(other)).then_with(|| tags(self).cmp(tags(other)))
    }
}

impl PartialOrd for Version {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let dash = if self.prerelease.is_empty() { "" } else { "-" };
        write!(f, "{}.{}.{}{dash}{}", self.major, self.minor, self.patch, self.prerelease)
    }
}

/// A version without its patch number, such as 1.5. Patches add no features.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Release {
    major: u64,
    minor: u64,
}

impl Release {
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

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}

/// The order is that of clauses with the same version in a lock file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Operator {
    Greater,
    GreaterOrEqual,
    Equal,
    /// `~>`: only the last number that is written may grow. `~> 5` is `~> 5.0`.
    Pessimistic,
    LessOrEqual,
    Less,
    NotEqual,
}

/// The signs of the operators, each before those that it starts with.
const OPERATORS: [(&str, Operator); 8] = [
    ("~>", Operator::Pessimistic),
    (">=", Operator::GreaterOrEqual),
    ("<=", Operator::LessOrEqual),
    ("!=", Operator::NotEqual),
    (">", Operator::Greater),
    ("<", Operator::Less),
    ("=", Operator::Equal),
    ("", Operator::Equal),
];

/// One comparison of a constraint, such as `>= 1.5`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Clause {
    pub(crate) operator: Operator,
    pub(crate) version: Version,
    /// How many numbers are written: 2 in `~> 1.5`.
    pub(crate) precision: usize,
}

impl Clause {
    fn parse(text: &str) -> Option<Self> {
        let (sign, operator) = OPERATORS.into_iter().find(|(sign, _)| text.starts_with(sign))?;
        let (version, precision) = Version::with_precision(text[sign.len()..].trim_start())?;
        Some(Self { operator, version, precision })
    }

    pub(crate) fn allows(&self, version: &Version) -> bool {
        let order = version.cmp(&self.version);
        match self.operator {
            Operator::Equal => order.is_eq(),
            Operator::NotEqual => order.is_ne(),
            Operator::Greater => order.is_gt(),
            Operator::GreaterOrEqual => order.is_ge(),
            Operator::Less => order.is_lt(),
            Operator::LessOrEqual => order.is_le(),
            Operator::Pessimistic => {
                let fixed = self.precision.clamp(2, 4) - 1;
                order.is_ge() && version.numbers()[..fixed] == self.version.numbers()[..fixed]
            }
        }
    }
}

impl fmt::Display for Clause {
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

impl fmt::Display for Constraint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let clauses: Vec<String> = self.clauses.iter().map(ToString::to_string).collect();
        f.write_str(&clauses.join(", "))
    }
}

/// Clauses that must all hold.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Constraint {
    pub(crate) clauses: Vec<Clause>,
}

impl Constraint {
    /// Returns the constraint that only allows one version.
    pub(crate) fn exactly(version: &Version) -> Self {
        let clause = Clause { operator: Operator::Equal, version: version.clone(), precision: 3 };
        Self { clauses: vec![clause] }
    }

    /// Parses clauses that are separated by commas. The error is the first invalid one.
    pub(crate) fn parse(text: &str) -> Result<Self, &str> {
        let clauses = text.split(',').map(str::trim).map(|text| Clause::parse(text).ok_or(text));
        let mut clauses: Vec<Clause> = clauses.collect::<Result<_, _>>()?;
        clauses.shrink_to_fit();
        Ok(Self { clauses })
    }

    pub(crate) fn allows(&self, version: &Version) -> bool {
        self.clauses.iter().all(|clause| clause.allows(version))
    }

    /// Returns its lower bound, if it has one.
    /// Returns the first version from `start` on that it allows.
    pub(crate) fn lowest_from(&self, start: &Version) -> Option<Version> {
        let bounds =
            self.clauses.iter().flat_map(|clause| [clause.version.clone(), clause.version.next()]);
        bounds.chain([start.clone()]).filter(|bound| bound >= start && self.allows(bound)).min()
    }

    pub(crate) fn oldest(&self) -> Option<&Version> {
        let lower_bounds = self.clauses.iter().filter(|clause| {
            !matches!(clause.operator, Operator::Less | Operator::LessOrEqual | Operator::NotEqual)
        });
        lower_bounds.map(|clause| &clause.version).max()
    }

    /// Checks whether it only allows `release` and later ones.
    pub(crate) fn is_at_least(&self, release: Release) -> bool {
        self.oldest().is_some_and(|oldest| Release::of(oldest) >= release)
    }

    /// Checks whether it only allows versions before `release`.
    pub(crate) fn is_before(&self, release: Release) -> bool {
        let first = Version { major: release.major, minor: release.minor, ..Version::default() };
        self.clauses.iter().any(|clause| match clause.operator {
            Operator::Equal | Operator::LessOrEqual => Release::of(&clause.version) < release,
            Operator::Less => clause.version <= first,
            // Tools disagree about `~> 1`.
            Operator::Pessimistic if clause.precision == 1 => false,
            Operator::Pessimistic => {
                Release::of(&clause.version) < release && !clause.allows(&first)
            }
            Operator::NotEqual | Operator::Greater | Operator::GreaterOrEqual => false,
        })
    }

    /// Checks whether it is certain that no version is allowed.
    pub(crate) fn is_contradictory(&self) -> bool {
        // Tools disagree about these. Long constraints would take quadratic time.
        let is_unclear = |clause: &Clause| {
            !clause.version.prerelease.is_empty()
                || clause.precision > 3
                || (clause.operator == Operator::Pessimistic && clause.precision == 1)
        };
        if self.clauses.len() > 16 || self.clauses.iter().any(is_unclear) {
            return false;
        }
        // The lowest allowed version is 0, one that is written, or the one after that.
        self.lowest_from(&Version::default()).is_none()
    }
}
