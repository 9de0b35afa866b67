//! Checks of manifests, and of blocks that belong in the other kind of source root.

use super::{FileIndex, FileSpan, Root, RootChecker, RootKind};
use crate::diagnostic::Assumptions;
use crate::id::{FileId, Id};
use crate::messages::{missing_manifest, unknown_block};
use crate::span::Span;
use std::sync::Arc;

impl RootKind {
    /// Determines the kind of a root from its manifest or, if there is none, from its other blocks.
    pub(super) fn of(files: &[Arc<FileIndex>]) -> Self {
        if files.iter().any(|file| !file.dialects.is_empty() || file.has_broken("dialect")) {
            return Self::Dialect;
        }

        let is_pack = files.iter().any(|file| {
            file.is_of_pack() || file.has_broken("policy_pack") || file.has_broken("policy")
        });
        if is_pack { Self::Pack } else { Self::Dialect }
    }
}

impl Root {
    /// Returns, for each file, the assumptions made when it was checked alone that do not hold in
    /// this root.
    pub(crate) fn refuted(&self) -> Vec<Assumptions> {
        let mut refuted_everywhere = Assumptions::empty();
        if self.names.has_reserved_owner {
            refuted_everywhere |= Assumptions::BUILT_IN;
        }
        if self.kind == RootKind::Dialect && self.names.owner.is_some() {
            refuted_everywhere |= Assumptions::UNKNOWN_DIALECT;
        }

        let first_manifest_file =
            self.manifest_headers(self.kind).first().map(|header| header.file);
        let refuses_dialect_blocks = self.refuses(RootKind::Dialect);
        let refuses_pack_blocks = self.refuses(RootKind::Pack);

        let mut refuted_by_file = Vec::with_capacity(self.files.len());
        for (file, index) in FileId::enumerate(&self.files) {
            let mut refuted = refuted_everywhere;
            if refuses_dialect_blocks && index.is_of_dialect() {
                refuted |= Assumptions::IN_DIALECT;
            }
            if refuses_pack_blocks && index.is_of_pack() {
                refuted |= Assumptions::IN_PACK;
            }
            if !index.manifests(self.kind).is_empty() && first_manifest_file != Some(file) {
                refuted |= Assumptions::FIRST_MANIFEST;
            }
            refuted_by_file.push(refuted);
        }
        refuted_by_file
    }

    /// Checks whether this root rejects the blocks that belong in a root of this `kind`.
    pub(super) fn refuses(&self, kind: RootKind) -> bool {
        kind != self.kind && self.files.iter().any(|file| !file.manifests(self.kind).is_empty())
    }

    /// Returns the header of the first `dialect` block, unless the root also has a `policy_pack` block.
    pub(crate) fn dialect_header(&self) -> Option<FileSpan> {
        let is_pack = self.files.iter().any(|file| !file.packs.is_empty());
        self.manifest_headers(RootKind::Dialect).first().copied().filter(|_| !is_pack)
    }

    /// Checks whether a `dialect` block has a `provider`. If there are several, any of them may be the intended one.
    pub(crate) fn names_provider(&self) -> bool {
        self.files.iter().flat_map(|file| &file.dialects).any(|manifest| manifest.names_provider)
    }

    /// Returns the name in the manifest, if there is only one and its name is valid.
    pub(crate) fn name(&self) -> Option<&str> {
        if self.kind == RootKind::Dialect {
            return self.names.owner.as_deref();
        }
        let mut manifests = self.files.iter().flat_map(|file| &file.packs);
        let only = manifests.next().filter(|_| manifests.next().is_none())?;
        Some(&only.name.as_ref()?.name)
    }

    /// Returns the headers of all manifests of this kind.
    pub(crate) fn manifest_headers(&self, kind: RootKind) -> Vec<FileSpan> {
        let mut headers = Vec::new();
        for (file, index) in FileId::enumerate(&self.files) {
            for manifest in index.manifests(kind) {
                headers.push(FileSpan { file, span: manifest.header });
            }
        }
        headers
    }
}

impl RootChecker<'_> {
    /// Reports blocks that are unknown in this kind of root.
    pub(super) fn check_block_types(&mut self) {
        let dialects = self.root.manifest_headers(RootKind::Dialect);
        let packs = self.root.manifest_headers(RootKind::Pack);

        match (dialects.first(), packs.first()) {
            (Some(&dialect), Some(&FileSpan { file, span })) => {
                self.push(file, unknown_block::pack_in_dialect(span, self.location(file, dialect)));
            }
            // With a `dialect` block that could not be read, the root is a dialect.
            (None, Some(&pack)) if self.root.kind == RootKind::Pack => {
                self.report_dialect_blocks_in_pack(pack);
            }
            _ => {}
        }
    }

    /// Reports a root without a manifest, unless a mistake may hide it.
    pub(super) fn check_has_manifest(&mut self) {
        let Root { files, kind, incomplete, .. } = self.root;
        if files.is_empty() || *incomplete {
            return;
        }

        if !files.iter().any(|file| file.has_manifest() || file.has_unknown_blocks()) {
            let starts = FileId::all(files.len()).map(|file| (file, Span::at(0)));
            let diagnostics = missing_manifest::missing(kind.block_type()).at_first_of(starts);
            self.diagnostics.extend(diagnostics);
        }
    }

    fn report_dialect_blocks_in_pack(&mut self, manifest: FileSpan) {
        for (file, index) in FileId::enumerate(&self.root.files) {
            let definitions =
                index.definitions.iter().map(|block| (block.kind.word(), block.header));
            let rules = index.rules.iter().map(|rule| ("rule", rule.header));

            for (block_type, header) in definitions.chain(rules) {
                let manifest = self.location(file, manifest);
                self.push(file, unknown_block::dialect_block_in_pack(header, block_type, manifest));
            }
        }
    }
}
