//! Checks that the labels of blocks and the aliases of providers are valid names.

use super::GrammarRules;
use crate::diagnostic::Assumptions;
use crate::messages::invalid_label::invalid_name;
use crate::span::Name;
use crate::syntax::document::{Attribute, Block};

/// Names that a variable cannot have, because they have a meaning in a `module` block.
pub(crate) const RESERVED_VARIABLE_NAMES: [&str; 10] = [
    "_",
    "count",
    "depends_on",
    "for_each",
    "lifecycle",
    "locals",
    "provider",
    "providers",
    "source",
    "version",
];

/// Checks whether `name` can be the namespace or the type of a provider: words and digits, separated by single
/// dashes, as in `google-beta`.
pub(crate) fn is_provider_name(name: &str) -> bool {
    let is_valid = |byte: u8| byte.is_ascii_alphanumeric() || !byte.is_ascii();
    name.split('-').all(|word| !word.is_empty() && word.bytes().all(is_valid))
}

impl<'t> GrammarRules<'_, 't> {
    pub(super) fn check_labels(&mut self, block: &Block<'t>) {
        for label in &block.labels {
            match &*block.block_type.text {
                "provider" | "provider_meta" | "mock_provider" => self.check_provider_name(label),
                "variable" if RESERVED_VARIABLE_NAMES.contains(&&*label.text) => {
                    let reason = "it is reserved in `module` blocks";
                    let help = format!("choose another name, such as `app_{}`", label.text);
                    self.report(invalid_name(label, "variable", reason).help(help));
                }
                // These labels select a type, and do not define a name.
                "backend" | "provisioner" | "dynamic" => {}
                block_type => self.check_identifier(label, block_type),
            }
        }
    }

    pub(super) fn check_alias(&mut self, attribute: &Attribute<'t>) {
        self.check_constant(attribute);
        if let Some(alias) = attribute.value.string(self.document.text()) {
            self.check_identifier(&alias, "alias");
        }
    }

    /// Reports a name that is not an identifier. `keyword` introduces the name, as `variable` or `alias` does.
    fn check_identifier(&mut self, name: &Name<'_>, keyword: &str) {
        let is_valid =
            |byte: u8| byte.is_ascii_alphanumeric() || !byte.is_ascii() || b"_-".contains(&byte);
        let reason = match name.text.as_bytes() {
            [] | [b'0'..=b'9' | b'-', ..] => "it must start with a letter or `_`",
            bytes if bytes.iter().copied().all(is_valid) => return,
            _ => "only letters, digits, `_` and `-` are allowed",
        };

        // Releases before Terraform 1.7 accept any name for a `run` block.
        let assumptions =
            if keyword == "run" { Assumptions::TERRAFORM_1_7 } else { Assumptions::empty() };
        self.report(invalid_name(name, keyword, reason).given(assumptions));
    }

    pub(super) fn check_provider_name(&mut self, name: &Name<'_>) {
        if !is_provider_name(&name.text) || name.text.contains(char::is_uppercase) {
            let reason = "expected lower-case words and digits, separated by `-`";

            // provider "hashicorp/aws" {}
            let local_name = name.text.rsplit('/').next().unwrap_or_default().to_lowercase();
            let mut diagnostic = invalid_name(name, "provider", reason);
            if is_provider_name(&local_name) {
                diagnostic = diagnostic.write(self.document.without_quotes(name.span), &local_name);
            }
            self.report(diagnostic);
        }
    }
}
