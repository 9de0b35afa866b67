//! Tests of the linter that do not belong to one language.

mod baseline;
mod baseline_instances;
mod baseline_subjects;
mod command;
mod custom;
mod fix;
mod forbid;
mod hidden_parts;
mod large_repositories;
mod large_values;
mod mistakes;
mod not_checked;
mod pages;
mod remedies;
mod safe_fixes;
mod single_mistakes;
mod unit_facts;
