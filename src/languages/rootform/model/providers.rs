//! Checks of the `provider` blocks of a dialect.
//!
//! ```hcl
//! provider "hashicorp/aws" {
//!   version = ">= 6.0.0, < 7.0.0"
//! }
//! ```

use super::decoder::{CheckedBody, FileDecoder};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::typing::{Static, Written};
use crate::languages::rootform::value::{constraint_fault, provider_fault, version_fault};
use crate::messages::{duplicate_definition, invalid_provider};
use crate::providers::built_in_named;
use crate::schema::match_body::Fault;
use crate::span::{Name, Span};
use crate::syntax::document::Block;
use crate::version::{VersionClause, VersionConstraint, VersionOperator};
use std::collections::HashMap;

impl<'t> FileDecoder<'_, 't> {
    /// Checks the addresses and the version constraints of the providers in the body of a dialect.
    pub(super) fn check_providers(&mut self, dialect: &CheckedBody<'t>) {
        let mut providers = Vec::new();
        for (declared, block) in &dialect.blocks {
            let mut source = None;
            let body = self.check_block(declared, block, |fault, diagnostic| match fault {
                // `provider "aws" { source = "hashicorp/aws" }`, as in Terraform
                Fault::UnknownAttribute(attribute) if attribute.name.text == "source" => {
                    source = Some((attribute.value, diagnostic));
                    None
                }
                _ => Some(diagnostic),
            });

            if let Some((value, unknown_attribute)) = source {
                let address = value.string(self.text()).map(|string| string.text);
                let address = address.filter(|address| provider_fault(address).is_none());
                let help = invalid_provider::source_help(address.as_deref());

                // An invalid label is a part of the same mistake.
                self.push(check_address(block).unwrap_or(unknown_attribute).help(help));
            } else if let Some(diagnostic) = check_address(block) {
                self.push(diagnostic.fix_if_any(add_namespace(&block.labels[0])));
            }

            if let [label] = block.labels.as_slice()
                && provider_fault(&label.text).is_none()
            {
                providers.push((label, block.header));
            }
            self.check_provider_version(&body);
        }
        self.check_unique_providers(&providers);
    }

    /// Reports repeated providers, given the address and the header of each block.
    fn check_unique_providers(&mut self, providers: &[(&Name<'t>, Span)]) {
        let mut first_headers = HashMap::new();
        for &(address, header) in providers {
            let normalized = normalize_address(&address.text);
            if let Some(&first) = first_headers.get(&normalized) {
                let diagnostic =
                    duplicate_definition::duplicate(header, "provider", &address.text, first);
                self.push(diagnostic.code(duplicate_definition::CODE));
            } else {
                first_headers.insert(normalized, header);
            }
        }
    }

    fn check_provider_version(&mut self, provider: &CheckedBody<'t>) {
        let first_diagnostic = self.diagnostics.len();
        if let Some(version) = self.string_field(provider, "version") {
            if let Some(diagnostic) = check_constraint(&version.value) {
                self.push(diagnostic);
            }
            return;
        }

        // `version = 5.0`, `[">= 1.0.0", "< 2.0.0"]`, or `">= 1.0.0" && "< 2.0.0"`
        let Some(attribute) = provider.attribute("version") else { return };
        let span = attribute.value.span();
        let source = &self.text()[span.range()];
        let clauses = source.replace(['[', ']', '"'], "");
        if let Some(constraint) = translate_constraint(clauses.trim().trim_end_matches(','))
            && let Some(diagnostic) = self.diagnostics.get_mut(first_diagnostic)
        {
            let string = format!("\"{constraint}\"");
            let purpose = if clauses == source { " to allow only this version" } else { "" };
            let title = format!("write `{string}`{purpose}");
            diagnostic.set_fix(Fix::unsafe_edits(title, [Edit::replace(span, string)]));
        }
    }
}

/// Returns the diagnostic for a provider whose label is not an address.
fn check_address(provider: &Block<'_>) -> Option<Diagnostic> {
    let [label] = provider.labels.as_slice() else { return None };
    let reason = provider_fault(&label.text)?;
    Some(invalid_provider::address(label.span, &label.text, &reason))
}

/// Returns the fix for a `label` like `aws`, which is the name of a built-in provider.
fn add_namespace(label: &Name<'_>) -> Option<Fix> {
    let address = format!("\"{}\"", built_in_named(&label.text)?);
    Some(Fix::unsafe_edits(format!("write `{address}`"), [Edit::replace(label.span, address)]))
}

/// Returns the diagnostic for a version constraint that is invalid or allows no version.
fn check_constraint(constraint: &Static<'_>) -> Option<Diagnostic> {
    if let Some(reason) = constraint_fault(&constraint.value) {
        return Some(invalid_constraint(constraint, reason));
    }

    let text = constraint.value.trim();
    if VersionConstraint::parse(text).is_ok_and(|parsed| parsed.is_contradictory()) {
        return Some(invalid_provider::contradictory(constraint.span, text));
    }
    None
}

/// Returns the diagnostic for an invalid constraint, with a fix for forms that Terraform accepts.
fn invalid_constraint(constraint: &Static<'_>, reason: String) -> Diagnostic {
    if constraint.written != Written::Quoted {
        return invalid_provider::constraint(constraint.span, reason);
    }

    // `version = "1.4.0"`
    let text = constraint.value.trim();
    if version_fault(text).is_none() {
        return invalid_provider::version_only(constraint.span, text, constraint.inner());
    }

    // `version = "~> 6.0"`
    let fix = translate_constraint(text).map(|translation| {
        let title = format!("write `{translation}`");
        Fix::unsafe_edits(title, [Edit::replace(constraint.inner(), translation)])
    });
    invalid_provider::constraint(constraint.span, reason).fix_if_any(fix)
}

/// Translates a constraint of Terraform to Rootform, where each version has three numbers.
fn translate_constraint(text: &str) -> Option<String> {
    let text = VersionConstraint::with_commas(&text.replace("&&", " ").replace(" and ", " "))?;
    // `["1.0.0", "2.0.0"]` lists alternatives, which a constraint can't express.
    let constraint = VersionConstraint::parse(&text).ok().filter(|it| !it.is_contradictory())?;

    let mut clauses = Vec::new();
    for clause in constraint.clauses {
        // `~> 6.0.0` would exclude 6.1, which `~> 6.0` allows.
        if clause.operator == VersionOperator::Pessimistic && clause.precision < 3 {
            let next_major = clause.version.major.checked_add(1)?;
            clauses.push(format!(">= {}, < {next_major}.0.0", clause.version));
        } else {
            clauses.push(VersionClause { precision: 3, ..clause }.to_string());
        }
    }

    let translation = clauses.join(", ");
    if constraint_fault(&translation).is_some() {
        return None;
    }
    Some(translation)
}

/// Returns an address in lower case and with a host. The default host is the public registry.
fn normalize_address(address: &str) -> String {
    let address = address.to_lowercase();
    let has_host = address.matches('/').count() > 1;
    if has_host { address } else { format!("registry.terraform.io/{address}") }
}
