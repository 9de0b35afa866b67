//! Diagnostics for unknown, missing and repeated items, with references to the rules of the schema.

use super::successors::{mentioned_attribute, mentioned_block};
use super::{BodyPosition, OWN_ATTRIBUTES, SchemaRole, SchemaValidator};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::name_remedies::{item_remedy, item_rename, name_remedy};
use crate::messages::unknown_attribute;
use crate::schema::built_in::may_be_new;
use crate::schema::evaluate::type_of;
use crate::schema::match_body::{BodyContents, Fault, FaultContext};
use crate::schema::rules::Origin;
use crate::schema::tolerance::Tolerances;
use crate::schema::{Body, SchemaItemKind};
use crate::semantic::types::convert;
use crate::suggest::{related_names, similar_name};
use crate::syntax::document::{Block, BodyRef};

impl<'t, 's> SchemaValidator<'t, 's> {
    /// Returns the diagnostics for the faults in the `contents` of a body.
    pub(super) fn report_faults(
        &self,
        body: BodyRef<'t>,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> Vec<Diagnostic> {
        if contents.faults.is_empty() {
            return Vec::new();
        }

        // Only the suggestions for unknown items need these names.
        let has_unknown_item = contents.faults.iter().any(|fault| fault.unknown_item().is_some());
        let taken_names = if has_unknown_item { contents.taken_names() } else { Vec::new() };

        let context = FaultContext {
            block_type: position.block_type,
            header: position.header,
            body: contents.declared,
            schema: self.schema,
            full: &taken_names,
            document: self.document,
        };

        contents
            .faults
            .iter()
            .filter(|fault| !self.is_skipped(fault, position))
            .filter_map(|fault| self.report_fault(fault, body, contents, context, position))
            .collect()
    }

    /// Checks whether a fault is allowed, or is reported in another way.
    fn is_skipped(&self, fault: &Fault<'_, '_>, position: BodyPosition<'_>) -> bool {
        match fault {
            Fault::UnknownAttribute(attribute) => {
                position.depth == 0 && OWN_ATTRIBUTES.contains(&&*attribute.name.text)
            }
            // Duplicate attributes in native syntax are reported by the syntax check. In JSON, the
            // schema is needed to distinguish them from blocks.
            Fault::DuplicateAttribute { .. } => !self.document.is_json(),
            // Values that are not objects are reported as such, not as missing labels.
            Fault::WrongLabels(Block { body: BodyRef::Json(value), .. }, _) => value.is_scalar(),
            _ => false,
        }
    }

    fn report_fault(
        &self,
        fault: &Fault<'t, 's>,
        body: BodyRef<'t>,
        contents: &BodyContents<'t, 's>,
        context: FaultContext<'_>,
        position: BodyPosition<'_>,
    ) -> Option<Diagnostic> {
        let diagnostic = match fault {
            // No schema allows a duplicate attribute, so there is no rule to refer to.
            Fault::DuplicateAttribute { .. } => return Some(fault.diagnostic(context)),
            Fault::TooManyBlocks { declared, again, .. } => {
                return self.report_too_many_blocks(declared, again, contents, position);
            }
            Fault::TooFewBlocks(declared) => self
                .report_too_few_blocks(declared, contents, position)
                .help_if_any(help_for_old_name(fault, contents)),
            Fault::MissingAttribute(_) if let Some(help) = help_for_old_name(fault, contents) => {
                fault.diagnostic(context).help(help)
            }
            Fault::MissingAttribute(declared) => match self.fix_missing_attribute(declared, body) {
                Some(fix) => fault.diagnostic(context).fix(fix),
                None => fault.diagnostic(context),
            },
            Fault::UnknownAttribute(_) | Fault::UnknownBlock(_) => {
                self.report_unknown_item(fault, contents, context)
            }
            Fault::NotAnAttribute(attribute, _) if !matches!(self.role, SchemaRole::User(_)) => {
                let place = format!("attribute-in-{}", context.block_type.unwrap_or_default());
                fault.diagnostic(context).help_if_any(name_remedy(&place, &attribute.name.text))
            }
            _ => fault.diagnostic(context),
        };
        let diagnostic =
            diagnostic.fix_from_help(contents.form_fix(fault, self.schema, self.document));

        let (origin, label) = declaration_for(fault, context);
        let diagnostic = self.schema.pointed(diagnostic, origin, label);

        let mistake = match fault {
            Fault::MissingAttribute(_) => Tolerances::MISSING_ATTRIBUTES,
            _ if fault.misplaced_name().is_some() => Tolerances::UNKNOWN_ITEMS,
            _ => Tolerances::empty(),
        };
        let may_be_valid = contents.declared.tolerances.intersects(mistake)
            || self.may_be_in_newer_release(fault, contents.declared);
        Some(diagnostic.likely_mistake_if(may_be_valid))
    }

    /// Reports an unknown attribute or block. A similar name is only a fix if the item fits it.
    fn report_unknown_item(
        &self,
        fault: &Fault<'t, 's>,
        contents: &BodyContents<'t, 's>,
        context: FaultContext<'_>,
    ) -> Diagnostic {
        let mut diagnostic = fault.diagnostic(context);
        if diagnostic.suggestion().is_some_and(|name| !self.fits_name(fault, name, context.body)) {
            diagnostic.replace_fix_with_help();
        }

        // The blocks of a user's schema can mean anything.
        if matches!(self.role, SchemaRole::User(_)) {
            return diagnostic;
        }
        if matches!(self.role, SchemaRole::SchemaLanguage) {
            return diagnostic.help_if_any(help_for_synonym(fault, context));
        }
        let diagnostic =
            diagnostic.help_if_any(help_in_built_in_language(fault, contents, context));
        let fix = diagnostic
            .help
            .as_ref()
            .and_then(|help| self.rename_borrowed_item(help, fault, context));
        diagnostic.fix_if_any(fix)
    }

