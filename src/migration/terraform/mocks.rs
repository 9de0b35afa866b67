//! Updates the mocks and overrides in the tests that run a module. Without that, a renamed attribute would get
//! a random value there.

use super::Fixer;
use super::patch::Edits;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{MigrationRefusal, TestProblem};
use crate::languages::{FileType, Semantics};
use crate::migration::error::{Attempt, MigrationError};
use crate::migration::setting::line_start;
use crate::source::text::{indent_at, line_break};
use crate::syntax::document::{Items, Node, ValueTree};
use crate::syntax::parse::{key_name, unwrapped};
use crate::terraform::identifiers::reference_names;
use crate::terraform::model::{
    Declaration, FileReferences, Module, Role, SymbolKind, callers, module_directory, reachable,
};
use crate::terraform::pass::is_written_by_hand;
use crate::text::find_word;
use foldhash::HashSet;
use hcl_edit::expr::Expression;
use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The paths of all tests and files of mocks in a repository.
#[derive(PartialEq, Eq)]
struct AllTests(Vec<PathBuf>);

impl Derived for AllTests {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(repository: &Path, files: Files<'_>) -> Self {
        let tree = files.tree(repository);
        let terraform = tree
            .files()
            .filter(|entry| entry.file_type.map(FileType::semantics) == Some(Semantics::Terraform));
        let tests = terraform.filter(|entry| Role::of_file(&entry.path) == Role::Test);
        Self(tests.map(|entry| entry.path.clone()).collect())
    }
}

/// A file whose mocks may apply to the module.
pub(super) struct TestFile {
    path: PathBuf,
    parsed: Arc<ParsedFile>,
    /// Whether it only runs this module, and runs it directly.
    is_own: bool,
}

impl TestFile {
    /// Returns a refusal that is due to this file, which may not be one of the module.
    fn refusal(&self, problem: TestProblem) -> MigrationError {
        let name = self.path.file_name().unwrap_or_default().display();
        MigrationError::new(MigrationRefusal::Test { file_name: name.to_string(), problem })
    }
}

/// A block that gives values to a resource.
struct Mock<'t> {
    file: &'t TestFile,
    block: Node<'t>,
    /// Whether it may also apply to other resources, which may still need the old names.
    is_shared: bool,
}

impl Fixer<'_> {
    /// Returns the edits that make mocks set `new_name` to the value that they have at `path`.
    pub(super) fn edits_of_mocks(
        &self,
        resource: &Declaration,
        path: &[String],
        new_name: &str,
    ) -> Attempt<Edits> {
        // The references in a test of another directory, such as `e2e`, are not renamed.
        let reference = format!("{}.{}", resource.symbol.address, path[0]);
        let is_foreign = |file: &&TestFile| {
            module_directory(&file.path, self.context.files()) != self.context.module.directory
        };
        let mut foreign =
            self.test_files.get_or_init(|| self.find_test_files()).iter().filter(is_foreign);
        if let Some(file) = foreign.find(|file| find_word(&file.parsed.text, &reference).is_some())
        {
            return Err(file.refusal(TestProblem::ReadsFromOtherDirectory { reference }));
        }

        let mut all = Edits::new();
        for mock in self.mocks(resource)? {
            let Some(values) = mock.block.attribute("defaults").or(mock.block.attribute("values"))
            else {
                continue;
            };
            let edits = values
                .tree()
                .and_then(|tree| mock.rename_key(&tree, tree.expression(), path, new_name));
            let edits = edits.ok_or_else(|| mock.file.refusal(TestProblem::UnclearMock))?;
            mock.add_edits(&mut all, edits)?;
        }
        Ok(all)
    }

    /// Returns the edits for the mocks of a type that is renamed. The `target` of an override is a reference.
    pub(super) fn edits_of_mocked_type(
        &self,
        source: &Declaration,
        new_type: &str,
    ) -> Attempt<Edits> {
        let mut all = Edits::new();
        for mock in self.mocks(source)? {
            if mock.is_shared {
                return Err(mock.file.refusal(TestProblem::SharedMock));
            }
            if let Some(label) = mock.block.label() {
                let span = mock.block.document().without_quotes(label.span);
                mock.add_edits(&mut all, vec![Edit::replace(span, new_type)])?;
            }
        }
        Ok(all)
    }

    /// Returns the mocks of a resource, unless a file that may have one cannot be read.
    fn mocks(&self, resource: &Declaration) -> Attempt<Vec<Mock<'_>>> {
        let type_name = resource.symbol.type_name().unwrap_or_default();
        let has_others = || {
            let mut others =
                self.context.module.declarations.iter().filter(|other| other.id != resource.id);
            others.any(|other| {
                other.call().is_some()
                    || (other.symbol.kind == resource.symbol.kind
                        && other.symbol.type_name() == Some(type_name))
            })
        };

        let mut mocks = Vec::new();
        for file in self.test_files.get_or_init(|| self.find_test_files()) {
            let unreadable = || file.refusal(TestProblem::UnreadableMock);
            // A test that is encrypted as a whole has no code to search.
            if file.parsed.valid_document().is_none() && !file.parsed.text.contains('{') {
                return Err(unreadable());
            }
            if !file.parsed.text.contains(type_name) {
                continue;
            }

            let native = file.parsed.valid_document().filter(|document| !document.is_json());
            let document = native.ok_or_else(unreadable)?;
            for block in mock_blocks(document.top_level(), resource.symbol.kind) {
                match block.label() {
                    Some(label) if label.text == type_name => {
                        mocks.push(Mock { file, block, is_shared: !file.is_own || has_others() });
                    }
                    None if may_override(block, resource, file).ok_or_else(unreadable)? => {
                        mocks.push(Mock { file, block, is_shared: !file.is_own });
                    }
                    _ => {}
                }
            }
        }
        Ok(mocks)
    }

    /// Returns the tests of the module and of its callers, with the files of mocks that they load.
    fn find_test_files(&self) -> Vec<TestFile> {
        let (module, files) = (self.context.module, self.context.files());
        let all = files.get::<AllTests>(&files.repository(&module.directory));
        let users = LazyCell::new(|| {
            reachable(&module.directory, |called| callers(called, files)).collect::<HashSet<_>>()
        });

        let mut found = BTreeMap::new();
        for path in &all.0 {
            let is_module = |directory: &&Path| files.get::<Module>(directory).has_primary_file();
            let Some(root) = files.ancestors(module_directory(path, files)).find(is_module) else {
                continue;
            };
            let runs = &files.get::<FileReferences>(path).runs;
            let mut others = runs.iter().filter_map(|run| files.directory(root, &*run.source));
            if !users.contains(root) && !others.any(|other| users.contains(&other)) {
                continue;
            }

            found
                .insert(path, module_directory(path, files) == module.directory && runs.is_empty());
            for source in mock_sources(&files.get(path)) {
                let Some((source, _)) = files.locate(root, Path::new(&source)) else { continue };
                for mocks in
                    all.0.iter().filter(|other| **other == source || parent(other) == source)
                {
                    found.entry(mocks).or_insert(false);
                }
            }
        }
        found
            .into_iter()
            .map(|(path, is_own)| TestFile { path: path.clone(), parsed: files.get(path), is_own })
            .collect()
    }
}

