//! Rootform: checks each source root, and the policies of a pack against the dialects.

mod dialects;
mod editor;
mod policies;
mod qualify;
mod roots;
mod symbols;
mod unread_files;

pub(crate) use unread_files::check_file_name;

use crate::analysis::editor::Editor;
use crate::analysis::{Analyzer, Edge, FileReport, Reason, SingleFile, UnitReport};
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::omission::{OmissionKind, OmissionReason, UnknownDialect};
use crate::diagnostic::{Assumptions, FileDiagnostic, Location};
use crate::languages::{FileType, Semantics};
use crate::messages::{missing_manifest, nested_root};
use crate::path::{file_name, is_hidden};
use crate::providers::Use;
use crate::rootform::evidence::{self, Providers};
use crate::rootform::grammar::STRUCTURE;
use crate::rootform::official_dialects::is_official;
use crate::rootform::passes::{Peer, RootContext, check_presentation, check_root, check_source};
use crate::rootform::root::{Linked, Root, RootKind};
use crate::schema::{BodyId, Schema, match_body};
use crate::suggest::{is_plural_of, similar_name};
use dialects::Dialects;
use policies::PolicyReferences;
use roots::{Manifest, RootOf, SourceRoot};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The file next to the manifest of a dialect that describes how it is drawn.
const PRESENTATION: &str = "presentation.json";

#[derive(Default)]
pub(crate) struct Rootform;

impl Analyzer for Rootform {
    fn handles(&self, path: &Path, file_type: FileType, files: Files<'_>) -> bool {
        let is_in_root = || files.get::<RootOf>(parent(path)).0.as_deref() == Some(parent(path));
        file_type.semantics() == Semantics::Rootform
            || (file_type.is_json && self.is_attachment(path) && is_in_root())
    }

    fn check_file(&self, file: &SingleFile<'_>, report: &mut FileReport) {
        report.summary = Some(Arc::new(check_source(file, report)));
    }

    fn prerequisites(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        if files.get::<Manifest>(unit).kind != RootKind::Pack {
            return Vec::new();
        }
        let pack = files.get::<SourceRoot>(unit);
        let Some(path) = pack.paths.first() else {
            return Vec::new();
        };
        let dialects = Dialects::of_pack(path, &pack.root, files);
        dialects.needed_by(&pack.root, dialects.is_complete(path, files)).cloned().collect()
    }

    fn unit_of(&self, path: &Path, files: Files<'_>) -> Option<PathBuf> {
        if is_hidden(path) {
            return None;
        }
        let root = files.get::<RootOf>(parent(path)).0.clone();
        root.or_else(|| files.named_directory(path).map(Path::to_owned))
    }

    fn members(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let source = files.get::<SourceRoot>(unit);
        source.paths.iter().cloned().chain(presentation(unit, &source, files)).collect()
    }

    fn is_attachment(&self, path: &Path) -> bool {
        file_name(path).is_some_and(|name| name == PRESENTATION)
    }

    fn edges(&self, unit: &Path, files: Files<'_>) -> Vec<Edge> {
        let source = files.get::<SourceRoot>(unit);
        match (source.paths.first(), source.root.kind) {
            (Some(path), RootKind::Pack) => {
                Edge::all(Reason::Uses, Dialects::of_pack(path, &source.root, files).roots.keys())
            }
            (Some(path), RootKind::Dialect) => {
                Edge::all(Reason::Overlaps, Dialects::peers(unit, path, files))
            }
            _ => Vec::new(),
        }
    }

    fn grammar(&self, _: &Path, _: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        Some((&STRUCTURE.schema, STRUCTURE.file))
    }

    fn providers(&self, unit: &Path, files: Files<'_>) -> Vec<Use> {
        let SourceRoot { root, paths, .. } = &*files.get(unit);
        let Some((manifest, _)) = root.manifest() else { return Vec::new() };
        root.bindings().iter().map(|binding| binding.resolve(&paths[manifest], files)).collect()
    }

    fn editor(&self) -> &'static dyn Editor {
        &Self
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let source = files.get::<SourceRoot>(unit);
        let SourceRoot { root, paths, .. } = &*source;
        let mut report = UnitReport::default();
        let texts = |at: usize| files.get(&paths[at]);

