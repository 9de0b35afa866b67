//! The code that reads a `template_file`.
//!
//! ```hcl
//! a = data.template_file.boot.rendered      # local.boot
//! b = data.template_file.node[0].rendered   # local.node[0]
//! c = data.template_file.node[*].rendered   # local.node
//! ```

use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{MigrationRefusal, TemplateProblem};
use crate::id::FileId;
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::model::{Declaration, Repetition, SymbolKind};
use crate::migration::error::{MigrationError, MigrationResult};
use crate::migration::terraform::MigrationFixer;
use crate::migration::terraform::patch::EditsByFile;
use crate::semantic::types::{Marks, Type};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::selections::SelectionChain;
use foldhash::HashSet;

impl MigrationFixer<'_> {
    /// Adds the edits that make all references to a data source read the `local` value, such as `local.boot`.
    pub(super) fn redirect_readers(
        &self,
        data_source: &Declaration,
        local: &str,
        edits: &mut EditsByFile,
    ) -> MigrationResult<()> {
        for (file, chain) in self.uses_of_type(data_source)?.starting_with(data_source) {
            let span = chain.root.as_ref().map_or_default(|root| root.span);
            self.check_not_in_tests_of_other_modules(&[(*file, span)])?;

            let other_use =
                MigrationError::at(*file, span, MigrationRefusal::from(TemplateProblem::OtherUse));
            let text = self.context.sources().text(*file);
            self.add_edits(
                edits,
                *file,
                redirect(chain, text, data_source, local).ok_or(other_use)?,
            )?;
        }
        Ok(())
    }

    /// Refuses if the `variables` of a data source may be sensitive, and a reader may fail for that. The provider's
    /// result is never sensitive, but that of `templatefile` is.
    pub(super) fn check_sensitivity(
        &self,
        data_source: &Declaration,
        variables: Node<'_>,
    ) -> MigrationResult<()> {
        if !self.may_be_sensitive(data_source, variables) {
            return Ok(());
        }

        let mut visited = HashSet::default();
        let mut pending = vec![data_source];
        while let Some(source) = pending.pop() {
            for &reader in self.dependents().direct_dependents(source) {
                if reader.symbol.kind == SymbolKind::Local {
                    pending.extend(visited.insert(reader.id).then_some(reader));
                } else if self.may_reject_sensitive(reader, source) {
                    let problem = TemplateProblem::WouldBeSensitive {
                        address: reader.symbol.address.to_string(),
                    };
                    return Err(MigrationError::at(
                        reader.file,
                        reader.header,
                        MigrationRefusal::from(problem),
                    ));
                }
            }
        }
        Ok(())
    }

    fn may_be_sensitive(&self, data_source: &Declaration, variables: Node<'_>) -> bool {
        let context = self.context;
        let is_marked = |value: &Type| value.all_marks().intersects(Marks::SENSITIVE);

        // Without its schema or its code, any result of a source could be sensitive. And a caller can pass anything.
        let is_opaque = |source: &Declaration| match source.symbol.kind {
            SymbolKind::Resource | SymbolKind::Data => context.schema(source).is_none(),
            SymbolKind::Module => context.interface().called_interface(source).is_none(),
            _ => false,
        };

        let mut visited = HashSet::default();
        let mut pending = vec![(data_source, variables)];
        while let Some((owner, attribute)) = pending.pop() {
            if context.values_in_all_instances(attribute).iter().any(|value| is_marked(value)) {
                return true;
            }

            for source in
                context.interface().declarations_at(owner, attribute.file, attribute.value_span())
            {
                if is_opaque(source) {
                    return true;
                }
                if source.resource().is_some() && visited.insert(source.id) {
                    pending
                        .extend(self.exposed_arguments(source).map(|argument| (source, argument)));
                }
            }
        }
        false
    }

    /// Returns the arguments of a `resource` that other code may read as its attributes, which keeps them sensitive.
    fn exposed_arguments<'s>(
        &'s self,
        resource: &'s Declaration,
    ) -> impl Iterator<Item = Node<'s>> {
        // `terraform_data` copies its `input` to its `output`.
        let copies_input = resource.symbol.type_name() == Some("terraform_data");
        let items = self.context.sources().items(resource).into_iter();
        attributes_in(
            items.filter(move |item| {
                copies_input || self.may_expose_argument(resource, &item.name())
            }),
        )
    }

    /// Checks whether a `reader` may fail if the value of a `source` is sensitive. Other modules aren't followed.
    fn may_reject_sensitive(&self, reader: &Declaration, source: &Declaration) -> bool {
        let context = self.context;
        match reader.symbol.kind {
            SymbolKind::Module => true,
            SymbolKind::Output => {
                context.argument(reader, "sensitive").is_none_or(|flag| flag.word() != "true")
            }
            _ => context.interface().references_in(reader).any(|(target, file, span)| {
                target.id == source.id && !self.is_harmless_if_sensitive(reader, file, span)
            }),
        }
    }

    /// Checks whether a value at `span` in the block of a `reader` goes into an argument that no other code sees.
    fn is_harmless_if_sensitive(&self, reader: &Declaration, file: FileId, span: Span) -> bool {
        let mut blocks = self.context.sources().nodes(reader);
        let block = blocks.find(|block| block.file == file && block.extent().covers(span));
        let path = block.and_then(|block| block.path_to(block.items().attribute_around(span)?.0));
        let Some(path) = path else { return false };

        // `terraform_data` copies its `input` to its `output`.
        !path.last().is_some_and(|name| name == "count" || name == "for_each")
            && reader.symbol.type_name() != Some("terraform_data")
            && (reader.resource().is_none() || !self.may_expose_argument(reader, &path[0]))
    }
}

/// Returns the edits for a reference in `text`, if it selects `rendered` in one of the usual ways.
fn redirect(
    chain: &SelectionChain,
    text: &str,
    data_source: &Declaration,
    local: &str,
) -> Option<[Edit; 2]> {
    let address = chain.root.as_ref()?.span.to(chain.step(1)?.span);
    let is_plain = chain.has_step(2, "rendered") && data_source.repetition.is_none();
    let rendered =
        chain.step(if is_plain { 2 } else { 3 }).filter(|step| step.text == "rendered")?;
    if text[address.range()] != *data_source.symbol.address {
        return None;
    }

    let key = text[address.end as usize..rendered.span.start as usize].strip_suffix('.')?;
    let is_splat = matches!(key, ".*" | "[*]");
    let is_index = (key.starts_with('[') && key.ends_with(']')) || key.starts_with('.');

    // After `[*]`, a further index would select from each string.
    if key == "[*]" && text[rendered.span.end as usize..].starts_with(['[', '.']) {
        return None;
    }

    let (new_address, kept_key) = match data_source.repetition {
        None if key.is_empty() => (local.to_owned(), ""),
        None if is_splat => (format!("[{local}]"), ""),
        Some(Repetition::Count) if is_splat => (local.to_owned(), ""),
        Some(_) if is_index && !is_splat => (local.to_owned(), key),
        _ => return None,
    };
    let removed = Span { start: address.end + kept_key.len() as u32, end: rendered.span.end };
    Some([Edit::replace(address, new_address), Edit::delete(removed)])
}
