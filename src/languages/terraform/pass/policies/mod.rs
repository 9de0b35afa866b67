//! The policies of AWS IAM in a module, and other values whose size AWS limits.
//!
//! A policy can be written with `jsonencode`, as a string, or as an `aws_iam_policy_document`. All forms are read into
//! the same tree, a [`PolicyPart`], so that lints only check that tree.

mod actions;
mod arguments;
mod json;
mod listener_rules;
mod merged_documents;
mod origin;
mod part;
mod reader;
mod size;
mod statement_blocks;
mod txt_records;
mod user_data;

pub(crate) use crate::semantic::types::partial::FIELD_GAP as FIELD;
pub(crate) use actions::{ActionScope, IamService};
pub(crate) use arguments::PolicyArgument;
pub(crate) use part::{ANY, PolicyPart, PolicyPlace, PolicyValue};

use super::{InstanceId, ModuleContext, ScenarioInstance};
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedValues};
use crate::id::FileId;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::typing::provider_rules::{SizeLimit, USER_DATA};
use crate::span::Span;
use crate::syntax::document::Node;
use listener_rules::{CONDITION_VALUES, static_blocks};
use merged_documents::{DocumentCache, MAX_DOCUMENTS};
use reader::{POLICY_DOCUMENT, PolicyReader, defining_declaration, defining_document};
use std::collections::BTreeSet;
use txt_records::TXT_STRING;

/// What a policy is attached to, which decides what its statements need.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PolicyKind {
    /// A policy that gives permissions to a user, a group or a role.
    Identity,
    /// A policy that says who may assume a role.
    Trust,
    /// A policy of a resource such as a bucket or a queue, with the rule for `Resource` in its statements.
    Resource(KeyRule),
    /// A policy that limits the permissions in the accounts of an organization.
    ServiceControl,
}

/// Whether a statement needs a key such as `Resource`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeyRule {
    Required,
    Optional,
    Forbidden,
}

/// A policy in an argument, or an `aws_iam_policy_document` on its own, in one instance.
pub(crate) struct IamPolicy {
    pub(crate) document: PolicyPart,
    /// `None` for an `aws_iam_policy_document` on its own. If an argument uses that document, it is listed a
    /// second time, with the kind of the argument.
    pub(crate) kind: Option<PolicyKind>,
    pub(crate) instance: InstanceId,
}

/// The minimum size that a value with a limit has in one instance.
pub(crate) struct LimitedSize {
    pub(crate) file: FileId,
    /// The span of the name of its argument, or of its first block.
    pub(crate) name_span: Span,
    /// The size of the parts that are known, in the unit of the limit.
    pub(crate) min_size: usize,
    pub(crate) limit: SizeLimit,
    pub(crate) instance: InstanceId,
}

/// The policies and sizes in a module.
///
/// Each is listed once with what is known for all inputs. It is listed again for each instance in each scenario (a set
/// of inputs such as `prod.tfvars`) in which more is known.
#[derive(Default)]
pub(crate) struct ModulePolicies {
    pub(crate) documents: Vec<IamPolicy>,
    sizes: Vec<LimitedSize>,
    /// The policies that are only measured in part.
    omissions: Omissions,
}

impl<'a> ModuleContext<'a> {
    /// Returns the sizes that AWS limits, and lists the policies that are only measured in part as not checked.
    pub(crate) fn limited_sizes(&self) -> &'a [LimitedSize] {
        let policies = self.policies();
        self.omissions.borrow_mut().extend(&policies.omissions);
        &policies.sizes
    }
}

impl ModulePolicies {
    /// Reads the policies and the limited values of all resources and data sources in a module.
    pub(super) fn of(context: &ModuleContext<'_>) -> Self {
        let module = context.module;
        let mut policies = Self::default();
        let mut cache = DocumentCache::default();

        for declaration in &module.declarations {
            if !module.is_reliable(declaration) {
                continue;
            }

            match (declaration.symbol.kind, declaration.symbol.type_name()) {
                (SymbolKind::Data, Some(POLICY_DOCUMENT)) => {
                    policies.add_document(declaration, context);
                }
                (SymbolKind::Resource, Some("aws_route53_record")) => {
                    policies.add_txt_strings(declaration, context);
                }
                (SymbolKind::Resource, Some("aws_lb_listener_rule" | "aws_alb_listener_rule")) => {
                    policies.add_condition_values(declaration, context);
                }
                (SymbolKind::Resource, Some(type_name)) => {
                    policies.add_user_data(type_name, declaration, context);
                    policies.add_resource_policy(type_name, declaration, &mut cache, context);
                }
                _ => {}
            }
        }
        policies
    }

