//! Collects the types and paths in the rules of a file.
//!
//! ```hcl
//! rule "bucket" {
//!   match { type = "aws_s3_bucket" }   # a matched type
//!   identity { attributes = ["arn"] }  # a read of the path `arn` in this type
//! }
//! ```
//!
//! A read refers to its type by an index into [`Evidence::matched_types`]. Paths in an unknown type are left out.

use super::comparison::LiteralComparison;
use super::{
    CompositionMember, Evidence, MatchedType, PathRead, PathUsage, ScalarType, StoredText,
    type_kind,
};
use crate::languages::rootform::model::{
    Composition, Field, File, Identity, Match, Rule, Traversal,
};
use crate::languages::rootform::typing::Path;
use crate::semantic::condition::expr::{Binary, Expr, Kind, Operator, Step};
use crate::semantic::condition::signs::{Parent, walk};
use crate::span::Span;
use foldhash::HashMap;

/// Estimates for one rule, with which the buffers are allocated.
const BYTES_PER_RULE: usize = 80;
const READS_PER_RULE: usize = 7;

impl Evidence {
    pub(in crate::languages::rootform) fn of(file: &File) -> Self {
        let rule_count = file.rules.len();
        let mut evidence = Self {
            buffer: String::with_capacity(rule_count * BYTES_PER_RULE),
            matched_types: Vec::with_capacity(rule_count),
            reads: Vec::with_capacity(rule_count * READS_PER_RULE),
            members: Vec::new(),
        };

        for rule in &file.rules {
            evidence.add_rule(rule);
        }
        evidence
    }

    fn add_rule(&mut self, rule: &Rule) {
        let source_type = match &rule.matching {
            Some(matching) if !rule.unread.matching => self.add_match(matching),
            _ => None,
        };

        if let Some(source_type) = source_type {
            self.add_attributes(source_type, rule.identity.as_ref(), PathUsage::Identity);
            self.add_attributes(source_type, rule.endpoint.as_ref(), PathUsage::Reference);
            self.add_emissions(source_type, rule);
        }

        if let Some(composition) = &rule.composition {
            self.add_members(rule, composition, source_type);
        }
    }

    /// Adds the path in the `via` of each emission of a rule.
    fn add_emissions(&mut self, source_type: usize, rule: &Rule) {
        for emission in &rule.emissions {
            let Some(via) = valid_path(emission.via.as_ref()) else { continue };
            let usage =
                if via.root.text == "provider" { PathUsage::ProviderVia } else { PathUsage::Via };
            self.add_read(source_type, &via.steps, via.span, usage);
        }
    }

    /// Adds the paths in the `attributes` of an `identity` or `endpoint` block.
    fn add_attributes(&mut self, matched_type: usize, block: Option<&Identity>, usage: PathUsage) {
        let Some(Identity { attributes: Some(attributes), .. }) = block else { return };
        for path in &attributes.value {
            self.add_read(matched_type, &path.value, path.inner(), usage);
        }
    }

    /// Adds the members of the composition of a rule. `source_type` is the type that the rule itself matches.
    fn add_members(&mut self, rule: &Rule, composition: &Composition, source_type: Option<usize>) {
        // The matched types of the previous members. A duplicate name has none.
        let mut member_types: HashMap<&str, Option<usize>> = HashMap::default();

        for member in &composition.members {
            if let Some(via) = valid_path(member.via.as_ref()) {
                let start_type = match &via.member {
                    // via = member.proxy.id
                    Some(name) => member_types.get(&*name.text).copied().flatten(),
                    // via = source.id
                    None => source_type,
                };
                if let Some(start_type) = start_type {
                    self.add_read(start_type, &via.steps, via.span, PathUsage::Reference);
                }
            }

            let member_type = match &member.matching {
                Some(matching) => self.add_match(matching),
                None => None,
            };

            let (Some(rule_name), Some(name)) = (&rule.name, &member.name) else { continue };
            member_types
                .entry(&name.text)
                .and_modify(|earlier| *earlier = None)
                .or_insert(member_type);

            if let Some(Match { of_type: Some(type_name), .. }) = &member.matching {
                self.members.push(CompositionMember {
                    rule_name: Box::from(&*rule_name.text),
                    name: Box::from(&*name.text),
                    type_name: Box::from(&*type_name.value.value),
                });
            }
        }
    }

