//! Guesses what an undefined reference was meant to be, if it is not a typo of a defined name.
//!
//! ```hcl
//! a = var.size-1 # a subtraction
//! b = main.id    # `aws_vpc.main.id`, without the type
//! c = t3.micro   # a string without quotes
//! ```

use super::suggestions::how_to_define;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::name_remedies::{ESCAPE_HELP, name_remedy, starts_interpolation};
use crate::id::FileId;
use crate::languages::terraform::model::{Reference, Repetition, Symbol, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;
use crate::semantic::types::TypeShape;
use crate::span::Span;
use crate::suggest::{did_you_mean, related_names, similar_name};
use crate::syntax::document::Node;
use crate::syntax::reach::visit_parts;
use crate::text::{listed, spelled};

/// The attributes that most resources have. Nobody gives a resource such a name.
const COMMON_ATTRIBUTES: [&str; 3] = ["id", "arn", "name"];

/// A reference to a symbol that its module does not define.
pub(super) struct UndefinedReference<'a, 'm> {
    pub(super) context: &'a ModuleContext<'m>,
    pub(super) file: FileId,
    pub(super) reference: &'a Reference,
}

impl UndefinedReference<'_, '_> {
    pub(super) fn symbol(&self) -> &Symbol {
        &self.reference.symbol
    }

    /// Returns the help for `var.size-1` and `var.size-var.spare`, since `-` is a part of the name. In the second, the
    /// reference goes on after its span.
    pub(super) fn as_subtraction(&self) -> Option<(String, Option<[Edit; 1]>)> {
        let (defined, rest) = self.split_at_dash()?;
        let subtrahend = match rest {
            "var" | "local" => &format!("{rest}.…"),
            _ if rest.bytes().all(|byte| byte.is_ascii_digit()) => rest,
            _ => return None,
        };
        let help = format!("`-` needs spaces to subtract: write `{defined} - {subtrahend}`");

        // With a string, `var.zone-1` is more likely another name.
        let variable = defined
            .strip_prefix("var.")
            .and_then(|name| self.context.interface().variable_type(name));
        let is_number = variable.is_some_and(|value| matches!(value.shape(), TypeShape::Number(_)));
        let edit = Edit::replace(self.reference.span, format!("{defined} - {rest}"));
        Some((help, (is_number && self.is_replaceable()).then_some([edit])))
    }

    /// Splits `var.env-web` into the defined `var.env` and `web`.
    fn split_at_dash(&self) -> Option<(&str, &str)> {
        let Symbol { kind, address, .. } = self.symbol();
        let (defined, rest) = address.rsplit_once('-')?;
        let is_defined = kind.is_named_value() && self.context.module.symbol(defined).is_some();
        (is_defined && !rest.is_empty()).then_some((defined, rest))
    }

    /// For `rules.value` in a `dynamic` block, returns the iterators that it might mean, with the innermost last.
    pub(super) fn possible_iterators(&self) -> Vec<String> {
        let symbol = self.symbol();
        if symbol.kind != SymbolKind::Resource || !matches!(symbol.name(), "key" | "value") {
            return Vec::new();
        }
        self.iterators()
    }

    fn iterators(&self) -> Vec<String> {
        iterators_around(self.context.sources().top_level(self.file).collect(), self.reference.span)
    }

    /// Checks whether the reference is in a `for` expression or directive, a `dynamic` block, or a block with
    /// `for_each`. Its first name might then be meant for the current element.
    pub(super) fn is_in_loop(&self) -> bool {
        let span = self.reference.span;
        let owner = self.context.declaration_at(self.file, span);
        if owner.is_some_and(|owner| owner.repetition == Some(Repetition::ForEach))
            || !self.iterators().is_empty()
        {
            return true;
        }

        let document = self.context.sources().valid_document(self.file);
        let Some(tree) = document.and_then(|document| document.tree_around(span)) else {
            return true;
        };
        let mut is_in_loop = false;
        visit_parts(tree.expression(), &mut |part, reach| {
            is_in_loop |= reach.is_in_loop && tree.span_of(part).covers(span);
        });
        is_in_loop
    }

    /// Returns the help for `user.name` in a loop, if a block is named `user` too.
    pub(super) fn as_element_or_block(&self) -> Option<String> {
        let block = self.named_by_first_word().filter(|_| self.is_in_loop())?;
        Some(format!("did you mean the loop's current element, or `{}`?", block.symbol.address))
    }

    /// Returns the help for a reference whose block has a misspelled type, like `aws_vcp.main` for `aws_vpc.main`.
    pub(super) fn as_misdeclared(&self) -> Option<String> {
        let symbol = self.symbol();
        let type_name = symbol.type_name()?;
        let last_word = |name| str::rsplit(name, '_').next();
        let is_similar = |other| {
            similar_name(type_name, &[other]).is_some() || last_word(other) == last_word(type_name)
        };

        let block = self.context.module.symbols(symbol.kind).find(|block| {
            block.symbol.name() == symbol.name()
                && block.symbol.type_name().is_some_and(is_similar)
                && self.context.typing().has_unknown_type(block)
        })?;
        Some(format!(
            "check the type in the declaration of `{}`, which its provider does not have",
            block.symbol.address
        ))
    }

    /// Returns the help for a first name that stands for the current element, or that comes from another language.
    pub(super) fn as_other_root(&self) -> Option<String> {
        let symbol = self.symbol();
        let root = symbol.type_name().filter(|_| symbol.kind == SymbolKind::Resource)?;

        // `server.size` in a block with `for_each = var.servers`
        let owner = self.context.declaration_at(self.file, self.reference.span);
        let for_each = owner.and_then(|owner| self.context.sources().argument(owner, "for_each"));
        if for_each.is_some_and(|for_each| for_each.has_name_in_code(&format!("{root}s"))) {
            return Some(did_you_mean(&format!("each.value.{}", symbol.name())));
        }
        name_remedy("terraform-root", root)
    }

    /// Returns the help for a reference to a block that lacks its type or its name, or that has another type.
    pub(super) fn as_incomplete_address(&self) -> Option<String> {
        let symbol = self.symbol();
        let (written_type, name) = (symbol.type_name()?, symbol.name());
        let only = |test: &dyn Fn(&Symbol) -> bool| {
            // A reference without a prefix can lack `data` too.
            let kinds = [symbol.kind, SymbolKind::Data];
            let kinds = if symbol.kind == SymbolKind::Resource { &kinds[..] } else { &kinds[..1] };
            let blocks = kinds.iter().flat_map(|kind| self.context.module.symbols(*kind));
            let mut matches = blocks.map(|block| &block.symbol).filter(|other| test(other));
            matches.next().filter(|_| matches.next().is_none())
        };

        // `main.id` and `aws_vpc.id`
        let lacks_name = |other: &Symbol| {
            other.type_name() == Some(written_type) && self.may_have_attribute(other, name)
        };
        if let Some(block) = only(&|other| other.name() == written_type || lacks_name(other)) {
            return Some(did_you_mean(&format!("{}.{name}", block.address)));
        }

        // `vpc.main`
        let last_word = |type_name: &str| type_name.rsplit('_').next().map(str::to_owned);
        let block = only(&|other| {
            other.name() == name && other.type_name().and_then(last_word) == last_word(written_type)
        })?;
        Some(self.unless_new(&did_you_mean(&block.address)))
    }

    fn may_have_attribute(&self, resource: &Symbol, name: &str) -> bool {
        let declaration = self.context.module.symbol(&resource.address);
        let schema = declaration.and_then(|declaration| self.context.schema(declaration));
        COMMON_ATTRIBUTES.contains(&name) || schema.is_some_and(|schema| schema.get(name).is_some())
    }

    /// Returns the help for a resource or an output of a child module.
    pub(super) fn in_child_module(&self) -> Option<String> {
        let symbol = self.symbol();
        self.context.module.symbols(SymbolKind::Module).find_map(|call| {
            let child = self.context.child_module_of(call)?;
            let call = &call.symbol.address;

            if symbol.type_name().is_some() {
                child.symbol(&symbol.address)?;
                return Some(format!(
                    "it is in `{call}`; declare an `output` there, and write `{call}.OUTPUT`"
                ));
            }
            child.find_by_names(SymbolKind::Output, &[symbol.name()])?;
            Some(self.unless_new(&did_you_mean(&format!("{call}.{}", symbol.name()))))
        })
    }

    /// Returns the help for a name that abbreviates or extends a defined name.
    pub(super) fn as_related_name(&self) -> Option<String> {
        if let Some((defined, rest)) = self.split_at_dash() {
            return Some(self.unless_new(&did_you_mean(&format!("\"${{{defined}}}-{rest}\""))));
        }

        let symbol = self.symbol();
        let peers = self.context.module.symbols(symbol.kind).map(|declaration| &declaration.symbol);
        let names: Vec<&str> =
            peers.filter(|peer| peer.type_name() == symbol.type_name()).map(Symbol::name).collect();

        // The only resource of a type is a candidate whatever its name is.
        let related = match names[..] {
            [_] if symbol.type_name().is_some() => names,
            _ => related_names(symbol.name(), &names),
        };
        let prefix = symbol.address.strip_suffix(symbol.name())?;
        let addresses: Vec<_> = related.iter().map(|name| format!("{prefix}{name}")).collect();
        let question = format!("did you mean {}?", listed(&addresses, "or"));
        (!related.is_empty()).then(|| self.unless_new(&question))
    }

    /// Completes a `question` whose answer may well be that the definition is really missing.
    fn unless_new(&self, question: &str) -> String {
        match how_to_define(self.symbol()) {
            Some(_) => format!("{question} if not, declare `{}`", self.symbol().address),
            None => question.to_owned(),
        }
    }

    /// Adds the help for a reference whose first name cannot be a resource type, such as `t3.micro`.
    pub(super) fn explain_as_text(&self, diagnostic: Diagnostic) -> Diagnostic {
        let text = self.context.sources().text(self.file);
        let start = self.reference.span.start as usize;

        let is_in_word = |c: char| c.is_alphanumeric() || "_-./".contains(c);
        let word = text[start..].split(|c| !is_in_word(c)).next().unwrap_or_default();
        if word.rsplit('.').next().is_some_and(|last| COMMON_ATTRIBUTES.contains(&last)) {
            return diagnostic
                .help("refer to a resource as `TYPE.NAME.ATTRIBUTE`, as in `aws_vpc.main.id`");
        }
        if starts_interpolation(text, self.reference.span) {
            return diagnostic.help(ESCAPE_HELP);
        }
        diagnostic
            .help(format!("write `\"{}\"` for a string", spelled(word)))
            .about(Span::new(start, start + word.len()))
    }
}

/// Returns the iterators of the `dynamic` blocks among `items` whose content has the code at `span`.
fn iterators_around(mut items: Vec<Node<'_>>, span: Span) -> Vec<String> {
    let mut iterators = Vec::new();
    while let Some(block) = items.iter().find(|item| item.is_block() && item.extent().covers(span))
    {
        if let Some(dynamic) = block.dynamic_blocks().next()
            && dynamic.generated().any(|content| content.extent().covers(span))
        {
            iterators.push(dynamic.iterator.to_string());
        }
        items = block.items().iter().collect();
    }
    iterators.retain(|name| hcl_edit::Ident::try_new(name).is_ok());
    iterators
}