    fn add_document<'a>(&mut self, data_source: &'a Declaration, context: &ModuleContext<'a>) {
        for instance in context.instances(data_source) {
            let document = PolicyReader { context, instance }.read_document();
            self.documents.push(IamPolicy { document, kind: None, instance: instance.id });
        }
    }

    fn add_user_data<'a>(
        &mut self,
        type_name: &str,
        resource: &'a Declaration,
        context: &ModuleContext<'a>,
    ) {
        for &(name, encoding) in user_data::arguments_of(type_name) {
            let Some(argument) = context.argument(resource, name) else { continue };
            if context.is_disabled(resource) {
                return;
            }

            for instance in context.instances(resource) {
                if let Some(min_size) = user_data::min_size(argument, encoding, instance, context) {
                    self.add_size(argument, min_size, USER_DATA, instance.id);
                }
            }
        }
    }

    fn add_txt_strings<'a>(&mut self, record: &'a Declaration, context: &ModuleContext<'a>) {
        let Some(record_type) = context.argument(record, "type") else { return };

        // Fast path: most records have another type for all inputs.
        if context.value_of(record_type).as_str().is_some_and(|name| name != "TXT") {
            return;
        }

        let Some(records) = context.argument(record, "records") else { return };
        if context.is_disabled(record) {
            return;
        }

        for instance in context.instances(record) {
            if instance.value_of(record_type).as_str() == Some("TXT") {
                let length = PolicyReader { context, instance }.longest_txt_string(records);
                self.add_size(records, length, TXT_STRING, instance.id);
            }
        }
    }

    fn add_condition_values<'a>(&mut self, rule: &'a Declaration, context: &ModuleContext<'a>) {
        let conditions = static_blocks(&context.sources().items(rule), "condition");
        let Some(&first_condition) = conditions.first() else { return };
        if context.is_disabled(rule) {
            return;
        }

        for instance in context.instances(rule) {
            let count = PolicyReader { context, instance }.count_condition_values(&conditions);
            self.add_size(first_condition, count, CONDITION_VALUES, instance.id);
        }
    }

    /// Adds the policy of a resource whose type has a [`PolicyArgument`].
    fn add_resource_policy<'a>(
        &mut self,
        type_name: &str,
        resource: &'a Declaration,
        cache: &mut DocumentCache<'a>,
        context: &ModuleContext<'a>,
    ) {
        let Some(&PolicyArgument { name, kind, limit, .. }) = PolicyArgument::of(type_name) else {
            return;
        };
        let Some(argument) = context.argument(resource, name) else { return };

        let limit = limit.filter(|_| !context.is_disabled(resource));
        let data_source = limit.and_then(|_| defining_document(argument, context));
        if let Some((limit, data_source)) = limit.zip(data_source) {
            for (min_size, instance) in self.measure_merged(resource, data_source, cache, context) {
                self.add_size(argument, min_size, limit, instance);
            }
        }

        for instance in instances_with_policy(resource, argument, context) {
            // `aws_organizations_policy` also takes other types of policies, such as tag policies.
            if kind == PolicyKind::ServiceControl
                && let Some(policy_type) = context.argument(resource, "type")
                && instance.value_of(policy_type).as_str() != Some("SERVICE_CONTROL_POLICY")
            {
                continue;
            }

            let document = PolicyReader { context, instance }.read_policy(argument);
            if let Some(limit) = limit
                && data_source.is_none()
            {
                self.add_size(argument, document.min_size(), limit, instance.id);
            }
            self.documents.push(IamPolicy { document, kind: Some(kind), instance: instance.id });
        }
    }

    /// Returns the size of the `document` that a resource uses: for all inputs, and then in each scenario that changes
    /// any of the documents it merges.
    fn measure_merged<'a>(
        &mut self,
        resource: &'a Declaration,
        document: &'a Declaration,
        cache: &mut DocumentCache<'a>,
        context: &ModuleContext<'a>,
    ) -> Vec<(usize, InstanceId)> {
        let merged = cache.measure(document, None, context);
        if merged.is_truncated {
            let reason = UncheckedValues::TooManyPolicyDocuments { limit: MAX_DOCUMENTS };
            self.omissions.add(OmissionKind::Values, reason, [resource.symbol.address.to_string()]);
        }

        let scenarios: BTreeSet<_> =
            merged.documents.iter().flat_map(|document| context.scenarios_of(document)).collect();

        let mut sizes = vec![(merged.min_size, context.for_all_inputs(resource).id)];
        for scenario in scenarios {
            if context.exists_in(resource, scenario) {
                let min_size = cache.measure(document, Some(scenario), context).min_size;
                sizes.push((min_size, context.single_instance_in(resource, Some(scenario)).id));
            }
        }
        sizes
    }

    fn add_size(
        &mut self,
        argument: Node<'_>,
        min_size: usize,
        limit: SizeLimit,
        instance: InstanceId,
    ) {
        self.sizes.push(LimitedSize {
            file: argument.file,
            name_span: argument.name_span(),
            min_size,
            limit,
            instance,
        });
    }
}

/// Returns `resource` as it is for all inputs, followed by the instances in which its `argument` can have a
/// different policy.
fn instances_with_policy<'a>(
    resource: &'a Declaration,
    argument: Node<'_>,
    context: &ModuleContext<'a>,
) -> Vec<ScenarioInstance<'a>> {
    let mut instances = vec![context.for_all_inputs(resource)];

    // In `policy = data.aws_iam_policy_document.a.json`, the string usually stays unknown when a scenario
    // changes the document. So the scenarios are taken from the document or local value, not from the resource.
    if let Some(definition) = defining_declaration(argument, context.module) {
        let scenarios = context
            .scenarios_of(definition)
            .filter(|&scenario| context.exists_in(resource, scenario));
        instances
            .extend(scenarios.map(|scenario| context.single_instance_in(resource, Some(scenario))));
    } else {
        let candidates = context.instances(resource).into_iter();
        instances.extend(candidates.filter(|instance| instance.may_change(argument)));
    }
    instances
}

impl IamPolicy {
    /// Returns the statements whose keys are known.
    pub(crate) fn statements(&self) -> impl Iterator<Item = &PolicyPart> {
        let statements = self.document.get("Statement").into_iter().flat_map(PolicyPart::elements);
        statements.filter(|statement| matches!(statement.value, PolicyValue::Object(_)))
    }
}
