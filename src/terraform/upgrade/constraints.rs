//! Raises the version constraints of a module, in the style in which they are written.

use super::UpgradeRun;
use crate::db::parent;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::full::{FullDiagnostic, UnitDiagnostic};
use crate::diagnostic::refusal::{Refusal, UpgradeRefusal};
use crate::id::FileId;
use crate::messages::invalid_version;
use crate::providers::Upgrade;
use crate::terraform::pass::ModuleContext;
use crate::version::{Clause, Constraint, Operator, Version};

/// Checks whether a constraint only allows versions before that of an upgrade.
pub(crate) fn excludes(constraint: &Constraint, upgrade: &Upgrade) -> bool {
    constraint.lowest_from(&upgrade.first).is_none() && !constraint.is_contradictory()
}

/// Reports the constraints that exclude the new version, or that allow a release before the `needed` one.
pub(super) fn check(
    upgrade: &Upgrade,
    needed: Option<&Version>,
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
) -> Vec<UnitDiagnostic> {
    let module = context.module;
    let mut found = Vec::new();

    for demand in
        module.requirements.demands.iter().filter(|demand| demand.address == upgrade.address)
    {
        let is_its_file =
            |file: &FileId| module.files[*file].is_own() && module.files[*file].path == demand.path;
        let Some(file) = module.file_ids().find(is_its_file) else { continue };

        let constraint = &demand.constraint;
        let is_excluding = excludes(constraint, upgrade);
        let too_old =
            needed.filter(|needed| constraint.oldest().is_some_and(|oldest| oldest < needed));
        let diagnostic = match too_old {
            _ if is_excluding => invalid_version::excludes_upgrade(
                demand.span,
                constraint,
                &upgrade.address,
                &upgrade.first,
            ),
            Some(needed) => {
                invalid_version::allows_too_old(demand.span, constraint, &upgrade.address, needed)
            }
            None => continue,
        };

        let mut diagnostic = FullDiagnostic::from(diagnostic);
        diagnostic.set_provider(&upgrade.address);

        // A shared `versions.tf` can change if all modules that link it are upgraded.
        let aliases = context.files().aliases(&demand.path);
        let is_only_shared_in_run = aliases.len() > 1
            && aliases.iter().all(|path| {
                run.directories.contains(parent(path)) && !run.waiting.contains_key(parent(path))
            });
        let obstacle = context
            .why_not_rewritable(file)
            .filter(|reason| *reason != Refusal::SharedFile || !is_only_shared_in_run);

        let written = &context.sources().text(file)[demand.span.range()];
        match (obstacle, raised(written, constraint, upgrade, needed)) {
            (None, Some((text, raised))) => {
                let fix = Fix::risky(format!("write `{text}`"), [Edit::replace(demand.span, text)]);
                diagnostic.set_migration(fix, Vec::new());
                diagnostic.set_fix_needs(
                    &upgrade.address,
                    raised.oldest().unwrap_or(&Version::default()),
                );
            }
            // `init -upgrade` selects the newest release, so the lower bound is only a precaution.
            _ if !is_excluding => continue,
            (Some(reason), _) => diagnostic.refuse_fix(reason),
            (None, None) => {
                diagnostic.refuse_fix(UpgradeRefusal::ComplexConstraint);
            }
        }
        found.push(UnitDiagnostic { file, diagnostic });
    }
    found
}

/// Returns the new text and meaning of the constraint that is `written`. Only its numbers change.
fn raised(
    written: &str,
    constraint: &Constraint,
    upgrade: &Upgrade,
    needed: Option<&Version>,
) -> Option<(String, Constraint)> {
    if Constraint::parse(written).ok()? != *constraint {
        return None;
    }

    let mut parts = Vec::new();
    for (text, clause) in written.split(',').zip(&constraint.clauses) {
        let operator_end = text.find(|c: char| c.is_ascii_alphanumeric())?;
        parts.push(match raised_bound(clause, upgrade, needed) {
            Some(bound) => format!("{}{bound}", &text[..operator_end]),
            None => text.to_owned(),
        });
    }

    let text = parts.join(",");
    let raised = Constraint::parse(&text).ok()?;
    (raised != *constraint && raised.lowest_from(&upgrade.first).is_some())
        .then_some((text, raised))
}

/// Returns the text of the new version in a clause, unless it can stay.
fn raised_bound(clause: &Clause, upgrade: &Upgrade, needed: Option<&Version>) -> Option<String> {
    let newest = &*upgrade.version;
    let first = needed.map_or(&upgrade.first, |needed| needed.max(&upgrade.first));
    let excludes_new = Constraint { clauses: vec![clause.clone()] }.lowest_from(first).is_none();
    let too_old = needed.filter(|needed| clause.version < **needed);

    let (version, precision) = match clause.operator {
        Operator::Less if excludes_new => (&Version::start_of(newest.major + 1), clause.precision),
        Operator::Equal | Operator::LessOrEqual if excludes_new => (newest, 3),
        // `~> 5.100.0` pins a minor version, so it gets the newest one.
        Operator::Pessimistic if excludes_new && clause.precision > 2 => (newest, 3),
        Operator::Pessimistic if excludes_new || too_old.is_some() => {
            // A third number would turn `~> 6.0` into a pin.
            let precision =
                if first.minor > 0 { clause.precision.max(2) } else { clause.precision };
            return Some(first.with_numbers(precision));
        }
        Operator::GreaterOrEqual | Operator::Greater => (too_old?, clause.precision),
        _ => return None,
    };

    let significant = if version.patch > 0 { 3 } else { 1 + usize::from(version.minor > 0) };
    Some(version.with_numbers(precision.max(significant)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn constraints_keep_their_style() {
        let mut upgrade = Upgrade::parse("aws=6").unwrap();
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
            let (constraint, needed) = (Constraint::parse(old).unwrap(), Version::parse(needed));
            let result = raised(old, &constraint, &upgrade, needed.as_ref());
            assert_eq!(result.unwrap().0, new);
        }
    }
}
