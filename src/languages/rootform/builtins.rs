//! Built-in symbols, which have the owner `rf` and can be used in every dialect.

/// Owner of the built-in symbols. A dialect cannot use this name.
pub(crate) const OWNER: &str = "rf";

/// Built-in concepts.
pub(crate) const CONCEPTS: &[&str] = &[
    "kubernetes-cluster",
    "managed-database",
    "object-storage-container",
    "service-identity",
    "subnet",
    "virtual-network",
];

/// Built-in contexts. There are no built-in relations or rules.
pub(crate) const CONTEXTS: &[&str] = &["network", "runtime"];

/// Kinds of blocks that have instances in a plan or a state. Rules for other kinds never match.
pub(crate) const REACHABLE_KINDS: [&str; 2] = ["resource", "data"];
