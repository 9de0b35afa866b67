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
use crate::languages::terraform::origins::{
    CallerSearch, NamedRead, ValueOrigin, visit_named_reads,
};
use crate::languages::terraform::pass::ModuleContext;

pub(super) fn check(context: &ModuleContext<'_>) {
    let resources = PassedResources::reachable_from(context.interface());
    if !resources.has_deprecated_members() {
        return;
    }

    let own_files = context.module.configuration_files().filter(|(_, file)| file.is_own());
    let items = own_files.flat_map(|(file, _)| context.sources().top_level(file));
    let checker = ReadChecker { context, resources: &resources };
    for attribute in attributes_in(items).filter(|attribute| !attribute.is_json()) {
        visit_named_reads(attribute, &|name| resources.may_deprecate(name), &mut |read| {
            checker.check_read(read);
        });
    }
}

/// A checker for the reads in one module.
struct ReadChecker<'a> {
    context: &'a ModuleContext<'a>,
    resources: &'a PassedResources<'a>,
}

impl ReadChecker<'_> {
    fn check_read(&self, read: &NamedRead<'_>) {
        // Inference has reported a reference that names the resource, and `self` is the resource too.
        if read.is_from_self()
            || self.context.typing().has_mistake_at(read.attribute.file, read.name_span)
        {
            return;
        }

        let origins =
            read.origins(CallerSearch::Skipped, self.context.sources(), self.context.files());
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

        let object = self.context.type_at(read.attribute.file, read.object_span());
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
            .diagnose_deprecated(read.name_span, member, replacement.as_deref())
            .label(format!("read from `{address}`"));
        self.context.report(read.attribute.file, diagnostic);
    }
}
