//! The public view of a Terraform file: what it defines and refers to, with the spans of the names.

use crate::languages::terraform::model::{Place, Reference, Role, SourceKind, Symbol, Variable};
use crate::span::Span;

/// A definition of a symbol.
#[derive(Clone, Debug)]
pub struct Definition {
    /// The symbol.
    pub symbol: Symbol,
    /// The span of its name, without quotes.
    pub name: Span,
    /// The span from the type of the block to its last label, or the name of a local value.
    pub header: Span,
    /// The span of the whole block or attribute.
    pub span: Span,
    /// The `check` block that contains the data source. It can only be used there.
    pub scope: Option<Span>,
    /// The properties that depend on the kind of the symbol.
    pub details: Details,
}

/// Properties of a definition that depend on its kind.
#[derive(Clone, Debug)]
pub enum Details {
    /// A local value.
    Local,
    /// A variable.
    Variable(Variable),
    /// An output.
    Output {
        /// Whether there is a description.
        has_description: bool,
    },
    /// A resource, data source or ephemeral resource.
    Resource {
        /// The name of the provider, if it is not the first word of the type.
        provider: Option<Box<str>>,
        /// Whether there are conditions, which are checked even if nothing refers to the resource.
        has_conditions: bool,
    },
    /// A call of a module.
    Call(Box<Call>),
    /// A provider.
    Provider {
        /// Whether the block sets a version.
        has_version: bool,
        /// Whether the caller of the module passes the configuration.
        is_passed: bool,
    },
}

/// A call of a module.
#[derive(Clone, Default, Debug)]
pub struct Call {
    /// The source, if it is a literal.
    pub source: Option<Place>,
    /// Whether a version is set.
    pub has_version: bool,
    /// The names of the arguments that the module gets.
    pub arguments: Vec<Place>,
}

impl Call {
    /// Returns the relative path of the directory of the module, if it is a local one.
    pub fn path(&self) -> Option<&str> {
        let source = &*self.source.as_ref()?.name;
        let is_local = SourceKind::of(source) == SourceKind::Local || matches!(source, "." | "..");
        if is_local { Some(source) } else { None }
    }
}

/// A comparison of a variable with `[]` or `{}`.
#[derive(Clone, Debug)]
pub struct EmptyComparison {
    /// The address of the variable.
    pub variable: Box<str>,
    /// The span of the whole comparison.
    pub span: Span,
    /// The span of the variable.
    pub operand: Span,
    /// The span of the empty list or object.
    pub literal: Span,
}

/// A provider in `required_providers`.
#[derive(Clone, Debug)]
pub struct Requirement {
    /// The name.
    pub name: Place,
    /// Whether there is a version constraint.
    pub has_version: bool,
}

/// What a file defines and refers to.
#[derive(Clone, Default, Debug)]
#[deprecated(note = "use `project::Project`, which checks whole modules")]
pub struct FileIndex {
    /// The part of a module that the file is.
    pub role: Role,
    /// The name of the file, without extensions.
    pub stem: Box<str>,
    /// The definitions.
    pub definitions: Vec<Definition>,
    /// The references in all expressions.
    pub references: Vec<Reference>,
    /// The comparisons of variables with empty lists and objects.
    pub comparisons: Vec<EmptyComparison>,
    /// The names of the variables that a `*.tfvars` file sets.
    pub values: Vec<Place>,
    /// The required providers.
    pub requirements: Vec<Requirement>,
    /// Whether there is a `required_version`.
    pub has_required_version: bool,
    /// The header of the first block that only a root module has: `backend` or `cloud`.
    pub backend: Option<Span>,
    /// Whether definitions and references may be missing because of a syntax error.
    pub incomplete: bool,
    /// Whether references may be missing, because the parser does not support an expression.
    pub has_unread_values: bool,
}

impl FileIndex {
    /// Creates the index of a file that could not be read.
    pub fn unread() -> Self {
        Self { incomplete: true, ..Self::default() }
    }
}
