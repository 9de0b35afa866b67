//! Finds the policy packs that Rootform doesn't run by itself.

use crate::languages::rootform::analyzer::unselected_pack;
use crate::project::Project;
use crate::source::file_types::Semantics;
use std::collections::BTreeSet;

impl Project {
    /// Returns the names of the checked packs that no lock selects, if the repository has any locks.
    pub(crate) fn unselected_packs(&self) -> BTreeSet<String> {
        let requested = self.files.requested();
        let sources = requested.filter(|it| it.entry.file_type.semantics() == Semantics::Rootform);
        let roots: BTreeSet<_> = sources.filter_map(|file| file.unit()).collect();
        roots.into_iter().filter_map(|root| unselected_pack(root, self.workspace.files())).collect()
    }
}
