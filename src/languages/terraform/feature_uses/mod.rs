//! Finds the code in a module that only some releases of Terraform or OpenTofu accept.
//!
//! ```hcl
//! value = strcontains(terraform.workspace, "test") # a use of a feature of Terraform 1.5
//! ```
//!
//! [`features`] has the first releases of each feature. The lints compare them with the releases that a module allows.

mod items;
mod null_guards;
mod null_reference;

use super::constructs::provider_functions::provider_calls;
use super::model::{ModuleFile, SymbolKind};
use super::pass::ModuleContext;
use super::tool::features::{self, FeatureKind, FirstReleases};
use crate::diagnostic::program::TerraformTool;
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::{Expressions, Node};
use crate::syntax::parse::builtin_name;
use crate::syntax::reach::visit_parts;
use foldhash::HashMap;
use std::fmt;
use std::rc::Rc;

/// The features that an experiment provided before their release.
const EXPERIMENTS: [&str; 2] = ["optional", "variable.validation"];

/// A place at which a module uses a feature.
pub(crate) struct FeatureUse {
    pub(crate) feature: Feature,
    pub(crate) since: FirstReleases,
    pub(crate) file: FileId,
    pub(crate) span: Span,
}

/// A part of the language that some releases lack. It is displayed as the subject of a message.
pub(crate) enum Feature {
    /// A function, a block or an argument, with a description such as "the backend `oci`".
    Named(String),
    /// A validation of a `variable` that refers to another declaration, which has the address `target`.
    OpenValidation { variable: DeclarationId, target: String },
    /// An operand that fails if a `reference` is `null`, such as `length(var.zones)` after `var.zones == null ||`.
    ShortCircuit { reference: String, result_for_null: bool },
}

impl fmt::Display for Feature {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Named(description) => f.write_str(description),
            Self::OpenValidation { target, .. } => {
                write!(f, "a validation that refers to `{target}`")
            }
            Self::ShortCircuit { reference, .. } => {
                write!(f, "skipping this operand if `{reference}` is `null`")
            }
        }
    }
}

/// Returns the uses of the features whose first releases pass `is_wanted`.
pub(crate) fn find_feature_uses(
    context: &ModuleContext<'_>,
    is_wanted: &dyn Fn(FirstReleases) -> bool,
) -> Vec<FeatureUse> {
    let mut search =
        FeatureSearch { context, is_wanted, primary_blocks: HashMap::default(), uses: Vec::new() };

    // The functions are only collected here, so that each file is searched for all of them at once.
    let mut functions = Vec::new();
    for row in features::FEATURE_TABLE.iter().filter(|row| is_wanted(row.since)) {
        for &name in row.names.iter().filter(|name| !may_be_enabled_by_experiment(name, context)) {
            if row.kind == FeatureKind::Function {
                functions.push(WantedFunction { name, since: row.since });
            } else {
                items::find(row, name, &mut search);
            }
        }
    }

    search.find_terraform_data();
    if is_wanted(features::DESTROY_EVENTS) {
        search.find_destroy_events();
    }
    search.find_open_validations();

    for (file, _) in context.module.configuration_files().filter(|(_, file)| file.is_own()) {
        let Some(expressions) = context.sources().expressions(file) else { continue };

        search.find_provider_calls(file, expressions);
        search.find_built_in_calls(&functions, file, expressions);
        if is_wanted(features::SHORT_CIRCUIT) {
            null_guards::find(file, expressions, &mut search);
        }
    }
    search.uses
}

/// Checks whether a tool reads a file, so that the file can only use the features of that tool.
pub(crate) fn is_read_by(tool: TerraformTool, file: &ModuleFile) -> bool {
    match tool {
        // `main.tofu`, `main.tofu.json` and `main.tofutest.hcl`
        TerraformTool::Terraform => !file.name().contains(".tofu"),
        TerraformTool::OpenTofu => !file.is_replaced,
    }
}

