//! Size limits of a policy pack.

use super::{Check, Root};
use crate::messages::invalid_policy;
use crate::messages::limit_exceeded::{self, Limit};
use crate::span::Span;
use std::collections::BTreeSet;

/// Total size that has a limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Total {
    /// What is counted, in the plural.
    pub what: &'static str,
    /// Actual count.
    pub count: usize,
    /// Maximum count.
    pub limit: usize,
}

impl Root {
    /// Returns the file index and the header of the first manifest.
    pub fn manifest(&self) -> Option<(usize, Span)> {
        self.files.iter().enumerate().find_map(|(file, index)| {
            let manifest = index.packs.first().or(index.dialects.first())?;
            Some((file, manifest.header))
        })
    }

    /// Returns the totals of a policy pack.
    pub fn totals(&self) -> [Total; 4] {
        let files = &self.files;
        let owners: BTreeSet<&str> =
            files.iter().flat_map(|file| &file.counts.owners).map(|owner| &**owner).collect();
        let total = |what, count, limit| Total { what, count, limit };
        [
            total("policies", files.iter().map(|file| file.policies.len()).sum(), 1024),
            total("dialects in its references", owners.len(), 1024),
            total(
                "operators and operands",
                files.iter().map(|file| file.counts.nodes).sum(),
                65_536,
            ),
            total(
                "bytes of strings",
                files.iter().map(|file| file.counts.string_bytes).sum(),
                4 * 1024 * 1024,
            ),
        ]
    }
}

impl Check<'_> {
    pub(super) fn totals(&mut self) {
        let (file, span) = self.root.manifest().unwrap_or_default();
        for Total { what, count, limit } in self.root.totals() {
            if count > limit {
                let limit = Limit { what: "a policy pack", unit: what, max: limit };
                let code = invalid_policy::CODE;
                self.push(file, limit_exceeded::exceeded(span, &limit, Some(count), code));
            }
        }
    }
}
