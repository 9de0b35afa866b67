//! Nomad, Packer, Bake and Terragrunt.

mod editor;
mod schemas;

use crate::helpers::lint_sources::lint;
use crate::helpers::mdtest::variants_of;
use proptest::prelude::*;
use proptest::sample::{Index, select};

proptest! {
    #![proptest_config(crate::helpers::properties::config())]

    #[test]
    fn cycles_are_reported_exactly_if_there_is_one(next in prop::collection::vec(0..40_usize, 1..30)) {
        let value = |to: usize| if to < next.len() { format!("[local.a{to}]") } else { "1".to_owned() };
        let lines: Vec<_> = next.iter().enumerate().map(|(at, to)| format!("a{at} = {}\n", value(*to))).collect();
        let has_cycle = (0..next.len()).any(|at| (0..=next.len()).try_fold(at, |at, _| next.get(at).copied()).is_some());
        for name in ["a.nomad", "a.pkr.hcl", "terragrunt.hcl"] {
            let found = lint(&[(name.into(), format!("locals {{\n{}}}\n", lines.concat()))].into());
            prop_assert_eq!(found.values().flatten().any(|it| it.lint == "reference-cycle"), has_cycle);
        }
    }

    #[test]
    fn diagnostics_of_damaged_files_are_in_their_text(
        variant in select([variants_of("tools/"), variants_of("terragrunt/")].concat()),
        file: Index,
        at: Index,
        new in "[é\"{}.= \n]{0,2}",
    ) {
        let mut sources = variant.sources();
        let text = sources.values_mut().nth(file.index(variant.files.len())).unwrap();
        prop_assume!(!text.is_empty() && text.is_ascii());
        let at = at.index(text.len());
        text.replace_range(at..=at, &new);

        for (path, found) in lint(&sources) {
            prop_assert!(found.iter().all(|it| sources[&path].get(it.span.range()).is_some()));
        }
    }
}
