//! The values that a module has before any input or any other module is known. They can select the source of a call, or
//! the version of a provider.
//!
//! ```hcl
//! locals {
//!   cloud = "aws"
//! }
//!
//! module "network" {
//!   source = "${path.module}/modules/${local.cloud}"
//! }
//! ```

use super::given_values::given_values;
use super::{ModuleSources, SymbolKind, ToolFlavor};
use crate::db::Files;
use crate::id::DeclarationId;
use crate::semantic::types::partial::{MODULE_GAP, ROOT_GAP};
use crate::semantic::types::{
    FunctionTable, InferenceScope, ResolvedSymbol, STANDARD_FUNCTIONS, Type, TypeProblem,
    ValueReference, convert, declared_type, infer_attribute, infer_constant,
};
use crate::syntax::document::Node;
use crate::syntax::parse::builtin_name;
use crate::text::PathText;
use foldhash::HashMap;
use hcl_edit::expr::FuncCall;

/// Maximum length of a chain of local values that need each other.
const MAX_DEPTH: usize = 24;

/// The scope in which only local values and paths are known.
pub(crate) struct ConstantScope<'a> {
    sources: &'a ModuleSources<'a>,
    /// The local values that have been evaluated.
    locals: HashMap<DeclarationId, Type>,
    /// The number of attributes that are being evaluated.
    depth: usize,
    /// Set if the outputs of child modules are evaluated too.
    files: Option<Files<'a>>,
    /// Set if variables with `const = true` are evaluated too.
    files_with_inputs: Option<Files<'a>>,
    /// Whether any value so far came from the default of such a variable.
    pub(super) has_used_default: bool,
}

impl<'a> ConstantScope<'a> {
    pub(crate) fn new(sources: &'a ModuleSources<'a>) -> Self {
        Self {
            sources,
            locals: HashMap::default(),
            depth: 0,
            files: None,
            files_with_inputs: None,
            has_used_default: false,
        }
    }

    /// Like [`Self::new`], for what `init` evaluates: module sources and version constraints.
    pub(super) fn for_init(sources: &'a ModuleSources<'a>, files: Files<'a>) -> Self {
        Self { files_with_inputs: Some(files), ..Self::new(sources) }
    }

    /// Like [`Self::new`], but also knows the paths that child modules return from their own directories.
    pub(crate) fn with_outputs(sources: &'a ModuleSources<'a>, files: Files<'a>) -> Self {
        Self { files: Some(files), ..Self::new(sources) }
    }

    /// Evaluates an attribute. Any part that needs more than local values and paths is unknown.
    pub(crate) fn value_of(&mut self, attribute: Node<'_>) -> Type {
        if self.depth + 1 >= MAX_DEPTH {
            return Type::UNKNOWN;
        }

        self.depth += 1;
        let inferred = infer_attribute(self, attribute);
        self.depth -= 1;

        inferred.map_or(Type::UNKNOWN, |inferred| inferred.value)
    }

    fn evaluate_local(&mut self, name: &str) -> Option<Type> {
        let module = self.sources.module;
        let first_declaration = module.find_by_names(SymbolKind::Local, &[name])?;
        let local = module.select_declaration(first_declaration, ToolFlavor::OpenTofu)?;
        if let Some(value) = self.locals.get(&local.id) {
            return Some(value.clone());
        }

        // The last attribute applies, since it overrides any earlier attributes.
        let attribute = self.sources.nodes(local).last()?;
        let value = self.value_of(attribute);
        self.locals.insert(local.id, value.clone());
        Some(value)
    }

    /// Returns the default of a variable with `const = true`, unless anything may give it another value.
    fn evaluate_variable(&mut self, name: &str, files: Files<'_>) -> Option<Type> {
        let (sources, module) = (self.sources, self.sources.module);
        let variable = module.find_by_names(SymbolKind::Variable, &[name])?;
        if !variable.alternatives.is_empty()
            || sources.argument(variable, "const")?.word() != "true"
        {
            return None;
        }

        let constraint = match sources.argument(variable, "type") {
            Some(attribute) => declared_type(&attribute.tree()?, &mut Vec::new()),
            None => Type::UNKNOWN,
        };
        let default = infer_constant(sources.argument(variable, "default")?).value;
        let default = convert(&default, &constraint).ok()?;

        let is_default = |value: &Type| {
            value.is_constant() && convert(value, &constraint).is_ok_and(|value| value == default)
        };
        if !given_values(&module.directory, name, files).iter().all(is_default) {
            return None;
        }
        self.has_used_default = true;
        Some(default)
    }

    /// Evaluates `module.NAME.OUTPUT`. The child doesn't follow its own calls, which keeps the work linear.
    fn evaluate_output(&self, reference: &ValueReference<'_>) -> Option<ResolvedSymbol> {
        let (module, files) = (self.sources.module, self.files?);
        let call = module.find_by_names(SymbolKind::Module, &[reference.name(0)?])?;
        let child = module.child_module_of(call, files)?;

        // An instance key may come first.
        let step = if call.repetition.is_some() { 2 } else { 1 };
        let output = child.find_by_names(SymbolKind::Output, &[reference.name(step)?])?;
        let sources = ModuleSources::new(&child, files);
        let value = ConstantScope::new(&sources).value_of(sources.argument(output, "value")?);

        let (_, rest) = value.text()?.rsplit_once(MODULE_GAP)?;
        let path = format!("{}{rest}", child.directory.with_slashes());
        Some(ResolvedSymbol::new(Type::partial(&path), step + 1))
    }
}

impl InferenceScope for ConstantScope<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        match (reference.root, reference.name(0)) {
            ("local", Some(name)) => {
                ResolvedSymbol::new(self.evaluate_local(name).unwrap_or(Type::UNKNOWN), 1)
            }
            ("var", Some(name)) if let Some(files) = self.files_with_inputs => {
                ResolvedSymbol::new(self.evaluate_variable(name, files).unwrap_or(Type::UNKNOWN), 1)
            }
            ("module", _) => self.evaluate_output(reference).unwrap_or(ResolvedSymbol::UNKNOWN),
            ("path", Some("module")) => ResolvedSymbol::new(Type::gap(MODULE_GAP), 1),
            ("path", Some(_)) => ResolvedSymbol::new(Type::gap(ROOT_GAP), 1),
            _ => ResolvedSymbol::UNKNOWN,
        }
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(&STANDARD_FUNCTIONS)
    }

    /// Evaluates functions for paths to an equivalent path, since the real result depends on where Terraform runs.
    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        match builtin_name(call)? {
            "abspath" | "pathexpand" => Some(Type::partial(arguments[0].text()?)),
            "dirname" => Some(Type::partial(&format!("{}/..", arguments[0].text()?))),
            _ => None,
        }
    }
}
