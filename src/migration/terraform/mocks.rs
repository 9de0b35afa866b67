//! Updates the mocks and overrides in the tests that run a module. Otherwise, a renamed attribute would get
//! a random value in these tests.
//!
//! ```hcl
//! mock_resource "aws_db_instance" {
//!   defaults = { name = "shop" } # becomes `db_name = "shop"`
//! }
//! ```
//!
//! A `mock_resource` applies to a whole type, and an `override_resource` to the address in its `target`. Both count
//! as *mocks* here. A mock is *shared* if it may also apply to a resource other than the migrated resource.

use super::MigrationFixer;
use super::mock_edits::ResourceMock;
use super::patch::EditsByFile;
use super::test_files::{MockFile, find_mock_files};
use super::use_index::{attribute_names, selected_resource};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::TestProblem;
use crate::languages::terraform::constructs::identifiers::reference_names;
use crate::languages::terraform::model::{Declaration, SymbolKind, module_directory};
use crate::migration::error::MigrationResult;
use crate::syntax::document::{BodyItems, Document, Node};
use crate::syntax::selections::{SelectionChain, Selections};

impl MigrationFixer<'_> {
    /// Returns the edits that make mocks set `new_name` to the value that they have at `path`.
    pub(super) fn rename_in_mocks(
        &self,
        resource: &Declaration,
        path: &[String],
        new_name: &str,
    ) -> MigrationResult<EditsByFile> {
        self.check_not_read_by_other_tests(resource, &path[0])?;

        let mut edits = EditsByFile::new();
        for mock in self.mocks_of(resource)? {
            let Some(values) = mock.values() else { continue };

            let unclear_mock_error = || mock.file.error(TestProblem::UnclearMock);
            let tree = values.tree().ok_or_else(unclear_mock_error)?;
            let key_edits = mock
                .rename_key(&tree, tree.expression(), path, new_name)
                .ok_or_else(unclear_mock_error)?;
            mock.add_edits(&mut edits, key_edits)?;
        }
        Ok(edits)
    }

    /// Returns the edits for the mocks of a type that is renamed. The `target` of an override is a reference, and
    /// is renamed with the other references.
    pub(super) fn rename_mocked_type(
        &self,
        data_source: &Declaration,
        new_type: &str,
    ) -> MigrationResult<EditsByFile> {
        let mut edits = EditsByFile::new();
        for mock in self.mocks_of(data_source)? {
            if mock.is_shared {
                return Err(mock.file.error(TestProblem::SharedMock));
            }
            if let Some(label) = mock.block.label() {
                let span = mock.block.document().without_quotes(label.span);
                mock.add_edits(&mut edits, vec![Edit::replace(span, new_type)])?;
            }
        }
        Ok(edits)
    }

    fn mock_files(&self) -> &[MockFile] {
        self.mock_files.get_or_init(|| find_mock_files(self.context.module, self.context.files()))
    }

    /// Refuses if a test in another directory, such as `e2e`, reads the attribute `name` of a resource. The
    /// references in such a test are not renamed.
    fn check_not_read_by_other_tests(
        &self,
        resource: &Declaration,
        name: &str,
    ) -> MigrationResult<()> {
        let module = self.context.module;
        let reads_attribute = |selection: &SelectionChain| {
            let Some(selected) = selected_resource(selection, module) else { return false };
            selected.id == resource.id
                && attribute_names(selection, resource)
                    .first()
                    .is_some_and(|first| first.text == name)
        };

        for file in self.mock_files() {
            if module_directory(&file.path, self.context.files()) == module.directory {
                continue;
            }

            // `mocks_of` refuses an invalid file that mentions the type.
            let Some(document) = file.parsed.valid_document() else { continue };
            if Selections::with_name(document, name).may_have(reads_attribute) {
                let reference = format!("{}.{name}", resource.symbol.address);
                return Err(file.error(TestProblem::ReadsFromOtherDirectory { reference }));
            }
        }
        Ok(())
    }

    /// Checks whether a test mocks or overrides a resource.
    pub(super) fn is_mocked(&self, resource: &Declaration) -> MigrationResult<bool> {
        Ok(!self.mocks_of(resource)?.is_empty())
    }

    /// Checks whether a test has a `mock_provider` block for the provider of a resource.
    pub(super) fn has_mocked_provider(&self, resource: &Declaration) -> bool {
        let tests = self.mock_files().iter().filter_map(|file| file.parsed.valid_document());
        tests
            .flat_map(|test| test.top_level().blocks("mock_provider", 1))
            .filter_map(Node::label)
            .any(|label| resource.provider_name() == Some(&label.text))
    }

    /// Returns the mocks of a resource. Refuses if a file that may have such a mock cannot be read.
    fn mocks_of(&self, resource: &Declaration) -> MigrationResult<Vec<ResourceMock<'_>>> {
        let type_name = resource.symbol.type_name().unwrap_or_default();

        let mut mocks = Vec::new();
        for file in self.mock_files() {
            let Some(document) = document_mentioning(file, type_name)? else { continue };

            for block in mock_blocks(document.top_level(), resource.symbol.kind) {
                if let Some(label) = block.label() {
                    // mock_resource "aws_db_instance" { … }
                    if label.text == type_name {
                        let is_shared = !file.is_exclusive || self.may_share_type(resource);
                        mocks.push(ResourceMock { file, block, is_shared });
                    }
                } else if may_override(block, resource, file)? {
                    // override_resource { target = aws_db_instance.main }
                    mocks.push(ResourceMock { file, block, is_shared: !file.is_exclusive });
                }
            }
        }
        Ok(mocks)
    }

    /// Checks whether the module, or a module that it calls, may have another resource of the same type.
    fn may_share_type(&self, resource: &Declaration) -> bool {
        let has_same_type = |other: &Declaration| {
            other.symbol.kind == resource.symbol.kind
                && other.symbol.type_name() == resource.symbol.type_name()
        };

        let declarations = &self.context.module.declarations;
        declarations
            .iter()
            .filter(|other| other.id != resource.id)
            .any(|other| other.call().is_some() || has_same_type(other))
    }
}

