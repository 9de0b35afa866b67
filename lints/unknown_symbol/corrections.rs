//! The addresses that an undefined reference can be changed to, because nothing else can plausibly be meant.
//!
//! ```hcl
//! a = var.prefix        # `local.prefix`
//! b = aws_ami.ubuntu.id # `data.aws_ami.ubuntu.id`
//! c = network.vpc_id    # `module.network.vpc_id`
//! ```

use super::guesses::UndefinedReference;
use crate::languages::terraform::environments::variable_setters::VariableSetters;
use crate::languages::terraform::model::{Declaration, SymbolKind, Usage};
use crate::source::file_types::Role;

impl<'m> UndefinedReference<'_, 'm> {
    /// Returns the code that replaces the address in the reference.
    pub(super) fn correction(&self) -> Option<String> {
        // A similar name is a rival.
        if !self.is_replaceable()
            || self.context.module.find_with_similar_name(self.symbol()).is_some()
        {
            return None;
        }

        let (target, code) = if let Some(target) = self.with_other_prefix() {
            (target, target.symbol.address.to_string())
        } else {
            let target = self.named_by_first_word().filter(|_| !self.is_in_loop())?;
            (target, format!("{}.{}", target.symbol.address, self.symbol().name()))
        };
        (!self.may_close_cycle(target)).then_some(code)
    }

    /// Checks whether Terraform rejects the reference once it evaluates it, and its source is only the address.
    pub(super) fn is_replaceable(&self) -> bool {
        let Self { context, file, reference } = *self;
        reference.usage != Usage::Address
            && context.module.files[file].role != Role::Test
            && context.sources().text(file)[reference.span.range()] == *reference.symbol.address
    }

    pub(super) fn may_close_cycle(&self, target: &Declaration) -> bool {
        let Some(owner) = self.context.declaration_at(self.file, self.reference.span) else {
            return false;
        };

        // A validation refers to its own variable.
        let is_in_own_validation = owner.id == target.id && owner.variable().is_some();
        !is_in_own_validation && self.context.interface().may_close_cycle(owner, target)
    }

    /// Returns the declaration whose address only differs in a prefix that's easily confused.
    fn with_other_prefix(&self) -> Option<&'m Declaration> {
        let module = self.context.module;
        let symbol = self.symbol();

        let (kind, name) = match (symbol.kind, symbol.type_name()) {
            (SymbolKind::Variable, _) | (SymbolKind::Resource, Some("locals" | "Local")) => {
                (SymbolKind::Local, symbol.name())
            }
            (SymbolKind::Local, _)
            | (SymbolKind::Resource, Some("vars" | "variable" | "variables" | "Var")) => {
                (SymbolKind::Variable, symbol.name())
            }
            (SymbolKind::Resource, Some("modules" | "Module")) => {
                (SymbolKind::Module, symbol.name())
            }
            (SymbolKind::Resource, _) => (SymbolKind::Data, symbol.full_name()),
            (SymbolKind::Data, _) => (SymbolKind::Resource, symbol.full_name()),
            _ => return None,
        };
        let target = module.find_by_names(kind, &[name])?;

        // If anything sets the variable, its declaration is what's missing.
        let is_set = symbol.kind == SymbolKind::Variable
            && VariableSetters::of(&module.directory, self.context.files())
                .find_setter(name)
                .is_some();
        (!is_set).then_some(target)
    }

    /// For `main.id`, returns the only declaration that's named `main`, if it has an `id`.
    pub(super) fn named_by_first_word(&self) -> Option<&'m Declaration> {
        let symbol = self.symbol();
        if symbol.kind != SymbolKind::Resource || self.as_other_root().is_some() {
            return None;
        }

        let mut namesakes = self.context.module.declarations.iter().filter(|declaration| {
            declaration.symbol.kind != SymbolKind::Output
                && Some(declaration.symbol.name()) == symbol.type_name()
        });
        let target = namesakes.next().filter(|_| namesakes.next().is_none())?;

        let has_attribute = match target.symbol.kind {
            SymbolKind::Module => self
                .context
                .child_module_of(target)?
                .find_by_names(SymbolKind::Output, &[symbol.name()])
                .is_some(),
            _ => self.context.schema(target)?.get(symbol.name()).is_some(),
        };
        (has_attribute && target.repetition.is_none()).then_some(target)
    }
}