    /// Returns the fix for an item that has the name it would have in another tool, like `replicas` for `count`.
    fn rename_borrowed_item(
        &self,
        title: &str,
        fault: &Fault<'t, 's>,
        context: FaultContext<'_>,
    ) -> Option<Fix> {
        let FaultContext { block_type, body, full: taken_names, .. } = context;
        let (kind, name) = fault.unknown_item()?;
        let new_name = item_rename(block_type, &|name| body.declares(name), &name.text)?;

        let fits = body.names(kind).contains(&new_name)
            && !taken_names.contains(&new_name)
            && self.fits_name(fault, new_name, body);
        let edit = Edit::replace(self.document.without_quotes(name.span), new_name);
        fits.then(|| Fix::unsafe_edits(title, [edit]).suggesting(new_name))
    }

    /// Checks whether the value or the labels of an unknown item may fit the item `name` of a body.
    fn fits_name(&self, fault: &Fault<'t, 's>, name: &str, body: &Body) -> bool {
        match fault {
            Fault::UnknownAttribute(attribute) => {
                let rules = body.attribute(name).and_then(|declared| declared.rules.as_ref());
                let value = type_of(self.document.text(), attribute.value);
                rules.is_none_or(|rules| convert(&value, &rules.of.constraint()).is_ok())
            }
            // In JSON, the labels of an unknown block look like its body.
            Fault::UnknownBlock(block) if !self.document.is_json() => {
                body.block(name).is_none_or(|declared| declared.labels.accepts(block.labels.len()))
            }
            _ => true,
        }
    }

    /// Checks whether a fault is a name that a newer release of a built-in language may define.
    fn may_be_in_newer_release(&self, fault: &Fault<'_, '_>, body: &Body) -> bool {
        match self.role {
            SchemaRole::User(_) | SchemaRole::SchemaLanguage => false,
            SchemaRole::BuiltInFile(_) => may_be_new(fault, body, Some(self.schema)),
            SchemaRole::BuiltInBlock => may_be_new(fault, body, None),
        }
    }
}

/// Returns the help for a missing item that is there under its deprecated name.
fn help_for_old_name(fault: &Fault<'_, '_>, contents: &BodyContents<'_, '_>) -> Option<String> {
    let (old, new) = match fault {
        Fault::MissingAttribute(new) => contents.attributes.iter().find_map(|(old, _)| {
            (mentioned_attribute(old, contents.declared)?.name == new.name)
                .then_some((&old.name, &new.name))
        }),
        // An alias is already counted, so renaming it wouldn't help.
        Fault::TooFewBlocks(new) => contents.blocks.iter().find_map(|(old, _)| {
            (old.alias_of().is_none()
                && mentioned_block(old, contents.declared)?.block_type == new.block_type)
                .then_some((&old.block_type, &new.block_type))
        }),
        _ => None,
    }?;
    Some(format!("rename the deprecated `{old}` to `{new}`"))
}

/// Returns the help for an unknown item whose name is in the table of remedies.
fn help_for_synonym(
    fault: &Fault<'_, '_>,
    FaultContext { block_type, body, .. }: FaultContext<'_>,
) -> Option<String> {
    let (_, name) = fault.unknown_item()?;
    item_remedy(block_type, &|name| body.declares(name), &name.text)
}

/// Returns the help for an unknown item that comes from another language, or that stands for a missing attribute.
fn help_in_built_in_language(
    fault: &Fault<'_, '_>,
    contents: &BodyContents<'_, '_>,
    FaultContext { block_type, body, schema, .. }: FaultContext<'_>,
) -> Option<String> {
    let (kind, name) = fault.unknown_item()?;
    let declares = |name: &str| body.declares(name);
    if let Some(help) = item_remedy(block_type, &declares, &name.text) {
        return Some(help);
    }

    // The general help names a similar item, or the block that the item belongs in.
    let names = body.names(kind);
    if similar_name(&name.text, &names).is_some()
        || !schema.destinations(kind, &name.text, body).is_empty()
    {
        return None;
    }

    match (&contents.faults[..], kind) {
        // output "id" { id = … }
        ([Fault::UnknownAttribute(_), Fault::MissingAttribute(missing)], _) => {
            Some(unknown_attribute::help_for_missing(&missing.name))
        }
        _ if !related_names(&name.text, &names).is_empty() => None,
        // aws_vpc "main" { … }
        (_, SchemaItemKind::Block) if declares("resource") && name.text.contains('_') => {
            Some(format!("write `resource \"{}\" \"NAME\" {{ … }}`", name.text))
        }
        (_, SchemaItemKind::Block) => item_remedy(block_type, &declares, "any-block"),
        (_, SchemaItemKind::Attribute) => item_remedy(block_type, &declares, "any-attribute"),
    }
}

/// Returns the location in the schema that explains a fault, and the label for that location.
fn declaration_for(
    fault: &Fault<'_, '_>,
    context: FaultContext<'_>,
) -> (Option<Origin>, &'static str) {
    match fault {
        Fault::TooFewBlocks(declared) => {
            (declared.rules.as_ref().and_then(|rules| rules.min_origin), "required here")
        }
        Fault::MissingAttribute(declared) | Fault::NotABlock(_, declared) => {
            (declared.origin(), "attribute defined here")
        }
        Fault::WrongLabels(_, declared) | Fault::NotAnAttribute(_, declared) => {
            (declared.origin(), "block defined here")
        }
        _ if context.block_type.is_some() => (context.body.origin, "block defined here"),
        _ => (context.body.origin, "body defined here"),
    }
}
