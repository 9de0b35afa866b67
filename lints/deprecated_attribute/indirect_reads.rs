//! Deprecated attributes of resources that are read through another value.
//!
//! ```hcl
//! a = module.site.bucket.website_endpoint # the output `bucket` is a whole resource
//! b = [for bucket in aws_s3_bucket.all : bucket.website_endpoint]
//! c = lookup(local.bucket, "website_endpoint", null)
//! ```
//!
//! Code that only passes a resource on is not reported, since it needs no change when the attribute is removed. Inference
//! reports the references that name the resource, such as `aws_s3_bucket.site.website_endpoint`.
//!
//! The *origins* of a value are the places that it can come from. With `bucket = aws_s3_bucket.site` in `locals`, the
//! origin of `local.bucket.acl` is the attribute `acl` of that resource.

use super::passed_resources::{DeprecatedAttribute, PassedResources};
use crate::diagnostic::omission::OmissionKind;
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::origins::{ValueOrigin, origins_of_selection};
use crate::languages::terraform::pass::ModuleContext;
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef, ValueTree};
use crate::syntax::literal::is_trivia;
use crate::syntax::parse::{is_call_of, step_name};
use crate::syntax::reach::visit_parts;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, FuncCall, Traversal, TraversalOperator};
use std::mem;

pub(super) fn check(context: &ModuleContext<'_>) {
    let resources = PassedResources::reachable_from(context.interface());
    if !resources.has_deprecated_members() {
        return;
    }

    let own_files = context.module.configuration_files().filter(|(_, file)| file.is_own());
    let items = own_files.flat_map(|(file, _)| context.sources().top_level(file));
    for attribute in attributes_in(items) {
        let Some(ValueRef::Native(tokens)) = attribute.value() else { continue };

        // This search only saves the parsing of the values without a deprecated name.
        let mut names = selected_names(tokens).map(|name| attribute.text(name.span));
        if !names.any(|name| resources.may_deprecate(name)) {
            continue;
        }

        let Some(tree) = attribute.tree() else { continue };

        let checker = ReadChecker { context, resources: &resources, attribute, tree: &tree };
        visit_parts(tree.expression(), &mut |part, _| match part {
            Expression::Traversal(traversal) => checker.check_traversal(traversal),
            Expression::FuncCall(call) => checker.check_lookup(call),
            _ => {}
        });
    }
}

/// Returns the tokens that can be the name in `.name`, `["name"]` or `lookup(object, "name")`.
fn selected_names(tokens: &[Token]) -> impl Iterator<Item = &Token> {
    let mut previous = TokenKind::Newline;
    tokens.iter().filter(|token| !is_trivia(token.kind)).filter(move |token| {
        let follows_dot = mem::replace(&mut previous, token.kind) == TokenKind::Dot;
        follows_dot || token.kind == TokenKind::QuotedText
    })
}

/// A name that is selected from an object. In `local.bucket.acl`, the object is the `start` `local` with the step
/// `.bucket`, and the name is `acl`.
struct NamedRead<'e> {
    start: &'e Expression,
    steps: &'e [Decorated<TraversalOperator>],
    name: &'e str,
    name_span: Span,
    /// The name in the following step, if there is such a step.
    next_name: Option<&'e str>,
}

/// A checker for the value of one attribute.
struct ReadChecker<'a> {
    context: &'a ModuleContext<'a>,
    resources: &'a PassedResources<'a>,
    attribute: Node<'a>,
    tree: &'a ValueTree<'a>,
}

impl ReadChecker<'_> {
    /// Checks each `.name` and `["name"]` in a traversal.
    fn check_traversal(&self, traversal: &Traversal) {
        let steps = &traversal.operators;
        for (position, step) in steps.iter().enumerate() {
            let Some(name) = step_name(step) else { continue };
            let name_span = match step.value() {
                TraversalOperator::GetAttr(identifier) => self.tree.span_of(identifier),
                _ => self.tree.span_of(step),
            };

            self.check_read(&NamedRead {
                start: &traversal.expr,
                steps: &steps[..position],
                name,
                name_span,
                next_name: steps.get(position + 1).and_then(|next| step_name(next)),
            });
        }
    }

    /// Checks `lookup(object, "name", …)`.
    fn check_lookup(&self, call: &FuncCall) {
        if is_call_of(call, &["lookup"])
            && let Some(object) = call.args.get(0)
            && let Some(key) = call.args.get(1)
            && let Some(name) = key.as_str()
        {
            let name_span = self.tree.span_of(key);
            self.check_read(&NamedRead {
                start: object,
                steps: &[],
                name,
                name_span,
                next_name: None,
            });
        }
    }

    fn check_read(&self, read: &NamedRead<'_>) {
        // Fast path: most names are not deprecated in any of the resources.
        if !self.resources.may_deprecate(read.name) {
            return;
        }

        // Inference has reported a reference that names the resource.
        if self.context.typing().has_mistake_at(self.attribute.file, read.name_span) {
            return;
        }

        let origins = origins_of_selection(
            (self.attribute, self.tree),
            (read.start, read.steps),
            (read.name, read.name_span),
            self.context.sources(),
            self.context.files(),
        );
        if let Some(deprecated) = self.deprecated_origin(&origins)
            && !self.is_instance_key(read, &deprecated)
        {
            self.report(read, &deprecated);
        }
    }

    /// Returns the first origin, if all origins are deprecated attributes. One such origin is not enough, since
    /// another origin can replace it, as in `merge(aws_s3_bucket.site, { acl = "private" }).acl`.
    fn deprecated_origin<'o>(
        &'o self,
        origins: &'o [ValueOrigin],
    ) -> Option<DeprecatedAttribute<'o>> {
        let mut first_origin = None;
        for origin in origins {
            let ValueOrigin::Attribute(attribute) = origin else { return None };
            first_origin.get_or_insert(self.resources.find_deprecated(attribute)?);
        }
        first_origin
    }

    /// Checks whether a read selects an instance whose key happens to be the name of a deprecated attribute, as in
    /// `local.buckets.website.arn`. Origins do not tell these apart.
    fn is_instance_key(&self, read: &NamedRead<'_>, deprecated: &DeprecatedAttribute<'_>) -> bool {
        let definition = &deprecated.resource.definition;
        let is_followed_by_attribute =
            read.next_name.is_some_and(|next| definition.get(next).is_some());
        if is_followed_by_attribute {
            return true;
        }

        let mut object_span = self.tree.span_of(read.start);
        if let Some(last_step) = read.steps.last() {
            object_span = object_span.to(self.tree.span_of(last_step));
        }
        let object = self.context.type_at(self.attribute.file, object_span);
        object.is_keyed() && object.element().is_keyed()
    }

    /// Reports a read, or records an omission if the provider version in use may lack the replacement.
    fn report(&self, read: &NamedRead<'_>, deprecated: &DeprecatedAttribute<'_>) {
        let DeprecatedAttribute { resource, address, path, member } = deprecated;
        let schema_fit = &resource.schema_fit;

        if !schema_fit.should_report_deprecation(path, member) {
            let reference = format!("{address}.{}", path[1..].join("."));
            let reason = schema_fit.uncertain_deprecation_limit();
            self.context.omissions.borrow_mut().add(OmissionKind::Arguments, reason, [reference]);
            return;
        }

        let replacement = schema_fit.replacement(path, Some(member));
        let diagnostic = schema_fit
            .diagnose_deprecated(read.name_span, read.name, replacement.as_deref())
            .label(format!("read from `{address}`"));
        self.context.report(self.attribute.file, diagnostic);
    }
}
