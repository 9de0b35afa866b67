//! Size limits of a policy pack.

use super::{Root, RootChecker};
use crate::messages::invalid_policy;
use crate::messages::limit_exceeded::{self, RootformLimit};
use std::collections::BTreeSet;

/// Total size that has a limit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Total {
    /// What is counted, in the plural.
    pub(crate) what: &'static str,
    /// Actual count.
    pub(crate) count: usize,
    /// Maximum count.
    pub(crate) limit: usize,
}

impl Root {
    /// Returns the totals of a policy pack.
    pub(crate) fn totals(&self) -> [Total; 4] {
        let mut policies = 0;
        let mut owners = BTreeSet::new();
        let mut nodes = 0;
        let mut string_bytes = 0;

        for file in &self.files {
            policies += file.policies.len();
            owners.extend(&file.pack_size.owners);
            nodes += file.pack_size.nodes;
            string_bytes += file.pack_size.string_bytes;
        }

        [
            Total { what: "policies", count: policies, limit: 1024 },
            Total { what: "dialects in its references", count: owners.len(), limit: 1024 },
            Total { what: "operators and operands", count: nodes, limit: 65_536 },
            Total { what: "bytes of strings", count: string_bytes, limit: 4 * 1024 * 1024 },
        ]
    }
}

impl RootChecker<'_> {
    /// Reports each total that exceeds its limit, at the manifest.
    pub(super) fn check_totals(&mut self) {
        let (file, header) = self.root.manifest().unwrap_or_default();

        for total in self.root.totals() {
            if total.count > total.limit {
                let limit =
                    RootformLimit { subject: "a policy pack", unit: total.what, max: total.limit };
                let diagnostic = limit_exceeded::exceeded(
                    header,
                    &limit,
                    Some(total.count),
                    invalid_policy::CODE,
                );
                self.push(file, diagnostic);
            }
        }
    }
}
