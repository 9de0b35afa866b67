//! Default diagnostics for faults in bodies, as reported for Rootform sources.

use super::Fault;
use super::form_fixes::label_attribute;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::invalid_label::{self, ExpectedLabels, LabelCorrection};
use crate::messages::unknown_attribute::{self, NameAlternatives, UnknownNameHint};
use crate::messages::{
    duplicate_attribute, duplicate_block, missing_attribute, too_few_blocks, unknown_block,
};
use crate::schema::{Block as BlockSchema, Body, ExampleSyntax, Labels, Schema, SchemaItemKind};
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block, BodyRef, Document, ValueRef};
use crate::syntax::token::TokenKind;

/// Context of a fault in a body, from which its diagnostic is created.
#[derive(Clone, Copy)]
pub(crate) struct FaultContext<'s> {
    /// Type of the enclosing block, or `None` for the top level of a file.
    pub(crate) block_type: Option<&'s str>,
    /// Span for diagnostics about the whole body.
    pub(crate) header: Span,
    /// Schema of the body.
    pub(crate) body: &'s Body,
    /// Schema that contains the schema of the body.
    pub(crate) schema: &'s Schema,
    /// Names that must not be suggested, because no more items with these names are allowed. See
    /// [`BodyContents::taken_names`](super::BodyContents::taken_names).
    pub(crate) full: &'s [&'s str],
    pub(crate) document: Document<'s>,
}

impl FaultContext<'_> {
    fn syntax(self) -> ExampleSyntax {
        ExampleSyntax::json_if(self.document.is_json())
    }
}

impl Fault<'_, '_> {
    /// Returns the diagnostic for the fault.
    pub(crate) fn diagnostic(&self, context: FaultContext) -> Diagnostic {
        let FaultContext { block_type: parent, header, .. } = context;

        match self {
            Self::UnknownAttribute(attribute) => report_unknown_attribute(attribute, context),
            Self::UnknownBlock(block) => {
                let hint = hint_for_unknown(SchemaItemKind::Block, &block.block_type, context);
                unknown_block::unknown(&block.block_type, parent, hint)
            }
            Self::NotAnAttribute(attribute, declared) => {
                report_block_as_attribute(attribute, declared, context)
            }
            Self::NotABlock(block, _) => {
                unknown_block::block_as_attribute(&block.block_type, &block.labels)
            }
            Self::DuplicateAttribute { first, again } => {
                duplicate_attribute::duplicate(&again.name.text, *first, again.name.span)
            }
            Self::MissingAttribute(declared) => {
                let example = declared.example(context.syntax());
                missing_attribute::missing(header, &declared.name, parent, &example)
            }
            Self::TooFewBlocks(declared) => {
                let example = declared.example(context.syntax());
                let counts = (0, declared.min);
                too_few_blocks::too_few(header, &declared.block_type, parent, counts, &example)
            }
            Self::TooManyBlocks { declared, first, again } => {
                duplicate_block::duplicate(&declared.block_type, parent, *first, again.header)
            }
            Self::WrongLabels(block, declared) => report_wrong_labels(block, declared, context),
            Self::NotABody(block) => report_invalid_body(block, context),
        }
    }
}

fn report_unknown_attribute(attribute: &Attribute, context: FaultContext) -> Diagnostic {
    let name = &attribute.name;
    let hint = hint_for_unknown(SchemaItemKind::Attribute, name, context);

    // A collection as the value, as in `tag = { … }`, confirms that the plural `tags` is meant.
    if let UnknownNameHint::Rename(suggestion, _) = hint
        && is_written_as_collection(attribute.value)
    {
        let mut diagnostic = unknown_attribute::unknown(name, context.block_type, hint);
        diagnostic.confirm_suggestion(&name.text, suggestion);
        return diagnostic;
    }

    unknown_attribute::unknown(name, context.block_type, hint)
}