/// Checks whether a setting such as `experiments = [module_variable_optional_attrs]` may provide a feature.
fn may_be_enabled_by_experiment(feature: &str, context: &ModuleContext<'_>) -> bool {
    EXPERIMENTS.contains(&feature) && context.sources().has_experiments()
}

/// A built-in function whose calls are searched for.
struct WantedFunction {
    name: &'static str,
    since: FirstReleases,
}

/// The search of one module, with the uses that it has found so far.
struct FeatureSearch<'a> {
    context: &'a ModuleContext<'a>,
    is_wanted: &'a dyn Fn(FirstReleases) -> bool,
    /// The top-level blocks in the primary files, by their type. Many rows of the table start at the same type.
    primary_blocks: HashMap<&'static str, Rc<[Node<'a>]>>,
    uses: Vec<FeatureUse>,
}

impl FeatureSearch<'_> {
    /// Adds a use, if its feature is wanted.
    fn add(&mut self, feature: Feature, since: FirstReleases, file: FileId, span: Span) {
        if (self.is_wanted)(since) {
            self.uses.push(FeatureUse { feature, since, file, span });
        }
    }

    /// Finds `terraform_data` resources, and their `store` blocks.
    fn find_terraform_data(&mut self) {
        let context = self.context;

        for resource in context.resources("terraform_data") {
            let feature = Feature::Named("`terraform_data`".to_owned());
            self.add(feature, features::TERRAFORM_DATA, resource.file, resource.header);

            for store in context.sources().items(resource).iter().filter(|item| item.is("store")) {
                let feature = Feature::Named("`store` in `terraform_data`".to_owned());
                self.add(feature, features::DATA_STORE, store.file, store.name_span());
            }
        }
    }

    /// Finds the events of an `action_trigger` that occur when a resource is destroyed.
    fn find_destroy_events(&mut self) {
        let context = self.context;
        let resources = context.module.symbols(SymbolKind::Resource);
        let triggers = resources
            .flat_map(|resource| context.sources().nodes(resource))
            .flat_map(|block| block.items().blocks("lifecycle", 0))
            .flat_map(|lifecycle| lifecycle.items().blocks("action_trigger", 0));

        for events in triggers.filter_map(|trigger| trigger.attribute("events")) {
            for event in events.elements().unwrap_or_default() {
                let name = events.text(event.span()).trim_matches('"');
                if matches!(name, "before_destroy" | "after_destroy") {
                    let feature = Feature::Named(format!("the event `{name}`"));
                    self.add(feature, features::DESTROY_EVENTS, events.file, event.span());
                }
            }
        }
    }

    /// Finds the validations that refer to more than their own variable.
    fn find_open_validations(&mut self) {
        let context = self.context;

        for variable in context.module.symbols(SymbolKind::Variable) {
            if let Some((target, file, span)) = context.interface().references_in(variable).next() {
                let target = target.symbol.address.to_string();
                let feature = Feature::OpenValidation { variable: variable.id, target };
                self.add(feature, features::OPEN_VALIDATIONS, file, span);
            }
        }
    }

    /// Finds calls such as `provider::aws::arn_parse(…)`.
    fn find_provider_calls(&mut self, file: FileId, expressions: Expressions<'_>) {
        for call in provider_calls(expressions) {
            let feature = Feature::Named("a function of a provider".to_owned());
            self.add(feature, features::PROVIDER_FUNCTIONS, file, call.namespace);
        }
    }

    /// Finds the calls of the `functions` in a file.
    fn find_built_in_calls(
        &mut self,
        functions: &[WantedFunction],
        file: FileId,
        expressions: Expressions<'_>,
    ) {
        let names: Vec<&str> = functions.iter().map(|function| function.name).collect();
        expressions.visit_trees_with(&names, |tree| {
            visit_parts(tree.expression(), &mut |part, _| {
                let Some(call) = part.as_func_call() else { return };
                let Some(name) = builtin_name(call) else { return };

                if let Some(function) = functions.iter().find(|function| function.name == name) {
                    let feature = Feature::Named(format!("`{name}`"));
                    self.add(feature, function.since, file, tree.span_of(call));
                }
            });
        });
    }
}