    /// Adds a `match` block, and returns the index of its type.
    fn add_match(&mut self, matching: &Match) -> Option<usize> {
        let matched_type = self.matched_types.len();
        let written_type = self.read_type(matching)?;
        self.matched_types.push(written_type);

        if let Some(Field { value: predicate, .. }) = &matching.predicate
            && predicate.fits
        {
            walk(&predicate.parsed.expr, Parent::None, &mut |expr, _| {
                if let Kind::Binary(binary) = &expr.kind {
                    self.add_operands(matched_type, expr.span, binary);
                }
            });
        }
        Some(matched_type)
    }

    fn read_type(&mut self, matching: &Match) -> Option<MatchedType> {
        let kind = type_kind(matching.kind.as_ref().map(|kind| &*kind.value.value))?;
        let type_name = &matching.of_type.as_ref()?.value;
        Some(MatchedType { name: self.store(&type_name.value, type_name.inner()), kind })
    }

    /// Adds the operands that are paths, for the operation at `span`.
    fn add_operands(&mut self, matched_type: usize, span: Span, binary: &Binary) {
        let left = binary.left.bare();
        let right = binary.right.bare();
        let sides = [(left, binary.operator, right), (right, binary.operator.mirrored(), left)];

        // In `source.a == source.b`, only the second read records the comparison of the two paths.
        let mut previous_path = None;
        for (operand, operator, other) in sides {
            let Kind::Traversal(traversal) = &operand.kind else { continue };

            let start = self.buffer.len();
            Step::write_all(&traversal.steps, &mut self.buffer);
            let in_buffer = Span::new(start, self.buffer.len());

            self.reads.push(PathRead {
                matched_type,
                path: StoredText { in_buffer, span: operand.span },
                usage: operand_usage(operator, other, previous_path),
                comparison: LiteralComparison::new(span, operator, other).map(Box::new),
            });
            previous_path = Some(in_buffer);
        }
    }

    fn add_read(&mut self, matched_type: usize, steps: &str, span: Span, usage: PathUsage) {
        let path = self.store(steps, span);
        self.reads.push(PathRead { matched_type, path, usage, comparison: None });
    }

    fn store(&mut self, text: &str, span: Span) -> StoredText {
        let start = self.buffer.len();
        self.buffer.push_str(text);
        StoredText { in_buffer: Span::new(start, self.buffer.len()), span }
    }
}

/// Returns the usage of the path in `path operator other`. `other_path` is the place of `other` in the buffer,
/// if `other` is a path that has been stored.
fn operand_usage(operator: Operator, other: &Expr, other_path: Option<Span>) -> PathUsage {
    if operator.is_ordering() {
        return match other.kind {
            // In `source.a < "x"`, another lint reports the literal.
            Kind::String(_) | Kind::Bool(_) => PathUsage::Operand(None),
            _ => PathUsage::Operand(Some(ScalarType::Number)),
        };
    }

    match other.kind {
        Kind::String(_) => PathUsage::ComparedWithLiteral(ScalarType::String, other.span),
        Kind::Integer(_) => PathUsage::ComparedWithLiteral(ScalarType::Number, other.span),
        Kind::Bool(_) => PathUsage::ComparedWithLiteral(ScalarType::Bool, other.span),
        _ => other_path.map_or(PathUsage::Operand(None), PathUsage::ComparedWithPath),
    }
}

fn valid_path<'a, 't>(via: Option<&'a Field<Traversal<'t>>>) -> Option<&'a Path<'t>> {
    via?.value.path.as_ref()
}
