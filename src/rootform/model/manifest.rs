//! Decoding of manifests: `dialect` blocks with their providers, and `policy_pack` blocks.

use super::bodies::unchanged;
use super::decoder::Decoder;
use super::{Field, Manifest};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::messages::limit_exceeded::{self, Limit};
use crate::messages::{
    duplicate_definition, invalid_provider, invalid_value, legacy_syntax, reserved_owner,
};
use crate::rootform::builtins;
use crate::rootform::typing::{Static, Written};
use crate::rootform::value::{MAX_STRING, constraint_fault, provider_fault, version_fault};
use crate::schema;
use crate::schema::match_body::{BodyContents, Fault};
use crate::span::{Name, Span};
use crate::syntax::document::Block;
use crate::version::{Clause, Constraint, Operator};
use std::collections::HashMap;

impl<'t> Decoder<'_, 't> {
    pub(super) fn dialect(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Manifest<'t> {
        let name = self.label(block);
        let reserved = |name: &Name| name.text == builtins::OWNER;
        let is_reserved = name.as_ref().is_some_and(reserved);
        if let Some(name) = name.as_ref().filter(|_| is_reserved) {
            self.push(reserved_owner::reserved(name.span));
        }

        let mut legacy = Vec::new();
        let found = self.check_block(declared, block, |fault, diagnostic| match fault {
            Fault::UnknownBlock(block) if block.block_type.text == "requires" => {
                legacy.push(block.clone());
                None
            }
            Fault::WrongLabels(block, _) if block.labels.is_empty() => {
                Some(diagnostic.help(invalid_provider::LABEL_HELP))
            }
            _ => Some(diagnostic),
        });
        for block in &legacy {
            self.push(self.legacy_requires(block));
        }

        let version = self.version(&found);
        let mut providers = Vec::new();
        for (declared, block) in &found.blocks {
            providers.extend(self.provider(declared, block));
        }
        self.unique_providers(&providers);

        let names_provider = found.mentions("provider");
        let header = block.header;
        let span = block.span;
        let name = name.filter(|_| !is_reserved);
        Manifest { header, span, name, is_reserved, version, names_provider }
    }

    pub(super) fn pack(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Manifest<'t> {
        let name = self.label(block);
        let mut requires = Vec::new();
        let mut policies = Vec::new();
        let found = self.check_block(declared, block, |fault, diagnostic| {
            match fault {
                Fault::UnknownBlock(old) if old.block_type.text == "requires" => {
                    requires.push(old.clone());
                }
                Fault::UnknownBlock(old) if old.block_type.text == "policy" => {
                    policies.push(old.clone());
                }
                _ => return Some(diagnostic),
            }
            None
        });

        for block in &requires {
            self.push(self.legacy_requires(block));
        }
        if let Some(first) = policies.first() {
            let edits = self.move_policies(block, &policies);
            self.push(legacy_syntax::nested_policies(first.block_type.span, edits));
        }

        let version = self.version(&found).filter(|field| self.is_short(&field.value));
        let header = block.header;
        let span = block.span;
        Manifest { header, span, name, is_reserved: false, version, names_provider: false }
    }

    /// Checks whether the version of a policy pack is within the limit for strings, and reports it
    /// if not. Other strings of a policy pack have lower limits.
    fn is_short(&mut self, version: &Static<'t>) -> bool {
        let length = version.value.len();
        if length > MAX_STRING {
            let limit = Limit { what: "`version`", unit: "bytes", max: MAX_STRING };
            let code = invalid_value::CODE;
            self.push(limit_exceeded::exceeded(version.span, &limit, Some(length), code));
        }
        length <= MAX_STRING
    }

    /// Returns the version of a dialect or a policy pack, or reports it if it is invalid.
    fn version(&mut self, found: &BodyContents<'t, 'static>) -> Option<Field<Static<'t>>> {
        let field = self.static_field(found, "version")?;
        let Some(reason) = version_fault(&field.value.value) else { return Some(field) };
        self.push(invalid_value::version(field.value.span, &field.value.value, reason));
        None
    }

    /// Checks a `provider` block. Returns its source address and its header.
    fn provider(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Option<(Name<'t>, Span)> {
        let mut source = None;
        if let [label] = block.labels.as_slice() {
            match provider_fault(&label.text) {
                None => source = Some(label.clone()),
                Some(reason) => {
                    self.push(invalid_provider::address(label.span, &label.text, &reason));
                }
            }
        }

        let found = self.check_block(declared, block, unchanged);
        if let Some(field) = self.static_field(&found, "version") {
            self.diagnostics.extend(check_constraint(&field.value));
        }
        source.map(|source| (source, block.header))
    }

    fn unique_providers(&mut self, providers: &[(Name<'t>, Span)]) {
        let mut seen = HashMap::new();
        for (source, header) in providers {
            let key = address(&source.text);
            if let Some(&first) = seen.get(&key) {
                let name = &source.text;
                self.push(duplicate_definition::duplicate(*header, "provider", name, first));
            } else {
                seen.insert(key, *header);
            }
        }
    }
}

/// Returns what is wrong with the `version` of a provider.
fn check_constraint(value: &Static<'_>) -> Option<Diagnostic> {
    let text = value.value.trim();
    let Some(reason) = constraint_fault(&value.value) else {
        let is_contradictory = Constraint::parse(text).is_ok_and(|all| all.is_contradictory());
        return is_contradictory.then(|| invalid_provider::contradictory(value.span, text));
    };
    Some(if version_fault(text).is_none() && value.written == Written::Quoted {
        invalid_provider::version_only(value.span, text, value.inner())
    } else {
        let complete = with_all_numbers(text).filter(|_| value.written == Written::Quoted);
        let fix = complete.map(|text| {
            Fix::risky(format!("write `{text}`"), [Edit::replace(value.inner(), text)])
        });
        invalid_provider::constraint(value.span, reason).fix_if_any(fix)
    })
}

/// Returns a constraint of Terraform in the form of Rootform, with the same meaning.
fn with_all_numbers(text: &str) -> Option<String> {
    let mut clauses = Vec::new();
    for clause in Constraint::parse(text).ok()?.clauses {
        // `~> 6.0.0` would exclude 6.1, which `~> 6.0` allows.
        clauses.push(if clause.operator == Operator::Pessimistic && clause.precision < 3 {
            format!(">= {}, < {}.0.0", clause.version, clause.version.major.checked_add(1)?)
        } else {
            Clause { precision: 3, ..clause }.to_string()
        });
    }
    Some(clauses.join(", ")).filter(|complete| constraint_fault(complete).is_none())
}

/// Returns the normalized address of a provider. The default host is the public registry.
fn address(source: &str) -> String {
    let source = source.to_lowercase();
    if source.matches('/').count() == 1 {
        format!("registry.terraform.io/{source}")
    } else {
        source
    }
}
