//! The directories and the files without which a module cannot be planned.
//!
//! ```hcl
//! module "labels" { source = "../labels" }
//!
//! locals { key = file("${path.module}/.keys/deploy.pub") }
//! ```

use crate::db::{Derived, Files};
use crate::id::FileId;
use crate::languages::terraform::model::{
    ConstantScope, Module, ModuleFile, ModuleSources, SourceKind, SymbolKind,
};
use crate::semantic::types::partial::{MODULE_GAP, ROOT_GAP};
use crate::semantic::types::{READING_FUNCTIONS, infer, is_gap};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::is_call_of;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::Expression;
use std::cell::LazyCell;
use std::path::{Path, PathBuf};

/// The paths that the module in a directory needs, whatever its inputs are.
#[derive(PartialEq, Eq)]
pub(crate) struct NeededPaths(pub(crate) Vec<NeededPath>);

/// A relative path, and the place where it is written.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct NeededPath {
    pub(crate) path: PathBuf,
    pub(crate) usage: PathUsage,
    pub(crate) file: PathBuf,
    pub(crate) span: Span,
    /// Whether it is in generated code. The place is then the header of the `generate` block.
    pub(crate) is_generated: bool,
}

impl NeededPath {
    /// Returns the path up to the first name that depends on an input, such as `../keys` for `../keys/${var.name}.pub`.
    pub(crate) fn known_part(&self) -> &Path {
        let is_known = |part: &&Path| !part.to_string_lossy().contains(is_gap);
        self.path.ancestors().find(is_known).unwrap_or(Path::new(""))
    }
}

/// What a [`NeededPath`] names, and where it starts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PathUsage {
    /// The `source` of a call.
    Module,
    /// A file after `path.module`.
    FileOfModule,
    /// Any other file. Its path starts in the root module.
    FileOfRoot,
}

impl Derived for NeededPaths {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::of(&files.get(directory), files)
    }
}

impl NeededPaths {
    pub(crate) fn of(module: &Module, files: Files<'_>) -> Self {
        let mut paths = Vec::new();
        let mut add = |path, usage, file: &ModuleFile, span| {
            paths.push(NeededPath {
                path,
                usage,
                file: file.path.clone(),
                span: file.written_span(span),
                is_generated: file.is_generated(),
            });
        };

        for block in module.call_blocks() {
            let source = block.source().or_else(|| module.computed_source_of(&block));
            if let Some(source) = source.filter(|source| source.kind == SourceKind::Local) {
                add(
                    (*source.text).into(),
                    PathUsage::Module,
                    &module.files[block.file],
                    source.span,
                );
            }
        }

        // Most modules read no files, and then need no parsing.
        let sources = LazyCell::new(|| ModuleSources::new(module, files));
        for (file_id, file) in
            module.configuration_files().filter(|(_, file)| may_read_files(file, files))
        {
            let Some(expressions) = sources.expressions(file_id) else { continue };
            let overridden = overridden_spans(&sources, file_id);
            let mut scope = ConstantScope::new(&sources);

            expressions.visit_trees_with(&READING_FUNCTIONS, |tree| {
                visit_parts(tree.expression(), &mut |part, reach| {
                    if reach.is_always_evaluated()
                        && let Some((path, usage)) = read_path(part, tree.source(), &mut scope)
                        && !overridden.iter().any(|item| item.covers(tree.span_of(part)))
                    {
                        add(path, usage, file, tree.span_of(part));
                    }
                });
            });
        }
        Self(paths)
    }
}

/// Checks whether the text of a file has the name of a function that reads files.
pub(crate) fn may_read_files(file: &ModuleFile, files: Files<'_>) -> bool {
    let text = file.text(files);
    ["file(", "filebase64", "filemd5", "filesha"].iter().any(|word| text.contains(word))
}

/// Returns the spans of the local values, arguments and nested blocks in a file that an override file replaces.
fn overridden_spans(sources: &ModuleSources<'_>, file: FileId) -> Vec<Span> {
    let mut overridden = Vec::new();
    for declaration in
        sources.module.declarations.iter().filter(|declaration| !declaration.overrides.is_empty())
    {
        let mut nodes: Vec<_> = sources.nodes(declaration).collect();
        if declaration.symbol.kind == SymbolKind::Local {
            nodes.pop();
            overridden.extend(nodes);
            continue;
        }

        let final_items = sources.items(declaration);
        let is_final = |item: &Node<'_>| {
            final_items.iter().any(|kept| kept.file == item.file && kept.extent() == item.extent())
        };
        overridden.extend(
            nodes.iter().flat_map(|block| block.items().iter()).filter(|item| !is_final(item)),
        );
    }
    overridden.into_iter().filter(|item| item.file == file).map(Node::extent).collect()
}

/// Returns the path of the file that an expression reads, if it is a call with a relative path. Later names can have
/// gaps.
pub(crate) fn read_path(
    expression: &Expression,
    source: &str,
    scope: &mut ConstantScope<'_>,
) -> Option<(PathBuf, PathUsage)> {
    let call = expression.as_func_call().filter(|call| is_call_of(call, &READING_FUNCTIONS))?;
    let value = infer(scope, call.args.get(0)?, source, &|span| span).value;
    let text = value.text()?;

    let (path, usage) = if let Some(rest) = text.strip_prefix(MODULE_GAP) {
        (rest.strip_prefix('/')?, PathUsage::FileOfModule)
    } else if let Some(rest) = text.strip_prefix(ROOT_GAP) {
        (rest.strip_prefix('/')?, PathUsage::FileOfRoot)
    } else {
        (text, PathUsage::FileOfRoot)
    };
    let is_relative = !path.starts_with(is_gap) && !path.starts_with(['/', '~']);
    is_relative.then(|| (path.into(), usage))
}
