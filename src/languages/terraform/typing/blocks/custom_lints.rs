//! Finds the blocks of a module that custom lints check.

use crate::id::{FileId, Id};
use crate::languages::lint_files::custom::{BlockSchema, BlockWithSchema, CustomCheck};
use crate::languages::terraform::grammar;
use crate::languages::terraform::model::{Declaration, ModuleSources};
use crate::languages::terraform::typing::Typing;
use crate::schema::built_in::BuiltIn;
use crate::source::file_types::Role;
use foldhash::HashMap;

/// A top-level block that the pattern of a custom lint may match.
pub(crate) struct CustomLintSubject<'m> {
    pub(crate) block: BlockWithSchema<'m>,
    /// The declaration of the block. Blocks such as `moved` have none.
    pub(crate) declaration: Option<&'m Declaration>,
}

impl Typing {
    /// Returns the top-level blocks of the module's own files that a pattern of a custom lint can match,
    /// after override files are applied.
    pub(crate) fn custom_lint_subjects<'m>(
        &'m self,
        check: &CustomCheck<'_>,
        sources: &'m ModuleSources<'m>,
    ) -> Vec<CustomLintSubject<'m>> {
        let module = sources.module;
        let declarations_by_header: HashMap<_, _> = module
            .declarations
            .iter()
            .map(|declaration| ((declaration.file, declaration.header), declaration))
            .collect();

        let mut subjects = Vec::new();
        for (file_id, file) in FileId::enumerate(&module.files) {
            if !file.is_own() {
                continue;
            }

            // The items of an override file are merged into the blocks that they override.
            if file.role == Role::Override {
                continue;
            }
            let Some(document) = sources.valid_document(file_id) else { continue };

            let schema = BlockSchema::of(grammar::grammar_of_file(&file.path).map(BuiltIn::root));
            for mut block in check.blocks(document.top_level_of_file(file_id), schema) {
                let declaration =
                    declarations_by_header.get(&(file_id, block.node.header())).copied();
                if let Some(declaration) = declaration {
                    block.schema.member = self.resource_schema(declaration);
                    if !declaration.overrides.is_empty() {
                        block.items = sources.items(declaration);
                    }
                }
                subjects.push(CustomLintSubject { block, declaration });
            }
        }
        subjects
    }
}