/// Returns the `source` of each `mock_provider` in a test.
fn mock_sources(test: &ParsedFile) -> Vec<String> {
    let Some(document) = test.valid_document() else { return Vec::new() };
    let providers = document.top_level().blocks("mock_provider", 1);
    providers
        .filter_map(|provider| Some(provider.attribute("source")?.literal()?.text.into_owned()))
        .collect()
}

/// Returns the mocks and the overrides for resources of a kind, at any depth.
fn mock_blocks(items: Items<'_>, kind: SymbolKind) -> Vec<Node<'_>> {
    let types = if kind == SymbolKind::Data {
        ["mock_data", "override_data"]
    } else {
        ["mock_resource", "override_resource"]
    };

    let mut found = Vec::new();
    for block in items.iter().filter(|item| item.is_block()) {
        if types.contains(&&*block.name()) {
            found.push(block);
        } else {
            found.extend(mock_blocks(block.items(), kind));
        }
    }
    found
}

/// Checks whether the `target` of an override may be a resource. In the test of a caller, calls precede it.
fn may_override(block: Node<'_>, resource: &Declaration, file: &TestFile) -> Option<bool> {
    let tree = block.attribute("target")?.tree()?;
    let target = reference_names(tree.expression())?.join(".");
    let address = &*resource.symbol.address;
    Some(target == address || (!file.is_own && target.ends_with(&format!(".{address}"))))
}

impl Mock<'_> {
    /// Returns the edits for the key at a path in `value`, unless it is not clear what the mock sets.
    fn rename_key(
        &self,
        tree: &ValueTree<'_>,
        value: &Expression,
        path: &[String],
        new_name: &str,
    ) -> Option<Vec<Edit>> {
        let entries = match unwrapped(value) {
            Expression::Object(entries) => entries,
            Expression::Array(blocks) => {
                let edits = blocks.iter().map(|block| self.rename_key(tree, block, path, new_name));
                return Some(edits.collect::<Option<Vec<_>>>()?.concat());
            }
            _ => return None,
        };

        let entry = |name: &str| entries.iter().find(|(key, _)| key_name(key) == Some(name));
        let Some((key, old)) = entry(&path[0]) else { return Some(Vec::new()) };
        if path.len() > 1 {
            return self.rename_key(tree, old.expr(), &path[1..], new_name);
        }

        let source = self.block.text(tree.span_of(old.expr()));
        if let Some((_, new)) = entry(new_name) {
            return (self.block.text(tree.span_of(new.expr())) == source).then(Vec::new);
        }

        let key = tree.span_of(key);
        if !self.is_shared {
            return Some(vec![Edit::replace(key, new_name)]);
        }

        let text = &self.file.parsed.text;
        let separator = match line_start(text, key.start) {
            Some(_) => format!("{}{}", line_break(text), indent_at(text, key.start)),
            None => ", ".to_owned(),
        };
        // The edit covers the value that it copies, so that a secret in it is not shown.
        let whole = key.to(tree.span_of(old.expr()));
        Some(vec![Edit::replace(
            whole,
            format!("{new_name} = {source}{separator}{}", self.block.text(whole)),
        )])
    }

    fn add_edits(&self, all: &mut Edits, edits: Vec<Edit>) -> Attempt<()> {
        if edits.is_empty() {
            return Ok(());
        }
        if !is_written_by_hand(self.block.document()) {
            return Err(self.file.refusal(TestProblem::GeneratedMock));
        }
        all.entry(self.file.path.clone()).or_default().extend(edits);
        Ok(())
    }
}
