//! Decoding of policies and their targets.

use super::bodies::{is_wrong_count_of, unchanged};
use super::decoder::Decoder;
use super::fields::attribute_field;
use super::{Field, Policy, Reference, Target};
use crate::diagnostic::edit::Edit;
use crate::messages::limit_exceeded::{self, Limit};
use crate::messages::{invalid_policy, invalid_value};
use crate::rootform::builtins;
use crate::rootform::typing::{Position, Static, Written, assertion};
use crate::rootform::value::{MAX_ITEMS, MAX_NAME, MAX_TEXT, identifier_fault, is_plain_reference};
use crate::schema;
use crate::schema::match_body::{BodyContents, Fault};
use crate::schema::removal::element_removal;
use crate::span::Span;
use crate::syntax::document::Block;
use crate::text::to_identifier;

const LINT: (&str, &str) = (invalid_policy::NAME, invalid_policy::CODE);

impl<'t> Decoder<'_, 't> {
    pub(super) fn policy(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Policy<'t> {
        let name = self.label(block);
        let mut attributes = Vec::new();
        let found = self.check_block(declared, block, |fault, diagnostic| match fault {
            Fault::NotAnAttribute(attribute, _) => {
                attributes.push((attribute.clone(), diagnostic));
                None
            }
            Fault::TooFewBlocks(_) if is_wrong_count_of(fault, "target") => {
                Some(diagnostic.under(invalid_policy::NAME, invalid_policy::CODE))
            }
            _ => Some(diagnostic),
        });

        // Early versions of the language had `target = concept.…` in place of the block.
        let is_alone = attributes.len() == 1 && found.blocks.is_empty();
        for (attribute, diagnostic) in attributes {
            let source = &self.text()[attribute.value.span().range()];
            let is_reference = self.has_type(&schema::Value::Reference, attribute.value)
                || (self.document.is_json() && is_plain_reference(source));
            let is_concept = is_reference && source.contains("concept.");
            self.push(if is_concept {
                self.legacy_attribute(&attribute, "concept", is_alone)
            } else {
                diagnostic
            });
        }

        let mut target = None;
        for (declared, block) in &found.blocks {
            let decoded = self.target(declared, block);
            target.get_or_insert(decoded);
        }

        let assertion = found.attribute("assert").map(|attribute| {
            let parsed = self.parse(attribute.value);
            let typed = assertion(&parsed, &mut self.report());
            attribute_field(attribute, (parsed, typed))
        });
        let message = self.message(&found);
        Policy { header: block.header, span: block.span, name, target, assertion, message }
    }

    fn message(&mut self, found: &BodyContents<'t, 'static>) -> Option<Field<Static<'t>>> {
        let field = self.static_field(found, "message")?;
        let Static { span, value, .. } = &field.value;
        if value.is_empty() {
            self.push(invalid_policy::empty_message(*span));
        } else if value.len() > MAX_TEXT {
            self.push(invalid_policy::long_message(*span, value.len(), MAX_TEXT));
        }
        Some(field)
    }

    fn target(&mut self, declared: &'static schema::Block, block: &Block<'t>) -> Target<'t> {
        let found = self.check_block(declared, block, unchanged);
        let concept = self.reference_field(&found, "concept", Position::TargetConcept);
        let rules = self.rules(&found);

        let start = self.diagnostics.len();
        let dialects = self.dialects(&found);
        let unread = self.diagnostics.len() > start
            || !found.faults.is_empty()
            || (rules.is_none() && found.mentions("rules"));

        let may_have = |name: &str| self.may_have_attribute(&found, name);
        if !may_have("concept") && !may_have("rules") {
            self.push(invalid_policy::empty_target(block.header));
        }
        Target { concept, rules, dialects, unread }
    }

    fn rules(&mut self, found: &BodyContents<'t, 'static>) -> Option<Field<Vec<Reference<'t>>>> {
        let attribute = found.attribute("rules")?;
        let elements = self.list(attribute, LINT)?;
        self.check_item_count(elements.len(), "rules", attribute.value.span());

        let mut rules: Vec<Reference> = Vec::new();
        let mut seen = std::collections::HashMap::new();
        for element in &elements {
            let rule = self.reference(*element, Position::TargetRule);
            if let Some(symbol) = &rule.symbol {
                let owner = symbol.owner.as_ref().map(|owner| owner.text.clone());
                let key = (owner, symbol.name.text.clone());
                if let Some(&first) = seen.get(&key) {
                    let removal = element_removal(&elements, symbol.span);
                    let item = symbol.written();
                    let diagnostic =
                        invalid_value::duplicate_item(symbol.span, &item, first, removal);
                    self.report().push(diagnostic.under(LINT.0, LINT.1));
                } else {
                    seen.insert(key, symbol.span);
                }
            }
            rules.push(rule);
        }
        Some(attribute_field(attribute, rules))
    }

    fn dialects(&mut self, found: &BodyContents<'t, 'static>) -> Option<Field<Vec<Static<'t>>>> {
        let mut field = self.static_list(found, "dialects", LINT)?;
        // Invalid items count towards the limit too.
        if let Some(attribute) = found.attribute("dialects")
            && let Some(items) = attribute.value.elements(self.text())
        {
            self.check_item_count(items.len(), "dialects", attribute.value.span());
        }

        field.value.retain(|item| match dialect_fault(&item.value) {
            None => true,
            Some(reason) => {
                let example = to_identifier(&item.value).filter(|name| name != builtins::OWNER);
                let quoted = example.as_ref().filter(|_| item.written == Written::Quoted);
                let edits = quoted.map(|name| [Edit::replace(item.inner(), name)]);
                let example = example.as_deref().unwrap_or("aws");
                let diagnostic = invalid_policy::dialect(item.span, &item.value, &reason, example);
                self.diagnostics.push(diagnostic.fix_from_help(edits));
                false
            }
        });
        Some(field)
    }

    fn check_item_count(&mut self, count: usize, name: &str, span: Span) {
        if count > MAX_ITEMS {
            let limit = Limit { what: &format!("`{name}`"), unit: "items", max: MAX_ITEMS };
            self.push(limit_exceeded::exceeded(span, &limit, Some(count), LINT.1));
        }
    }
}

fn dialect_fault(name: &str) -> Option<String> {
    if name == builtins::OWNER {
        return Some("it is reserved for built-in definitions".to_owned());
    }
    if name.len() > MAX_NAME {
        return Some(format!("it must have at most {MAX_NAME} bytes"));
    }
    identifier_fault(name).map(str::to_owned)
}