        let mut found;
        if source.has_manifest && !paths.is_empty() {
            report.unread.clone_from(&source.unread);
            if root.incomplete {
                report.omissions.add(OmissionKind::Names, OmissionReason::BrokenUnit, None);
            }

            found = run_passes(unit, &source, files);
            found.extend(nesting(unit, root, files));
            if root.kind == RootKind::Dialect {
                let read = |unit: &PathBuf| Arc::clone(&files.get::<SourceRoot>(unit).root);
                let others = || Dialects::all(&paths[0], files).roots.keys().map(read).collect();
                root.check_built_in_identities(others, &mut found);
                evidence::check(
                    root,
                    &Providers::new(self.providers(unit, files)),
                    &texts,
                    &mut found,
                    &mut report.omissions,
                );
            }

            let by_dialects = link(&source, files, &mut found, &mut report);
            record_refuted(&source, by_dialects, &found, files, &mut report);
        } else {
            found = root.check(true, &texts);
            found.retain(|found| found.diagnostic.lint == missing_manifest::NAME);
        }
        for FileDiagnostic { file, diagnostic } in found {
            report.add(&paths[file], diagnostic);
        }

        if let Some(path) = presentation(unit, &source, files) {
            let text = files.text(&path).unwrap_or_default();
            let passes = files.engine().passes(&mut [&*path].into_iter(), files);
            for diagnostic in check_presentation(&text, root, &passes) {
                report.add(&path, diagnostic);
            }
            report.attachments.push(path);
        }
        report
    }
}

/// Runs the lints that see a whole root, with the configuration of its manifest first.
fn run_passes(unit: &Path, source: &SourceRoot, files: Files<'_>) -> Vec<FileDiagnostic> {
    let SourceRoot { root, paths, .. } = source;
    let manifest_path = &paths[root.manifest().map_or(0, |(file, _)| file)];
    let read = paths.iter().filter(|path| !source.unread.contains(path));
    let mut configured = [manifest_path].into_iter().chain(read).map(PathBuf::as_path);
    let passes = files.engine().passes(&mut configured, files);

    let context = RootContext {
        texts: &|at| files.get(&paths[at]),
        options: &passes.options,
        visit_peers: &|visit| visit_peers(unit, files, visit),
        is_in_policy: &|kind, name| {
            let owner = root.names.owner.as_deref().unwrap_or_default();
            files
                .get::<PolicyReferences>(&files.repository(unit))
                .may_include(owner, kind, name, files)
        },
    };
    let mut found = check_root(root, &context, &passes);

    if let Some((file, header)) = root.manifest()
        && FileType::of(manifest_path) == FileType::LEGACY_ROOTFORM
    {
        found.push(FileDiagnostic {
            file,
            diagnostic: missing_manifest::unread(header, root.kind.block_type()),
        });
    }
    found
}

/// Records which assumptions do not hold, for each file that has any diagnostic.
fn record_refuted(
    source: &SourceRoot,
    by_dialects: Assumptions,
    found: &[FileDiagnostic],
    files: Files<'_>,
    report: &mut UnitReport,
) {
    let SourceRoot { root, paths, .. } = source;
    let with_findings: BTreeSet<usize> = found.iter().map(|found| found.file).collect();
    for (file, (path, refuted)) in paths.iter().zip(root.refuted()).enumerate() {
        let has_own_findings = || {
            !source.unread.contains(path)
                && !files.engine().file_report(path, files).diagnostics.is_empty()
        };
        if with_findings.contains(&file) || has_own_findings() {
            report.member_mut(path).refuted = refuted.and(by_dialects);
        }
    }
}

fn manifest(source: &SourceRoot, files: Files<'_>) -> Option<Location> {
    let (file, span) = source.root.manifest()?;
    Some(Location { file: Some(files.get(&source.paths[file])), span })
}

/// Visits the other dialects that share a provider with the source root in `unit`.
fn visit_peers(unit: &Path, files: Files<'_>, visit: &mut dyn FnMut(&Peer<'_>)) {
    let own = files.get::<SourceRoot>(unit);
    if own.root.kind != RootKind::Dialect {
        return;
    }

    for directory in Dialects::peers(unit, &own.paths[0], files) {
        let SourceRoot { root, paths, .. } = &*files.get(&directory);
        // A copy of the dialect is never used together with it.
        if root.names.owner != own.root.names.owner {
            visit(&Peer { root, texts: &|file| files.get(&paths[file]) });
        }
    }
}

/// Reports a root that Rootform also reads as a part of another one.
fn nesting(unit: &Path, root: &Root, files: Files<'_>) -> Option<FileDiagnostic> {
    let outer =
        files.get::<RootOf>(unit.parent().filter(|_| !files.is_git_root(unit))?).0.clone()?;
    let mut between = unit.strip_prefix(&outer).ok()?.iter();
    if between.any(is_hidden) {
        return None;
    }
    let (file, span) = root.manifest()?;
    let outer = manifest(&files.get(&outer), files)?;
    Some(FileDiagnostic { file, diagnostic: nested_root::nested(span, outer) })
}

