//! Checks the types and paths in a dialect against the schemas of its providers.

use super::compared_paths::ComparedPaths;
use super::path_check::{PathObjection, check_path};
use super::provider_check::{check_address, usual_provider};
use super::providers::TypeDefinition;
use super::type_check::check_unknown_type;
use super::{DialectProviders, Evidence, MatchedType, PathRead, StoredText};
use crate::db::ParsedFile;
use crate::diagnostic::omission::{NoSchema, OmissionKind, Omissions, SchemaLimit};
use crate::diagnostic::{Location, RelatedFile, Texts, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::rootform::passes::locate;
use crate::languages::rootform::root::Root;
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::suggest::SuggestionBudget;
use crate::syntax::document::Document;
use foldhash::HashSet;
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// Reports types and paths that the providers do not have, and values that a rule cannot use.
pub(crate) fn check(
    root: &Root,
    providers: &DialectProviders,
    texts: Texts<'_>,
    out: &mut Vec<UnitDiagnostic>,
    omissions: &mut Omissions,
) {
    let mut budget = SuggestionBudget::default();
    let mut uncovered = UncoveredRules::default();
    let compared_paths = OnceCell::new();

    for (file, index) in FileId::enumerate(&root.files) {
        let context = EvidenceContext {
            root,
            compared_paths: &compared_paths,
            evidence: &index.evidence,
            providers,
            texts,
            file,
            parsed: OnceCell::new(),
        };
        let definitions = context.resolve_types(&mut budget, &mut uncovered, out, omissions);
        context.check_paths(&definitions, out, omissions);
    }

    for (provider, (rules, types)) in uncovered {
        let usual = usual_provider(&types);
        out.extend(usual.and_then(|usual| check_address(root, &provider, usual)));

        let reason = SchemaLimit::RulesWithoutSchema { provider, usual, count: rules.len() };
        omissions.add(OmissionKind::Rules, reason, types);
    }
}

/// For each provider without a schema, the files and headers of its rules, and the types that they match.
type UncoveredRules = BTreeMap<String, (HashSet<(FileId, Option<Span>)>, Vec<String>)>;

/// The evidence of one file, with everything that its checks read.
pub(super) struct EvidenceContext<'a> {
    root: &'a Root,
    /// The links of the whole dialect, if a diagnostic has needed them.
    compared_paths: &'a OnceCell<ComparedPaths<'a>>,
    pub(super) evidence: &'a Evidence,
    pub(super) providers: &'a DialectProviders,
    texts: Texts<'a>,
    /// An index into [`Root::files`].
    file: FileId,
    /// The file, if a fix has needed its syntax.
    parsed: OnceCell<ParsedFile>,
}

impl<'a> EvidenceContext<'a> {
    /// Returns the definitions of each matched type, and reports the types that have none.
    fn resolve_types(
        &self,
        budget: &mut SuggestionBudget,
        uncovered: &mut UncoveredRules,
        out: &mut Vec<UnitDiagnostic>,
        omissions: &mut Omissions,
    ) -> Vec<Vec<TypeDefinition<'a>>> {
        let mut definitions_by_type = Vec::with_capacity(self.evidence.matched_types.len());

        for matched_type in &self.evidence.matched_types {
            let name = self.evidence.text(matched_type.name);
            let definitions = self.providers.definitions(matched_type.kind, name);

            if definitions.is_empty() {
                if let Some(diagnostic) = check_unknown_type(self, matched_type, budget) {
                    out.push(UnitDiagnostic { file: self.file, diagnostic });
                } else {
                    self.record_unchecked_type(matched_type, uncovered, omissions);
                }
            }
            definitions_by_type.push(definitions);
        }
        definitions_by_type
    }

    fn record_unchecked_type(
        &self,
        matched_type: &MatchedType,
        uncovered: &mut UncoveredRules,
        omissions: &mut Omissions,
    ) {
        let name = self.evidence.text(matched_type.name);
        match self.providers.why_schema_is_missing(matched_type.kind, name) {
            Some(SchemaLimit::NoSchema { provider, cause: NoSchema::Provider }) => {
                // A rule with a composition matches several types.
                let header = self
                    .root
                    .rule_around(self.file, matched_type.name.span)
                    .map(|rule| rule.header);
                let (rules, types) = uncovered.entry(provider).or_default();
                rules.insert((self.file, header));
                types.push(name.to_owned());
            }
            Some(reason) => omissions.add(OmissionKind::Rules, reason, [name.to_owned()]),
            None => {}
        }
    }

    /// Returns the `by` paths of the links that compare an attribute in an `identity` block.
    pub(super) fn comparisons_of(&self, read: &PathRead) -> impl Iterator<Item = Location> {
        let compared_paths = self.compared_paths.get_or_init(|| ComparedPaths::of(self.root));
        let path = self.evidence.text(read.path);

        let rule = self.root.rule_around(self.file, read.path.span);
        rule.into_iter()
            .flat_map(move |rule| compared_paths.in_links_to(rule, path))
            .map(|(file, span)| locate(file, span, self.file, self.texts))
    }

    fn check_paths(
        &self,
        definitions_by_type: &[Vec<TypeDefinition<'_>>],
        out: &mut Vec<UnitDiagnostic>,
        omissions: &mut Omissions,
    ) {
        for read in &self.evidence.reads {
            match check_path(self, read, &definitions_by_type[read.matched_type]) {
                Some(PathObjection::Certain(diagnostic)) => {
                    out.push(UnitDiagnostic { file: self.file, diagnostic: *diagnostic });
                }
                Some(PathObjection::Doubtful) => {
                    let name =
                        format!("{}.{}", self.type_name(read), self.evidence.text(read.path));
                    omissions.add(OmissionKind::Rules, SchemaLimit::UnknownPathInRule, [name]);
                }
                None => {}
            }
        }
    }

    /// Returns the type of the resources in which a path is read.
    pub(super) fn type_name(&self, read: &PathRead) -> &'a str {
        self.evidence.text(self.evidence.matched_types[read.matched_type].name)
    }

    /// Returns the path and the text of the file.
    pub(super) fn source(&self) -> Arc<RelatedFile> {
        (self.texts)(self.file)
    }

    /// Parses the file on first use.
    pub(super) fn document(&self) -> Option<Document<'_>> {
        let parsed = self.parsed.get_or_init(|| {
            let source = self.source();
            ParsedFile::new(source.text.as_str().into(), FileType::of(&source.path))
        });
        parsed.valid_document()
    }

    /// Returns the span of a `part` of a name or a path, unless the file spells it with escapes or spaces.
    pub(super) fn span_of_part(&self, stored: StoredText, part: Range<usize>) -> Option<Span> {
        // The stored steps of `source.a.b` are `a.b`, so offsets are counted from the end.
        let text = self.evidence.text(stored);
        if !self.source().text.get(stored.span.range())?.ends_with(text) {
            return None;
        }

        let start = stored.span.end - text.len() as u32;
        Some(Span::from(part).shifted(start))
    }
}
