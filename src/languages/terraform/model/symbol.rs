//! The symbols of a module, and the places that name them.

use crate::span::Span;

/// Kind of a symbol.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum SymbolKind {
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
    pub(crate) const fn noun(self) -> &'static str {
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

    /// Returns the type of the blocks that define symbols of this kind.
    pub(crate) const fn block_type(self) -> &'static str {
        match self {
            Self::Variable => "variable",
            Self::Local => "locals",
            Self::Output => "output",
            Self::Resource => "resource",
            Self::Data => "data",
            Self::Ephemeral => "ephemeral",
            Self::Module => "module",
            Self::Provider => "provider",
        }
    }

    /// Checks for a variable or a local value. A reference to one is a value, and not a block with instances.
    pub(crate) const fn is_named_value(self) -> bool {
        matches!(self, Self::Variable | Self::Local)
    }

    /// Checks whether the address can have a type before the name, such as `aws_vpc` in `aws_vpc.main`. In the
    /// provider configuration `aws.west`, `aws` counts as the type.
    const fn has_type(self) -> bool {
        matches!(self, Self::Resource | Self::Data | Self::Ephemeral | Self::Provider)
    }

    /// Returns the text before the names in an address, such as `var.`.
    pub(crate) const fn prefix(self) -> &'static str {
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
pub(crate) struct Symbol {
    /// The kind.
    pub(crate) kind: SymbolKind,
    /// The address, such as `var.region` or `data.aws_ami.linux`. The addresses of outputs and providers
    /// begin with `output.` and `provider.`, which is not valid in an expression.
    pub(crate) address: Box<str>,
    /// The offset of the name in the address.
    name_start: u32,
}

impl Symbol {
    /// Creates a symbol from the names after its prefix, such as `["region"]` or `["aws_vpc", "main"]`.
    pub(crate) fn new(kind: SymbolKind, names: &[&str]) -> Self {
        let dot_count = names.len().saturating_sub(1);
        let names_length: usize = names.iter().map(|name| name.len()).sum();
        let mut address = String::with_capacity(kind.prefix().len() + names_length + dot_count);

        address.push_str(kind.prefix());
        for (position, name) in names.iter().enumerate() {
            if position > 0 {
                address.push('.');
            }
            address.push_str(name);
        }

        let full_name = &address.as_bytes()[kind.prefix().len()..];
        let type_end = kind.has_type().then(|| memchr::memrchr(b'.', full_name)).flatten();
        let name_start = kind.prefix().len() + type_end.map_or(0, |dot| dot + 1);
        Self { kind, address: address.into(), name_start: name_start as u32 }
    }

    /// Calls `read` with the address of a symbol. Unlike [`Self::new`], it does not allocate for usual names.
    pub(super) fn with_address<T>(
        kind: SymbolKind,
        names: &[&str],
        read: impl FnOnce(&[u8]) -> T,
    ) -> T {
        // The buffer is filled with dots, so that skipping a byte leaves a separator.
        let mut buffer = [b'.'; 128];
        let prefix = kind.prefix();
        buffer[..prefix.len()].copy_from_slice(prefix.as_bytes());

        let mut start = prefix.len();
        let mut end = start;
        for name in names {
            end = start + name.len();
            let Some(slot) = buffer.get_mut(start..end) else {
                // The address is too long for the buffer.
                return read(Self::new(kind, names).address.as_bytes());
            };
            slot.copy_from_slice(name.as_bytes());
            start = end + 1;
        }
        read(&buffer[..end])
    }

    /// Returns the address without the prefix of the kind, such as `aws_ami.linux`.
    pub(crate) fn full_name(&self) -> &str {
        &self.address[self.kind.prefix().len()..]
    }

    /// Returns the last part of the address, such as `linux` in `data.aws_ami.linux`.
    pub(crate) fn name(&self) -> &str {
        &self.address[self.name_start as usize..]
    }

    /// Returns the type of a resource or data source, or the name of a provider with an alias.
    pub(crate) fn type_name(&self) -> Option<&str> {
        self.address[self.kind.prefix().len()..self.name_start as usize].strip_suffix('.')
    }
}

/// A name and its span, without quotes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Place {
    /// The name.
    pub(crate) name: Box<str>,
    /// The span in the file.
    pub(crate) span: Span,
}

/// Properties of a variable.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct Variable {
    /// Whether there is a type.
    pub(crate) has_type: bool,
    /// The word for its type, if that is a list, set or map.
    pub(crate) collection: Option<&'static str>,
    /// Whether there is a default value. Otherwise the variable is required.
    pub(crate) has_default: bool,
    /// Whether there is a description.
    pub(crate) has_description: bool,
}

/// A reference to a symbol.
#[derive(Clone, Debug)]
pub(crate) struct Reference {
    /// The symbol.
    pub(crate) symbol: Symbol,
    /// The span of the address.
    pub(crate) span: Span,
    /// The span of the name, which is the last part of the address.
    pub(crate) name: Span,
    /// The output that is selected from a module call, such as `id` in `module.network.id`.
    pub(crate) output: Option<Place>,
    /// How the reference is used.
    pub(crate) usage: Usage,
}

/// Use of a reference.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Usage {
    /// Its value is used.
    Value,
    /// Its value is used in `try` or `can`, where an output may be missing.
    Fallback,
    /// It is an address in a `moved`, `removed` or `import` block. The symbol may not exist.
    Address,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_any_length_have_one_address() {
        for length in 0..150 {
            let name = "a".repeat(length);
            for names in [&[&*name][..], &["aws_ami", &name], &[&name, "linux"]] {
                let address = Symbol::with_address(SymbolKind::Data, names, <[u8]>::to_vec);
                assert_eq!(address, Symbol::new(SymbolKind::Data, names).address.as_bytes());
            }
        }
    }
}
