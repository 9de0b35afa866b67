//! Checks of the types and paths in a dialect against the schemas of its providers.

use super::steps::{Fault, Place, follow};
use super::with_kind;
use super::{Evidence, Providers, Read, Scalar, Subject, Usage, Written};
use crate::db::ParsedFile;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::omission::{OmissionKind, Omissions, SchemaLimit};
use crate::diagnostic::{Diagnostic, FileDiagnostic, Texts};
use crate::languages::FileType;
use crate::messages::{sensitive_path, unknown_match_type, unknown_path, wrong_path_type};
use crate::providers::{Changeable, Fit, Kind, Member, Provider, is_misspelled};
use crate::rootform::root::Root;
use crate::rootform::value::attribute_path_fault;
use crate::span::Span;
use crate::suggest::{Budget, similar_name};
use crate::syntax::document::Document;
use crate::syntax::literal::number_as_text;
use std::cell::{Cell, OnceCell};
use std::mem::discriminant;
use std::ops::Range;
use std::sync::Arc;

/// Reports types and paths that the providers do not have, and values that a rule cannot use.
pub(crate) fn check(
    root: &Root,
    providers: &Providers,
    texts: Texts<'_>,
    out: &mut Vec<FileDiagnostic>,
    omissions: &mut Omissions,
) {
    let mut budget = Budget::default();

    for (file, index) in root.files.iter().enumerate() {
        let evidence = &index.evidence;
        let check = Check {
            evidence,
            providers,
            texts,
            file,
            parsed: OnceCell::new(),
            doubts: Cell::new(0),
        };
        let mut report = |found: Option<_>| {
            out.extend(found.map(|diagnostic| FileDiagnostic { file, diagnostic }));
        };

        let mut definitions = Vec::with_capacity(evidence.subjects.len());
        for subject in &evidence.subjects {
            let name = evidence.get(subject.name.text);
            let found = providers.definitions(subject.kind, name);
            if found.is_empty() {
                let unknown = check.unknown_type(subject, &mut budget);
                if unknown.is_none()
                    && let Some(reason) = providers.missing_schema(name)
                {
                    omissions.add(OmissionKind::Rules, reason, [name.to_owned()]);
                }
                report(unknown);
            }
            definitions.push(found);
        }

        for read in &evidence.reads {
            if let Some(diagnostic) = check.needless_root(read, &definitions[read.subject]) {
                report(Some(diagnostic));
                continue;
            }

            // It is enough if one provider has the path.
            let faults: Vec<_> = definitions[read.subject]
                .iter()
                .filter_map(|(provider, start)| check.read(read, provider, start))
                .collect();
            let doubts = check.doubts.take();
            if faults.len() == definitions[read.subject].len() {
                report(faults.into_iter().next());
            } else if faults.len() + doubts == definitions[read.subject].len() {
                let name = format!("{}.{}", check.type_of(read), evidence.get(read.path.text));
                omissions.add(OmissionKind::Rules, SchemaLimit::UnknownPathInRule, [name]);
            }
        }
    }
}

struct Check<'a> {
    evidence: &'a Evidence,
    providers: &'a Providers,
    texts: Texts<'a>,
    file: usize,
    /// The file, if a fix has needed its syntax.
    parsed: OnceCell<ParsedFile>,
    /// The number of providers whose schema rejects the current path, although the version in use may not.
    doubts: Cell<usize>,
}

