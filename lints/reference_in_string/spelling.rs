//! Finds the references of Terraform that the text of a string spells.

use crate::languages::terraform::model::{
    AddressForm, Declaration, Module, ReferenceRoot, ReferencedAddress,
};
use crate::languages::terraform::pass::ModuleContext;
use crate::syntax::document::Document;
use crate::syntax::token::TokenKind;
use crate::text::is_name_part;
use foldhash::HashSet;

/// Maximum number of separators in a word at which a reference is assumed to end.
const MAX_NAME_PARTS: usize = 20;

/// Returns the declaration that a text such as `aws_vpc.main.id` would refer to if it were not in quotes.
pub(super) fn spelled_symbol<'m>(module: &'m Module, text: &str) -> Option<&'m Declaration> {
    // The root is the part before the first dot, such as `var`.
    let root = &text[..memchr::memchr(b'.', text.as_bytes())?];
    if !root.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_')) {
        return None;
    }

    // Unlike the first word of a host name, the type of a resource contains a `_`.
    let is_plain_word =
        ReferenceRoot::of(root).form == AddressForm::Resource && !root.contains('_');
    if is_plain_word {
        return None;
    }

    let names = text.split('.').map(name_of_step).collect::<Option<Vec<&str>>>()?;
    let (address, attributes) = ReferencedAddress::split(&names)?;

    // The address of a resource or a module call without an attribute is often meant as its name.
    if attributes.is_empty() && !address.kind.is_named_value() {
        return None;
    }
    module.referenced(address)
}

/// Returns the attribute that a text such as `self.public_ip` would select if it were not in quotes.
pub(super) fn spelled_attribute_of_self(text: &str) -> Option<&str> {
    let steps = text.strip_prefix("self.")?.split('.');
    steps.map(name_of_step).collect::<Option<Vec<&str>>>()?.first().copied()
}

/// Returns the addresses of the declarations that any string in a module spells.
pub(crate) fn spelled_addresses<'a>(context: &ModuleContext<'a>) -> HashSet<&'a str> {
    let module = context.module;

    let mut addresses = HashSet::default();
    for document in module.file_ids().filter_map(|file| context.sources().valid_document(file)) {
        let Document::Native { text, tokens, .. } = document else {
            addresses.extend(addresses_after_dollar(module, document.text()));
            continue;
        };

        let is_text = |kind| matches!(kind, TokenKind::QuotedText | TokenKind::HeredocText);
        for string in tokens.iter().filter(|token| is_text(token.kind)) {
            // Fast path: every address has a dot, and most strings have none.
            let string = string.text(text);
            if memchr::memchr(b'.', string.as_bytes()).is_none() {
                continue;
            }

            let names = names_in_braces(string).map(|braced| braced.name).chain([string]);
            addresses.extend(
                names.filter_map(|name| Some(&*spelled_symbol(module, name)?.symbol.address)),
            );
            addresses.extend(addresses_after_dollar(module, string));
        }
    }
    addresses
}

/// Returns the addresses that follow a `$` without braces, as in `app-$var.region` or `$(local.stage)`.
fn addresses_after_dollar<'m>(module: &'m Module, text: &str) -> impl Iterator<Item = &'m str> {
    text.split('$').skip(1).flat_map(move |rest| {
        let rest = rest.trim_prefix('(');
        let word = rest.split(|c| !is_name_part(c) && c != '.').next().unwrap_or_default();

        // Nothing shows where the name ends in `$var.region-app`.
        let ends = word.match_indices(['.', '-', '_']).take(MAX_NAME_PARTS).map(|(end, _)| end);
        ends.chain([word.len()])
            .filter_map(move |end| Some(&*spelled_symbol(module, &word[..end])?.symbol.address))
    })
}

/// Returns the name in `name`, `name[0]` or `name[*]`.
fn name_of_step(step: &str) -> Option<&str> {
    let name = match step.strip_suffix(']').and_then(|step| step.split_once('[')) {
        Some((name, index)) if index == "*" || index.parse::<usize>().is_ok() => name,
        _ => step,
    };
    if hcl_edit::Ident::try_new(name).is_ok() { Some(name) } else { None }
}

/// A text in single braces without a `$` or `%` before them, such as `{var.zone}`.
pub(super) struct BracedName<'a> {
    /// The offset of the `{` in the searched source.
    pub(super) offset: usize,
    /// The text between the braces.
    pub(super) name: &'a str,
}

/// Returns the texts in braces that only have the characters of a reference.
pub(super) fn names_in_braces(source: &str) -> impl Iterator<Item = BracedName<'_>> {
    memchr::memchr_iter(b'{', source.as_bytes()).filter_map(|offset| braced_name_at(source, offset))
}

fn braced_name_at(source: &str, offset: usize) -> Option<BracedName<'_>> {
    let rest = &source[offset + 1..];
    if !rest.starts_with(char::is_alphabetic) {
        return None;
    }

    // `${a}` and `%{if a}` are evaluated, and `{{a}}` is for another template language.
    if source[..offset].ends_with(['$', '%', '{']) {
        return None;
    }

    let length = rest.find(|c: char| !c.is_alphanumeric() && !"._-[]*".contains(c))?;
    let (name, after_name) = rest.split_at(length);
    if !after_name.starts_with('}') {
        return None;
    }
    Some(BracedName { offset, name })
}
