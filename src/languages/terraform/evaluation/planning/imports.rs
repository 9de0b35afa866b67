//! Reports an `import` into an instance that an environment does not create.
//!
//! ```hcl
//! resource "aws_eip" "nat" {
//!   count = var.has_nat ? 1 : 0
//! }
//!
//! import {
//!   to = aws_eip.nat[0] # fails with `has_nat = false`
//!   id = "eipalloc-1"
//! }
//! ```

use super::instances::BlockInstances;
use super::planner::Planner;
use super::visit::DeclarationVisit;
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::model::ModuleFile;
use crate::languages::terraform::typing::blocks::bodies::ImportedInstance;
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::semantic::types::Type;

impl Planner<'_> {
    /// Checks the imports into the declaration of a `visit`, which has these `instances` in the scenario.
    pub(super) fn check_imports(
        &mut self,
        visit: &DeclarationVisit<'_>,
        instances: &BlockInstances,
    ) {
        let is_in_root_module = visit.scenario.callers.is_empty() && !visit.scenario.is_made_up();
        if self.purpose != EvaluationPurpose::Mistakes || !is_in_root_module {
            return;
        }
        let repetition = match instances {
            BlockInstances::Count(count) => Type::count(*count),
            BlockInstances::ForEach(collection) => collection.clone(),
            _ => return,
        };

        let facts = self.facts;
        let imports = self.imported_instances.get_or_init(|| {
            let blocks = facts.sources.blocks("import", ModuleFile::is_primary);
            blocks
                .into_iter()
                .filter_map(|block| ImportedInstance::of(block, facts.module))
                .collect()
        });
        let mistakes: Vec<_> = imports
            .iter()
            .filter(|import| import.target == visit.declaration.id)
            .filter_map(|import| {
                let diagnostic = import.check(&repetition, facts.module)?;
                Some((ValueFinding::new(import.file, diagnostic), import.repetition(&facts)?))
            })
            .collect();

        for (finding, cause) in mistakes {
            self.report_caused_by(finding, cause, visit);
        }
    }
}
