//! Decoding of compositions.
//!
//! ```hcl
//! composition {
//!   member "proxy" {
//!     via = source.target
//!     match { type = "proxy" }
//!   }
//! }
//! ```

use super::bodies::is_wrong_count_of;
use super::decoder::{CheckedBody, FileDecoder, LintCode};
use super::{Composition, Member};
use crate::diagnostic::edit::Edit;
use crate::languages::rootform::typing::PathPosition;
use crate::messages::{duplicate_definition, invalid_composition, invalid_label};
use crate::schema;
use crate::span::Name;
use crate::syntax::document::Block;
use crate::syntax::duplicates::for_each_twice;
use crate::text::to_identifier;

const INVALID_COMPOSITION: LintCode =
    LintCode::new(invalid_composition::NAME, invalid_composition::CODE);

impl<'t> FileDecoder<'_, 't> {
    pub(super) fn decode_composition(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Composition<'t> {
        let body = self.check_block(declared, block, |fault, diagnostic| {
            if is_wrong_count_of(fault, "member") {
                return Some(INVALID_COMPOSITION.assign(diagnostic));
            }
            Some(diagnostic)
        });

        let first_diagnostic = self.diagnostics.len();
        let members: Vec<Member> = body
            .blocks
            .iter()
            .map(|(declared, block)| self.decode_member(declared, block))
            .collect();

        self.extend_renames(first_diagnostic, &body, &members);
        self.check_unique_members(&members);
        self.check_member_order(&body, &members);
        Composition { members }
    }

    fn decode_member(&mut self, declared: &'static schema::Block, block: &Block<'t>) -> Member<'t> {
        let name = self.decode_label(block);
        let body = self.check_block_with_match(declared, block, INVALID_COMPOSITION);
        let via = self.path_field(&body, "via", PathPosition::Member);
        let matching = self.decode_match(&body, INVALID_COMPOSITION);
        Member { header: block.header, span: block.span, name, via, matching }
    }

    /// Extends each fix that renames a member, so that it also renames the member in paths.
    ///
    /// The diagnostics of the members start at the index `first_diagnostic`.
    fn extend_renames(
        &mut self,
        first_diagnostic: usize,
        body: &CheckedBody<'t>,
        members: &[Member<'t>],
    ) {
        for diagnostic in &mut self.diagnostics[first_diagnostic..] {
            if diagnostic.lint != invalid_label::NAME {
                continue;
            }
            let Some(fix) = &mut diagnostic.fix else { continue };

            let mut labels = body.blocks.iter().flat_map(|(_, block)| &block.labels);
            let Some(label) = labels.find(|label| label.span == diagnostic.span) else { continue };
            let Some(new_name) = to_identifier(&label.text) else { continue };

            for name in members.iter().filter_map(Member::dependency) {
                if name.text == label.text {
                    fix.edits.push(Edit::replace(name.span, &new_name));
                }
            }
        }
    }

    fn check_unique_members(&mut self, members: &[Member<'t>]) {
        let names: Vec<_> = members
            .iter()
            .filter_map(|member| Some((&member.name.as_ref()?.text, member.header)))
            .collect();

        for_each_twice(&names, |name, first, again| {
            self.push(
                duplicate_definition::duplicate(again, "member", name, first)
                    .code(duplicate_definition::CODE),
            );
        });
    }
}

impl<'t> Member<'t> {
    /// Returns the member that the path starts at, such as `proxy` in `via = member.proxy.url_map`.
    pub(super) fn dependency(&self) -> Option<&Name<'t>> {
        self.via.as_ref()?.value.path.as_ref()?.member.as_ref()
    }
}
