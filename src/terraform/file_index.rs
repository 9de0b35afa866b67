//! Index of a file: what it defines and refers to, with the spans of the names.

use super::role::Role;
use crate::span::Span;

/// Kind of a symbol.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum SymbolKind {
    /// An input variable.
    Variable,
    /// A local value.
    Local,
    /// An output value.
    Output,
    /// A managed resource.
    Resource,
    /// A data source.
    Data,
    /// An ephemeral resource.
    Ephemeral,
    /// A call of another module.
    Module,
    /// A configuration of a provider.
    Provider,
}

impl SymbolKind {
    /// Returns the name for messages.
    pub const fn noun(self) -> &'static str {
        match self {
            Self::Variable => "variable",
            Self::Local => "local value",
            Self::Output => "output",
            Self::Resource => "resource",
            Self::Data => "data source",
            Self::Ephemeral => "ephemeral resource",
            Self::Module => "module",
            Self::Provider => "provider configuration",
        }
    }

    /// Whether the address contains a type, or for a provider with an alias its name.
    const fn has_type(self) -> bool {
        matches!(self, Self::Resource | Self::Data | Self::Ephemeral | Self::Provider)
    }

    /// Returns what precedes the names in an address.
    pub(super) const fn prefix(self) -> &'static str {
        match self {
            Self::Variable => "var.",
            Self::Local => "local.",
            Self::Output => "output.",
            Self::Resource => "",
            Self::Data => "data.",
            Self::Ephemeral => "ephemeral.",
            Self::Module => "module.",
            Self::Provider => "provider.",
        }
    }
}

/// A symbol of a module.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Symbol {
    /// The kind.
    pub kind: SymbolKind,
    /// The address, such as `var.region` or `data.aws_ami.linux`. Those of outputs and providers
    /// begin with `output.` and `provider.`, which is not valid in an expression.
    pub address: Box<str>,
}

impl Symbol {
    /// Creates a symbol from its names: one, or the type and the name.
    pub(super) fn new(kind: SymbolKind, names: &[&str]) -> Self {
        let address = match names {
            [name] => [kind.prefix(), name].concat(),
            [type_name, name] => [kind.prefix(), type_name, ".", name].concat(),
            _ => [kind.prefix(), &names.join(".")].concat(),
        };
        Self { kind, address: address.into() }
    }

    /// Returns the address without the prefix of the kind, such as `aws_ami.linux`.
    pub fn full_name(&self) -> &str {
        &self.address[self.kind.prefix().len()..]
    }

    /// Returns the name.
    pub fn name(&self) -> &str {
        self.parts().1
    }

    /// Returns the type of a resource or data source, or the name of a provider with an alias.
    pub fn type_name(&self) -> Option<&str> {
        self.parts().0
    }

    fn parts(&self) -> (Option<&str>, &str) {
        let name = self.full_name();
        let parts = name.rsplit_once('.').filter(|_| self.kind.has_type());
        parts.map_or((None, name), |(type_name, name)| (Some(type_name), name))
    }
}

/// A name and its span, without quotes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Place {
    /// The name.
    pub name: Box<str>,
    /// The span in the file.
    pub span: Span,
}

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
    /// What else the lints need to know.
    pub details: Details,
}

/// Properties of a definition that depend on its kind.
#[derive(Clone, Debug)]
pub enum Details {
    /// Of a local value.
    Local,
    /// Of a variable.
    Variable(Variable),
    /// Of an output.
    Output {
        /// Whether there is a description.
        has_description: bool,
    },
    /// Of a resource, data source or ephemeral resource.
    Resource {
        /// The name of the provider, if it is not the first word of the type.
        provider: Option<Box<str>>,
        /// Whether there are conditions, which are checked even if nothing refers to the resource.
        has_conditions: bool,
    },
    /// Of a call of a module.
    Call(Box<Call>),
    /// Of a provider.
    Provider {
        /// Whether the block sets a version.
        has_version: bool,
        /// Whether the caller of the module passes the configuration.
        is_passed: bool,
    },
}

/// Properties of a variable.
#[derive(Clone, Copy, Default, Debug)]
pub struct Variable {
    /// Whether there is a type.
    pub has_type: bool,
    /// The word for its type, if that is a list, set or map.
    pub collection: Option<&'static str>,
    /// Whether there is a default value. Otherwise the variable is required.
    pub has_default: bool,
    /// Whether there is a description.
    pub has_description: bool,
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
        let is_local = source.starts_with("./") || source.starts_with("../");
        (is_local || source == "." || source == "..").then_some(source)
    }
}

/// A reference to a symbol.
#[derive(Clone, Debug)]
pub struct Reference {
    /// The symbol.
    pub symbol: Symbol,
    /// The span of the address.
    pub span: Span,
    /// The span of the name, which is the last part of the address.
    pub name: Span,
    /// The output, if the reference is to one of a module.
    pub output: Option<Place>,
    /// How the reference is used.
    pub usage: Usage,
}

/// Use of a reference.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Usage {
    /// Its value is used.
    Value,
    /// Its value is used in `try` or `can`, where an output may be missing.
    Fallback,
    /// It is an address in a `moved`, `removed` or `import` block. The symbol may not exist.
    Address,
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
