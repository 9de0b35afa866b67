//! Moves data sources off the archived `template` provider, without changing the text that they render.
//!
//! ```hcl
//! data "template_file" "boot" {         # locals {
//!   template = file("boot.tpl")         #   boot = templatefile("boot.tpl", { port = tostring(var.port) })
//!   vars     = { port = var.port }      # }
//! }
//! ```
//!
//! | File | Job |
//! | --- | --- |
//! | [`local_value`] | writes the local value |
//! | [`rendering`] | decides whether `templatefile` renders the same text |
//! | [`readers`] | rewrites the references, and checks that they can take the new value |
//! | [`cloudinit`] | turns `template_cloudinit_config` into `cloudinit_config` |

mod cloudinit;
mod local_value;
mod readers;
mod rendering;

use super::patch::MigrationPatch;
use super::{FixTarget, MigrationFixer, check_only_definition};
use crate::diagnostic::refusal::{MigrationRefusal, TemplateProblem};
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::migration::error::{MigrationError, MigrationResult};
use crate::syntax::document::Node;

impl<'a> MigrationFixer<'a> {
    /// Returns the patch for a target that is one of the provider's types.
    pub(super) fn patch_archived_type(
        &self,
        target: &FixTarget<'a>,
    ) -> Option<MigrationResult<MigrationPatch>> {
        let declaration =
            target.resource().filter(|_| target.is_block_type() && target.is_deprecated())?;
        let patch = match declaration.symbol.type_name()? {
            "template_file" => Self::patch_template_file,
            "template_cloudinit_config" => Self::patch_cloudinit_config,
            _ => return None,
        };
        Some(
            self.check_replaceable(declaration, target.block)
                .and_then(|()| patch(self, declaration, target.block)),
        )
    }

    /// Refuses unless a declaration is a data source that only its `block` defines.
    fn check_replaceable(&self, declaration: &Declaration, block: Node<'_>) -> MigrationResult<()> {
        self.check_rewritable(block.file, block.header())?;
        check_only_definition(declaration, self.context)?;

        if declaration.symbol.kind != SymbolKind::Data {
            Err(MigrationError::new(MigrationRefusal::WouldBeReplaced))
        } else if self.context.may_be_for_0_11() {
            Err(refusal(TemplateProblem::OldTerraform))
        } else if let Some(provider) = block.attribute("provider") {
            Err(refusal_at(provider, TemplateProblem::ExplicitProvider))
        } else if self.is_mocked(declaration)? || self.has_mocked_provider(declaration) {
            Err(refusal(TemplateProblem::Mocked))
        } else {
            Ok(())
        }
    }
}

fn refusal(problem: TemplateProblem) -> MigrationError {
    MigrationError::new(MigrationRefusal::from(problem))
}

fn refusal_at(item: Node<'_>, problem: TemplateProblem) -> MigrationError {
    MigrationError::at(item.file, item.name_span(), MigrationRefusal::from(problem))
}
