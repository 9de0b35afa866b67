//! Rewrites a version constraint so that it allows a new version, in the style in which it is written.

use crate::providers::ProviderUpgrade;
use crate::version::{Version, VersionClause, VersionConstraint, VersionOperator};

/// The number of parts in a complete version, such as `6.46.0`.
const FULL_PRECISION: usize = 3;

/// A constraint that allows the new version.
pub(super) struct RaisedConstraint {
    pub(super) text: String,
    pub(super) constraint: VersionConstraint,
}

/// Raises the `constraint` that is written as `source`. Only its numbers change: `>= 4.0, < 6.0` becomes
/// `>= 4.0, < 7.0`. Lower bounds are raised to `needed`, the first release that the fixed module works with.
pub(super) fn raise(
    source: &str,
    constraint: &VersionConstraint,
    upgrade: &ProviderUpgrade,
    needed: Option<&Version>,
) -> Option<RaisedConstraint> {
    // Only a source that spells out the constraint can be edited clause by clause.
    if VersionConstraint::parse(source).ok()? != *constraint {
        return None;
    }

    let mut clause_texts = Vec::new();
    for (text, clause) in source.split(',').zip(&constraint.clauses) {
        let operator_end = text.find(|c: char| c.is_ascii_alphanumeric())?;
        clause_texts.push(match raised_bound(clause, upgrade, needed) {
            Some(bound) => format!("{}{bound}", &text[..operator_end]),
            None => text.to_owned(),
        });
    }

    let text = clause_texts.join(",");
    let raised = VersionConstraint::parse(&text).ok()?;
    let allows_new_version = raised.lowest_from(&upgrade.first).is_some();
    if raised == *constraint || !allows_new_version {
        return None;
    }
    Some(RaisedConstraint { text, constraint: raised })
}

/// Returns the text of the new version in a clause, or `None` if the clause can stay.
fn raised_bound(
    clause: &VersionClause,
    upgrade: &ProviderUpgrade,
    needed: Option<&Version>,
) -> Option<String> {
    let newest = &*upgrade.version;
    let oldest_wanted = match needed {
        Some(needed) => needed.max(&upgrade.first),
        None => &upgrade.first,
    };
    let excludes_new_version =
        VersionConstraint { clauses: vec![clause.clone()] }.lowest_from(oldest_wanted).is_none();
    let allows_too_old = needed.is_some_and(|needed| clause.version < *needed);

    match clause.operator {
        // `< 6.0` becomes `< 7.0`.
        VersionOperator::Less if excludes_new_version => {
            Some(format_version(&Version::start_of(newest.major + 1), clause.precision))
        }
        // `= 5.90.0` and `<= 5.9` get the newest version.
        VersionOperator::Equal | VersionOperator::LessOrEqual if excludes_new_version => {
            Some(newest.with_numbers(FULL_PRECISION))
        }
        // `~> 5.100.0` pins a minor version, so it gets the newest version.
        VersionOperator::Pessimistic if excludes_new_version && clause.precision > 2 => {
            Some(newest.with_numbers(FULL_PRECISION))
        }
        // `~> 5.0` becomes `~> 6.0`.
        VersionOperator::Pessimistic if excludes_new_version || allows_too_old => {
            // A third number would turn `~> 6.0` into a pin.
            let precision =
                if oldest_wanted.minor > 0 { clause.precision.max(2) } else { clause.precision };
            Some(oldest_wanted.with_numbers(precision))
        }
        // `>= 4` becomes `>= 5.27`.
        VersionOperator::GreaterOrEqual | VersionOperator::Greater if allows_too_old => {
            Some(format_version(needed?, clause.precision))
        }
        _ => None,
    }
}

/// Formats a version with `precision` numbers, or with more if that would drop a number other than 0.
fn format_version(version: &Version, precision: usize) -> String {
    let min_precision = if version.patch > 0 {
        FULL_PRECISION
    } else if version.minor > 0 {
        2
    } else {
        1
    };
    version.with_numbers(precision.max(min_precision))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn constraints_keep_their_style() {
        let mut upgrade = ProviderUpgrade::parse("aws=6").unwrap();
        upgrade.version = Version::parse("6.46.0").unwrap().into();

        for (old, needed, new) in [
            ("~> 5.0", "5.0.0", "~> 6.0"),
            ("~>5.31", "6.12.1", "~>6.12"),
            ("~> 5", "6.0.0", "~> 6"),
            ("~> 5.100.0", "6.0.0", "~> 6.46.0"),
            ("~> 6.0", "6.12.0", "~> 6.12"),
            (">= 4.0, < 6.0", "4.0.0", ">= 4.0, < 7.0"),
            (">= 4, <5.50.0", "5.27.0", ">= 5.27, <7.0.0"),
            ("5.90.0", "5.0.0", "6.46.0"),
            ("= 6.2.0", "6.12.0", "= 6.46.0"),
            (">= 3.0, != 4.1.0, <= 5.9", "3.0.0", ">= 3.0, != 4.1.0, <= 6.46.0"),
        ] {
            let constraint = VersionConstraint::parse(old).unwrap();
            let needed = Version::parse(needed);
            let raised = raise(old, &constraint, &upgrade, needed.as_ref()).unwrap();
            assert_eq!(raised.text, new);
        }
    }
}
