//! Tracks whether the scenarios decide the conditions of custom lints.
//!
//! `self.size < 100` is unknown for `size = var.size`. It still counts as checked if each scenario that has the block
//! sets `size`.

use crate::id::DeclarationId;
use crate::languages::lint_files::custom::CheckSite;
use foldhash::{HashMap, HashSet};

/// The sites in each declaration whose conditions the scenarios have decided.
#[derive(Default)]
pub(crate) struct CustomDecisions {
    /// For each site in the latest evaluation of a declaration, whether it was decided in all instances.
    latest: HashMap<DeclarationId, HashMap<CheckSite, bool>>,
    /// The sites that were decided in each scenario so far. A declaration has no entry while it never had an instance.
    in_all_scenarios: HashMap<DeclarationId, HashSet<CheckSite>>,
    /// The declarations that had no instance in some scenario.
    absent: HashSet<DeclarationId>,
}

impl CustomDecisions {
    /// Forgets the latest evaluation of a declaration, before it is evaluated again.
    pub(crate) fn restart(&mut self, declaration: DeclarationId) {
        self.latest.remove(&declaration);
    }

    pub(crate) fn record(&mut self, declaration: DeclarationId, site: CheckSite, is_decided: bool) {
        *self.latest.entry(declaration).or_default().entry(site).or_insert(true) &= is_decided;
    }

    /// Records that the current scenario has no instance of a declaration.
    pub(super) fn finish_absent(&mut self, declaration: DeclarationId) {
        self.absent.insert(declaration);
    }

    /// Applies the latest evaluation of a declaration to the current scenario.
    pub(super) fn finish_present(&mut self, declaration: DeclarationId) {
        let sites = self.latest.get(&declaration).into_iter().flatten();
        let decided: HashSet<CheckSite> =
            sites.filter(|(_, is_decided)| **is_decided).map(|(site, _)| *site).collect();

        self.in_all_scenarios
            .entry(declaration)
            .and_modify(|earlier| earlier.retain(|site| decided.contains(site)))
            .or_insert(decided);
    }

    /// Checks whether each scenario has decided a site, or has no instance of its declaration.
    pub(super) fn is_decided(&self, declaration: DeclarationId, site: CheckSite) -> bool {
        match self.in_all_scenarios.get(&declaration) {
            Some(sites) => sites.contains(&site),
            None => self.absent.contains(&declaration),
        }
    }
}
