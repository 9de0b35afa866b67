//! The engine of `rf graph`: finds the Rootform dialect of a project, and draws it.

use crate::languages::rootform::analyzer::dialects;
use crate::languages::rootform::graph::{Graph, dot, mermaid};
use crate::languages::rootform::root::Root;
use crate::languages::rootform::typing::SymbolKind;
use crate::project::Project;
use crate::suggest::similar_name;
use std::path::PathBuf;
use std::sync::Arc;

/// The concepts and rules of a dialect, with the arrows between them.
pub(crate) struct DialectGraph {
    graph: Graph,
    /// Whether the dialect has errors, so that parts of it may be missing.
    pub(crate) may_be_incomplete: bool,
}

/// Reason why there is nothing to draw.
pub(crate) enum DialectGraphError {
    NoDialect,
    SeveralDialects { directories: Vec<PathBuf> },
    UnknownRule { name: String, suggestion: Option<String> },
}

impl Project {
    /// Returns the dialects that contain requested files, with their directories.
    pub(crate) fn dialect_roots(&self) -> Vec<(PathBuf, Arc<Root>)> {
        dialects(self.workspace.files())
    }

    /// Returns the graph of the only dialect that the last check has found. With the name of a `rule`, the graph only
    /// has that rule and its neighbors.
    pub(crate) fn dialect_graph(
        &self,
        rule: Option<&str>,
    ) -> Result<DialectGraph, DialectGraphError> {
        let dialects = self.dialect_roots();
        let dialect = match dialects.as_slice() {
            [(_, dialect)] => dialect,
            [] => return Err(DialectGraphError::NoDialect),
            _ => {
                let directories = dialects.into_iter().map(|(directory, _)| directory).collect();
                return Err(DialectGraphError::SeveralDialects { directories });
            }
        };

        let Some(graph) = Graph::new(dialect, rule) else {
            let name = rule.unwrap_or_default();
            let rules = dialect.names.of_kind(SymbolKind::Rule);
            return Err(DialectGraphError::UnknownRule {
                name: name.to_owned(),
                suggestion: similar_name(name, &rules).map(str::to_owned),
            });
        };
        Ok(DialectGraph { graph, may_be_incomplete: !dialect.is_whole() })
    }
}

impl DialectGraph {
    /// Returns the graph in the language of Graphviz.
    pub(crate) fn to_dot(&self) -> String {
        dot(&self.graph)
    }

    /// Returns the graph as a Mermaid diagram.
    pub(crate) fn to_mermaid(&self) -> String {
        mermaid(&self.graph)
    }
}
