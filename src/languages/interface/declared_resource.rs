//! What one language can tell another about the infrastructure that a repository deploys.

use crate::span::Span;
use std::path::PathBuf;

/// A block that declares a resource or a data source.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct DeclaredResource {
    /// `resource` or `data`.
    pub(crate) block_type: &'static str,
    pub(crate) type_name: String,
    /// Its address in its module, such as `aws_db_instance.ledger`.
    pub(crate) address: String,
    /// The address of its provider, such as `hashicorp/aws`.
    pub(crate) provider: String,
    pub(crate) path: PathBuf,
    pub(crate) header: Span,
}
