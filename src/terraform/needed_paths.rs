//! The directories and the files without which a module cannot be planned.
//!
//! ```hcl
//! module "labels" { source = "../labels" }
//!
//! locals { key = file("${path.module}/.keys/deploy.pub") }
//! ```

use super::model::{ConstantScope, Module, ModuleSources, Role, SourceKind};
use crate::db::{Derived, Files, ParsedFile};
use crate::span::Span;
use crate::syntax::parse::is_call_of;
use crate::syntax::reach::visit_parts;
use crate::types::partial::{MODULE_GAP, ROOT_GAP};
use crate::types::{READING_FUNCTIONS, infer, is_gap};
use hcl_edit::expr::Expression;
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
        let module = files.get::<Module>(directory);
        let sources = ModuleSources::new(&module, files);
        let mut scope = ConstantScope::new(&sources);

        // An override file may replace any of the paths.
        let mut paths = Vec::new();
        if module.files.iter().any(|file| file.role == Role::Override) {
            return Self(paths);
        }

        for block in module.call_blocks() {
            if let Some(source) = block.source().filter(|source| source.kind == SourceKind::Local) {
                let file = module.files[block.file].path.clone();
                paths.push(NeededPath {
                    path: (*source.text).into(),
                    usage: PathUsage::Module,
                    file,
                    span: source.span,
                });
            }
        }

        // The search of the text only saves the parsing of other files.
        let may_read = |path| {
            ["file(", "filebase64", "filemd5", "filesha"]
                .iter()
                .any(|word| files.may_contain(path, word))
        };
        for (_, file) in module.configuration_files().filter(|(_, file)| may_read(&file.path)) {
            let parsed = files.get::<ParsedFile>(&file.path);
            let Some(document) = parsed.valid_document() else { continue };

            document.visit_trees_with(&READING_FUNCTIONS, |tree| {
                visit_parts(tree.expression(), &mut |part, reach| {
                    if reach.is_always_evaluated()
                        && let Some((path, usage)) = read_path(part, tree.source(), &mut scope)
                    {
                        paths.push(NeededPath {
                            path,
                            usage,
                            file: file.path.clone(),
                            span: tree.span_of(part),
                        });
                    }
                });
            });
        }
        Self(paths)
    }
}

/// Returns the path of the file that an expression reads, if it is a call with a known, relative path.
pub(super) fn read_path(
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
    let is_relative = !path.contains(is_gap) && !path.starts_with(['/', '~']);
    is_relative.then(|| (path.into(), usage))
}