impl Check<'_> {
    /// Counts a fault in place of reporting it.
    fn doubt(&self) -> Option<Diagnostic> {
        self.doubts.update(|count| count + 1);
        None
    }

    fn document(&self) -> Option<Document<'_>> {
        let parse = || {
            let file = (self.texts)(self.file);
            ParsedFile::new(file.text.as_str().into(), FileType::of(&file.path))
        };
        self.parsed.get_or_init(parse).valid_document()
    }

    /// Returns the span of a `part` of a name or a path, unless it has escapes or spaces in the file.
    fn locate(&self, Written { text, span }: Written, part: Range<usize>) -> Option<Span> {
        let is_plain =
            (self.texts)(self.file).text.get(span.range())?.ends_with(self.evidence.get(text));
        is_plain.then(|| Span::from(part).shifted(span.end - (text.end - text.start)))
    }

    fn unknown_type(
        &self,
        &Subject { name: written, kind }: &Subject,
        budget: &mut Budget,
    ) -> Option<Diagnostic> {
        let providers = self.providers;
        let name = self.evidence.get(written.text);
        if providers.known.is_empty()
            || name.is_empty()
            || unknown_match_type::is_impossible(name)
            || providers.may_lack(name)
        {
            return None;
        }

        // `google` and `google-beta` share a schema.
        let mut labels: Vec<_> =
            providers.known.iter().map(|provider| provider.label.to_string()).collect();
        labels.dedup();
        let is_outdated = providers.is_outdated(name);
        let mut unknown = unknown_match_type::unknown(written.span, kind.noun(), name, &labels);
        if is_outdated {
            unknown = unknown.label("never matches, unless it is new in the version in use");
        }

        let is_removed =
            providers.known.iter().any(|provider| provider.removed(kind, &[name]).is_some());
        let is_certain = !is_outdated && (is_removed || !providers.is_uncertain(name));
        let other = if kind == Kind::Data { Kind::Resource } else { Kind::Data };
        if !providers.definitions(other, name).is_empty() {
            // New versions often add a data source for a resource type, but rarely the reverse.
            let is_data = other == Kind::Data;
            return (is_certain || (is_data && !is_outdated)).then(|| {
                let edit =
                    self.document().and_then(|document| with_kind(document, written.span, other));
                unknown_match_type::other_kind(unknown, is_data)
                    .fix_from_help(edit.map(|edit| [edit]))
            });
        }

        let searched = if budget.spend() { &providers.known[..] } else { &[] };
        let similar: Vec<_> =
            searched.iter().flat_map(|provider| provider.similar(kind, name)).collect();
        let suggestion = similar_name(name, &similar);
        let span = self.locate(written, 0..name.len());
        (is_certain || !similar.is_empty())
            .then(|| unknown_path::suggest(unknown, suggestion, span))
    }

    /// Checks a path against `start`, the definition of its type in one provider.
    fn read(&self, read: &Read, provider: &Provider, start: &Member) -> Option<Diagnostic> {
        let is_provider = matches!(read.usage, Usage::Provider);
        let configuration =
            if is_provider { Some(provider.get(Kind::Configuration, "")?) } else { None };
        let start = configuration.as_deref().unwrap_or(start);

        let path = self.evidence.get(read.path.text);
        let is_outdated = self.providers.is_outdated(self.type_of(read));
        let (mut diagnostic, code) = match follow(start, path) {
            Ok(place) => {
                let wrong = self
                    .value(read, start, place)
                    .or_else(|| self.literal(read, provider, place))?;
                (if is_outdated { self.doubt()? } else { wrong }, wrong_path_type::CODE)
            }
            Err(fault) if is_outdated && !fault.is_misspelling(path) => return self.doubt(),
            Err(fault) => (self.step(read, provider, fault)?, unknown_path::CODE),
        };
        diagnostic.code = matches!(read.usage, Usage::Via | Usage::Provider).then_some(code);

        // The syntax of a path in a string is reported by another lint.
        if attribute_path_fault(path).is_some() {
            return None;
        }
        if diagnostic.fix.iter().flat_map(|fix| &fix.edits).any(|edit| self.repeats(read, edit)) {
            diagnostic.fix_in_words();
        }
        Some(unknown_path::with_schema(diagnostic, &provider.label.to_string()))
    }

    /// Returns the type of the resources in which a path is read.
    fn type_of(&self, read: &Read) -> &str {
        self.evidence.get(self.evidence.subjects[read.subject].name.text)
    }

    /// Reports an item of `attributes` that starts like a path in an expression, unless one of the
    /// `definitions` of its type has an attribute with that name.
    fn needless_root(
        &self,
        read: &Read,
        definitions: &[(&Provider, Arc<Member>)],
    ) -> Option<Diagnostic> {
        let path = Some(self.evidence.get(read.path.text)).filter(|_| read.is_item())?;
        let root = ["source", "target"]
            .into_iter()
            .find(|root| path.strip_prefix(root).is_some_and(|rest| rest.starts_with('.')))?;
        if definitions.iter().any(|(_, start)| start.get(root).is_some())
            || attribute_path_fault(path).is_some()
        {
            return None;
        }

        let removal = self.locate(read.path, 0..root.len() + 1).map(Edit::delete);
        let edits = removal.filter(|edit| !self.repeats(read, edit)).map(|edit| [edit]);
        Some(unknown_path::needless_root(read.path.span, root).fix_from_help(edits))
    }

    /// Checks whether `edit` makes an item of `attributes` equal to another one, which is an error.
    fn repeats(&self, read: &Read, edit: &Edit) -> bool {
        if !read.is_item() {
            return false;
        }

        let mut fixed = self.evidence.get(read.path.text).to_owned();
        let start = (edit.span.start - read.path.span.start) as usize;
        fixed.replace_range(start..start + edit.span.len(), &edit.text);

        self.evidence.reads.iter().any(|other| {
            other.subject == read.subject
                && other.is_item()
                && discriminant(&other.usage) == discriminant(&read.usage)
                && self.evidence.get(other.path.text) == fixed
        })
    }

    /// Returns the diagnostic for a step that the value before it does not have.
    fn step(
        &self,
        read: &Read,
        provider: &Provider,
        Fault { before, step, is_index }: Fault<'_>,
    ) -> Option<Diagnostic> {
        let path = self.evidence.get(read.path.text);
        let name = path.get(step.clone())?;
        let exact = self.locate(read.path, step.clone());
        let span = exact.unwrap_or(read.path.span);

        let member = before.member;
        let parent = match path[..step.start].trim_end_matches('.') {
            "" if member.name.is_empty() => "provider",
            "" => &member.name,
            parent => parent,
        };

        let is_collection = before.element().is_some();
        if is_index && is_collection {
            return Some(unknown_path::beyond(span, parent, member.max?, name));
        }
        if is_index {
            // After a map or an object, a name may be missing instead.
            let index = exact.filter(|_| step.end < path.len() || before.scalar().is_some());
            return Some(unknown_path::needless_index(span, parent, &before.noun(), index));
        }
        if is_collection {
            let in_element = exact.filter(|_| member.get(name).is_some());
            let dot = in_element.map(|span| span.start as usize - 1);
            return Some(unknown_path::missing_index(span, parent, &before.noun(), dot));
        }
        if !before.layers.is_empty() || member.body().is_none() {
            return Some(unknown_path::no_attributes(span, parent, &before.noun()));
        }

        let known = member.members().iter().map(|member| &*member.name);
        let similar: Vec<_> = known.filter(|known| is_misspelled(name, known)).collect();
        if similar.is_empty() && self.may_be_newer(read, provider, &path[..step.end]) {
            return self.doubt();
        }
        let unknown = unknown_path::unknown(span, parent, name);
        Some(unknown_path::suggest(unknown, similar_name(name, &similar), exact))
    }

    /// Checks whether a `path` that the schema lacks may be newer than the schema. It is not if the
    /// provider is known to have removed it.
    fn may_be_newer(&self, read: &Read, provider: &Provider, path: &str) -> bool {
        let kind = self.evidence.subjects[read.subject].kind;
        self.providers.is_uncertain(self.type_of(read))
            && provider.removed(kind, &self.names(read, path)).is_none()
    }

    /// Returns the type of a read, followed by the attributes in a path.
    fn names<'p>(&'p self, read: &Read, path: &'p str) -> Vec<&'p str> {
        let attributes = path.split(['.', '[']).filter(|part| !part.ends_with(']'));
        [self.type_of(read)].into_iter().chain(attributes).collect()
    }

    /// Checks that the provider allows a value which satisfies a comparison with a literal.
    fn literal(&self, read: &Read, provider: &Provider, place: Place<'_>) -> Option<Diagnostic> {
        let comparison = read.comparison.as_ref()?;
        let path = self.evidence.get(read.path.text);
        let conflict = comparison.conflict_with(place.member)?;

        let kind = self.evidence.subjects[read.subject].kind;
        let may_grow = conflict.may_be_new_value && provider.fit_of_rules() == Fit::Uncertain;
        if may_grow && !provider.is_stable(Changeable::Values, kind, &self.names(read, path)) {
            return self.doubt();
        }
        Some(wrong_path_type::never_true(comparison.span, path, &conflict.allowed))
    }

    /// Checks that the value at the end of a path fits its use.
    fn value(&self, read: &Read, start: &Member, place: Place<'_>) -> Option<Diagnostic> {
        let span = read.path.span;
        let path = self.evidence.get(read.path.text);
        let is_key = |place: Place<'_>| {
            place.is_dynamic() || place.scalar().is_some_and(|of| of != Scalar::Bool)
        };
        let mismatch = |expected| wrong_path_type::mismatch(span, path, expected, &place.noun());

        let wanted = match read.usage {
            Usage::Reference => return None,
            Usage::Via | Usage::Provider => {
                return (!is_key(place.element().unwrap_or(place)))
                    .then(|| mismatch(wrong_path_type::VIA));
            }
            Usage::Identity if place.is_sensitive => {
                return Some(sensitive_path::sensitive(span, path, "identity"));
            }
            Usage::Identity => {
                return (!is_key(place)).then(|| mismatch(wrong_path_type::IDENTITY));
            }
            _ if place.is_sensitive => return Some(sensitive_path::sensitive(span, path, "where")),
            Usage::Operand(wanted) => wanted,
            Usage::Literal(wanted, _) => Some(wanted),
            Usage::Pair(other) => {
                follow(start, self.evidence.get(other)).ok().and_then(Place::scalar)
            }
        };

        if place.is_dynamic()
            || place.scalar().is_some_and(|of| wanted.is_none_or(|wanted| wanted == of))
        {
            return None;
        }

        let diagnostic = mismatch(wanted.map_or(wrong_path_type::OPERAND, Scalar::noun));
        Some(wrong_path_type::comparison(diagnostic, self.converted(read.usage, place)))
    }

    /// Returns the edit that gives a literal the type of the value that it is compared with.
    fn converted(&self, usage: Usage, place: Place<'_>) -> Option<Edit> {
        let Usage::Literal(_, span) = usage else { return None };
        let file = (self.texts)(self.file);
        let text = file.text.get(span.range())?.trim_matches(['"', '\\']);
        let is_json = file.path.extension().is_some_and(|end| end == "json");
        let quote = if is_json { "\\\"" } else { "\"" };

        let literal = match place.scalar()? {
            Scalar::String => {
                [quote, number_as_text(text).as_deref().unwrap_or(text), quote].concat()
            }
            Scalar::Number => text.parse::<u32>().ok()?.to_string(),
            Scalar::Bool => text.parse::<bool>().ok()?.to_string(),
        };
        Some(Edit::replace(span, literal))
    }
}