fn presentation(unit: &Path, source: &SourceRoot, files: Files<'_>) -> Option<PathBuf> {
    let is_dialect = source.has_manifest && source.root.kind == RootKind::Dialect;
    let target = is_dialect.then(|| files.file(unit, PRESENTATION))??;
    target.starts_with(unit).then(|| unit.join(PRESENTATION))
}

/// Checks the policies of a pack against the dialects. Returns the assumptions that these refute.
fn link(
    pack: &SourceRoot,
    files: Files<'_>,
    found: &mut Vec<FileDiagnostic>,
    report: &mut UnitReport,
) -> Assumptions {
    if pack.root.kind != RootKind::Pack {
        return Assumptions::NONE;
    }

    let known = Dialects::of_pack(&pack.paths[0], &pack.root, files);
    report.unread.extend_from_slice(&known.missing);
    let is_complete = known.is_complete(&pack.paths[0], files);
    for name in pack.root.used_dialects().into_iter().filter(|name| !known.contains(name)) {
        let reason = if is_official(name) {
            UnknownDialect::BuiltIn
        } else if is_complete {
            continue;
        } else {
            UnknownDialect::NotInRepository
        };
        report.omissions.add(OmissionKind::Dialect, reason, [name.to_owned()]);
    }

    let dialects: Vec<Arc<SourceRoot>> =
        known.needed_by(&pack.root, is_complete).map(|root| files.get(root)).collect();
    for dialect in dialects.iter().filter(|dialect| dialect.root.incomplete) {
        let name = dialect.root.names.owner.as_deref().map(str::to_owned);
        report.omissions.add(OmissionKind::Dialect, OmissionReason::BrokenUnit, name);
    }

    let locate = |dialect: &Root| {
        let source =
            dialects.iter().find(|source| std::ptr::eq(Arc::as_ptr(&source.root), dialect))?;
        manifest(source, files)
    };
    let linked = Linked::new(dialects.iter().map(|source| &*source.root), is_complete, &locate);
    found.extend(linked.check(&pack.root));
    linked.refuted.and(qualify::report_again(pack, files, found))
}

/// Checks whether symlinks to files of this type must stay in the directory that is searched.
pub(crate) fn is_confined(file_type: FileType) -> bool {
    file_type.semantics() == Semantics::Rootform
}

/// Returns the dialects that contain requested files, with the directories of their manifests as
/// they are shown.
pub(crate) fn dialects(files: Files<'_>) -> Vec<(PathBuf, Arc<Root>)> {
    let requested = files.requested();
    let sources =
        requested.0.iter().filter(|path| FileType::of(path).semantics() == Semantics::Rootform);
    let roots: BTreeSet<_> =
        sources.filter_map(|path| files.get::<RootOf>(parent(path)).0.clone()).collect();
    let dialect = |directory: &PathBuf| {
        let SourceRoot { root, paths, .. } = &*files.get(directory);
        let manifest = root.files.iter().position(|file| file.has_manifest())?;
        let shown = parent(files.shown(&paths[manifest])).to_owned();
        (root.kind == RootKind::Dialect).then(|| (shown, Arc::clone(root)))
    };
    roots.iter().filter_map(dialect).collect()
}

/// Checks whether a `*.rf.json` file has a block of Rootform, or is in a source root. Other programs use the
/// extension too, for example for random forests.
pub(crate) fn may_be_source(path: &Path, files: Files<'_>) -> bool {
    let Some(text) = files.text(path) else { return true };
    let blocks = match_body::names(STRUCTURE.schema.body(STRUCTURE.file), true);
    // A plural, such as `rules`, is more likely to be data than a typo.
    let is_block =
        |name: &str| similar_name(name, &blocks).is_some_and(|block| !is_plural_of(name, block));

    // The first key that is not that of a comment usually decides, without parsing.
    let first_key = match text.splitn(7, '"').collect::<Vec<&str>>()[..] {
        [_, "//", colon, _comment, _, key, ..] if colon.trim() == ":" => key,
        [_, key, ..] => key,
        _ => "",
    };

    blocks.contains(&first_key)
        || ParsedFile::read_once(Arc::clone(&text), FileType::of(path), |file| {
            file.valid_document().is_none_or(|document| {
                document.top_level().iter().any(|item| is_block(&item.name()))
            })
        })
        || files.get::<RootOf>(parent(path)).0.is_some()
}