/// Returns a suggestion for `name`, which the body does not declare.
fn hint_for_unknown<'s>(
    kind: SchemaItemKind,
    name: &Name,
    context: FaultContext<'s>,
) -> UnknownNameHint<'s> {
    let declared_names = context.body.documented_names(kind);
    let parents = || context.schema.destinations(kind, &name.text, context.body);

    // The type of a block rarely has several meanings, so `device` is misplaced and not a typo of `service`.
    let suggestion = similar_name(&name.text, &declared_names)
        .filter(|_| kind == SchemaItemKind::Attribute || parents().is_empty());
    let Some(suggestion) = suggestion else {
        return UnknownNameHint::Other(NameAlternatives {
            parents: parents(),
            at_top: kind == SchemaItemKind::Block && context.schema.top_declares(&name.text),
            names: declared_names,
        });
    };

    if context.full.contains(&suggestion) {
        return UnknownNameHint::AlreadyUsed(suggestion);
    }

    let replacement = if context.document.is_json() {
        format!("\"{suggestion}\"")
    } else {
        suggestion.to_owned()
    };
    UnknownNameHint::Rename(suggestion, Edit::replace(name.span, replacement))
}

fn is_written_as_collection(value: ValueRef<'_>) -> bool {
    match value {
        ValueRef::Json(value) => !value.is_scalar(),
        ValueRef::Native(tokens) => tokens.first().is_some_and(|first| {
            matches!(first.kind, TokenKind::OpenBracket | TokenKind::OpenBrace)
        }),
    }
}

/// Reports `listener = { … }` or `"listener": 1`, where `listener` is a block type.
fn report_block_as_attribute(
    attribute: &Attribute,
    declared: &BlockSchema,
    context: FaultContext,
) -> Diagnostic {
    let name = &attribute.name;
    let example = declared.example(context.syntax());

    match attribute.value {
        ValueRef::Native(_) => unknown_attribute::not_a_block(name, &example),
        ValueRef::Json(value) => {
            unknown_attribute::not_an_object(&name.text, name.span, value.noun(), &example)
        }
    }
}

/// Reports `"listener": { "http": 1 }`, which has no object after its label.
fn report_invalid_body(block: &Block, context: FaultContext) -> Diagnostic {
    let block_type = &block.block_type.text;
    let noun = match block.body {
        BodyRef::Json(value) => value.noun(),
        BodyRef::Native(_) => "a block",
    };
    let example = context.body.block(block_type).map_or_default(BlockSchema::json_example);

    unknown_attribute::not_an_object(block_type, block.header, noun, &example)
}

fn report_wrong_labels(block: &Block, declared: &BlockSchema, context: FaultContext) -> Diagnostic {
    let (expected, max_count) = match declared.labels {
        Labels::Exactly(count) => (ExpectedLabels::Exactly(count), count),
        Labels::Optional => (ExpectedLabels::AtMostOne, 1),
    };
    let count = block.labels.len();

    let first_extra_label = block.labels.get(max_count);
    let (span, correction) = match first_extra_label {
        None => return report_missing_labels(block, declared, expected, context),
        Some(label) if context.document.is_json() => {
            (label.span, LabelCorrection::Flatten(&label.text))
        }
        Some(label) => (label.span, LabelCorrection::RemoveLast(count - max_count)),
    };
    invalid_label::wrong_count(span, &block.block_type.text, expected, count, &correction)
}

/// Reports a block with too few labels. The help keeps the written ones, and names each of the others in capitals unless
/// an attribute has its value.
fn report_missing_labels(
    block: &Block,
    declared: &BlockSchema,
    expected: ExpectedLabels,
    context: FaultContext,
) -> Diagnostic {
    let mut labels: Vec<String> = block.labels.iter().map(|label| label.text.to_string()).collect();
    let mut quoted_code = block.header;
    for name in declared.label_names().into_iter().skip(block.labels.len()) {
        if let Some((attribute, value)) = label_attribute(block, name, context.document) {
            labels.push(value);
            quoted_code = quoted_code.to(attribute);
        } else {
            labels.push(name.to_uppercase());
        }
    }

    let correction = LabelCorrection::Write(declared.example_with(&labels, context.syntax()));
    let count = block.labels.len();
    invalid_label::wrong_count(block.header, &block.block_type.text, expected, count, &correction)
        .about(quoted_code)
}