/// Returns the document of a file, unless it cannot have a mock for a type. Refuses if it cannot be edited.
fn document_mentioning<'f>(
    file: &'f MockFile,
    type_name: &str,
) -> MigrationResult<Option<Document<'f>>> {
    let text = &file.parsed.text;
    let document = file.parsed.valid_document();

    // A test that is encrypted as a whole has no code to search. SOPS puts it into a JSON object.
    let lacks_blocks = !text.contains('{') || text.trim_start().starts_with('{');
    if document.is_none() && lacks_blocks {
        return Err(file.error(TestProblem::UnreadableMock));
    }

    // This search only skips files that cannot matter.
    if !text.contains(type_name) {
        return Ok(None);
    }

    match document {
        Some(document) if !document.is_json() => Ok(Some(document)),
        _ => Err(file.error(TestProblem::UnreadableMock)),
    }
}

/// Returns the mocks and the overrides for resources of a kind, at any depth.
fn mock_blocks(items: BodyItems<'_>, kind: SymbolKind) -> Vec<Node<'_>> {
    let block_types = if kind == SymbolKind::Data {
        ["mock_data", "override_data"]
    } else {
        ["mock_resource", "override_resource"]
    };

    let mut blocks = Vec::new();
    for block in items.iter().filter(|item| item.is_block()) {
        if block_types.contains(&&*block.name()) {
            blocks.push(block);
        } else {
            blocks.extend(mock_blocks(block.items(), kind));
        }
    }
    blocks
}

/// Checks whether the `target` of an override may be a resource. Refuses if the target cannot be read.
fn may_override(block: Node<'_>, resource: &Declaration, file: &MockFile) -> MigrationResult<bool> {
    let Some(target) = override_target(block) else {
        return Err(file.error(TestProblem::UnreadableMock));
    };

    // The test of a caller has `target = module.database.aws_db_instance.main`.
    let address = &*resource.symbol.address;
    Ok(target == address || (!file.is_exclusive && target.ends_with(&format!(".{address}"))))
}

fn override_target(block: Node<'_>) -> Option<String> {
    let tree = block.attribute("target")?.tree()?;
    Some(reference_names(tree.expression())?.join("."))
}
