//! Decoding of manifests: the `dialect` or `policy_pack` block of a source root.

use super::decoder::{CheckedBody, FileDecoder};
use super::{Field, Manifest};
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::builtins;
use crate::languages::rootform::typing::Static;
use crate::languages::rootform::value::{MAX_STRING, version_fault};
use crate::messages::limit_exceeded::{self, RootformLimit};
use crate::messages::{invalid_provider, invalid_value, legacy_syntax, reserved_owner};
use crate::schema;
use crate::schema::match_body::Fault;
use crate::syntax::document::Block;

impl<'t> FileDecoder<'_, 't> {
    pub(super) fn decode_dialect(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Manifest<'t> {
        let mut name = self.decode_label(block);
        let reserved_name = name.take_if(|name| name.text == builtins::OWNER);
        if let Some(reserved_name) = &reserved_name {
            self.push(reserved_owner::reserved(reserved_name.span));
        }

        let body = self.check_dialect_body(declared, block);
        let version = self.decode_version(&body);
        self.check_providers(&body);

        Manifest {
            header: block.header,
            span: block.span,
            name,
            is_reserved: reserved_name.is_some(),
            version,
            names_provider: body.mentions("provider"),
        }
    }

    pub(super) fn decode_pack(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Manifest<'t> {
        let name = self.decode_label(block);
        let body = self.check_pack_body(declared, block);
        let version = self.decode_pack_version(&body);

        Manifest {
            header: block.header,
            span: block.span,
            name,
            is_reserved: false,
            version,
            names_provider: false,
        }
    }

    /// Checks the body of a dialect, and reports `requires` as legacy syntax.
    fn check_dialect_body(
        &mut self,
        declared: &'static schema::Block,
        dialect: &Block<'t>,
    ) -> CheckedBody<'t> {
        let mut requires_blocks = Vec::new();
        let body = self.check_block(declared, dialect, |fault, diagnostic| match fault {
            Fault::UnknownBlock(block) if block.block_type.text == "requires" => {
                requires_blocks.push(block.clone());
                None
            }
            // `provider {` without an address
            Fault::WrongLabels(block, _) if block.labels.is_empty() => {
                Some(diagnostic.help(invalid_provider::LABEL_HELP))
            }
            _ => Some(diagnostic),
        });

        for block in &requires_blocks {
            self.push(self.legacy_requires(block));
        }
        body
    }

    /// Checks the body of a policy pack, and reports `requires` and nested policies as legacy syntax.
    fn check_pack_body(
        &mut self,
        declared: &'static schema::Block,
        pack: &Block<'t>,
    ) -> CheckedBody<'t> {
        let mut requires_blocks = Vec::new();
        let mut nested_policies = Vec::new();
        let body = self.check_block(declared, pack, |fault, diagnostic| match fault {
            Fault::UnknownBlock(block) if block.block_type.text == "requires" => {
                requires_blocks.push(block.clone());
                None
            }
            Fault::UnknownBlock(block) if block.block_type.text == "policy" => {
                nested_policies.push(block.clone());
                None
            }
            _ => Some(diagnostic),
        });

        for block in &requires_blocks {
            self.push(self.legacy_requires(block));
        }
        if let Some(first) = nested_policies.first() {
            let edits = self.move_policies(pack, &nested_policies);
            self.push(legacy_syntax::nested_policies(first.block_type.span, edits));
        }
        body
    }

    /// Returns the `version` of a manifest, or reports it if it is invalid.
    fn decode_version(&mut self, body: &CheckedBody<'t>) -> Option<Field<Static<'t>>> {
        let first_diagnostic = self.diagnostics.len();
        let field = self.string_field(body, "version");

        if let Some(Field { value: version, .. }) = &field {
            let Some(reason) = version_fault(&version.value) else { return field };
            self.push(invalid_value::version(version.span, &version.value, reason));
        }

        // Quotes alone don't repair `version = 1.0`.
        let span = body.attribute("version")?.value.span();
        if let Some(version) = completed_version(&self.text()[span.range()])
            && let Some(diagnostic) = self.diagnostics.get_mut(first_diagnostic)
        {
            let string = format!("\"{version}\"");
            diagnostic.set_fix(Fix::unsafe_edits(
                format!("write `{string}`"),
                [Edit::replace(span, string)],
            ));
        }
        None
    }

    /// Like [`Self::decode_version`], and also applies the limit for the strings of a policy pack.
    /// The other strings of a pack have lower limits, so only the version can exceed it.
    fn decode_pack_version(&mut self, body: &CheckedBody<'t>) -> Option<Field<Static<'t>>> {
        let field = self.decode_version(body)?;

        let version = &field.value;
        let length = version.value.len();
        if length > MAX_STRING {
            let limit = RootformLimit { subject: "`version`", unit: "bytes", max: MAX_STRING };
            self.push(limit_exceeded::exceeded(
                version.span,
                &limit,
                Some(length),
                invalid_value::CODE,
            ));
            return None;
        }
        Some(field)
    }
}

/// Returns the version that `source` stands for: `1.0.0` for `1.0`, `"1.0"`, and `"v1.0.0"`. Unlike in a constraint, a
/// missing number can only be zero.
fn completed_version(source: &str) -> Option<String> {
    let numbers = source.trim_matches('"').trim_start_matches(['v', 'V']);
    let missing = 3_usize.checked_sub(numbers.split('.').count())?;

    let version = format!("{numbers}{}", ".0".repeat(missing));
    version_fault(&version).is_none().then_some(version)
}
