//! Built-in symbols, which have the owner `rf` and can be used in every dialect.

/// Owner of the built-in symbols. A dialect cannot use this name.
pub const OWNER: &str = "rf";

/// Built-in concepts.
pub const CONCEPTS: &[&str] = &[
    "kubernetes-cluster",
    "managed-database",
    "object-storage-container",
    "service-identity",
    "subnet",
    "virtual-network",
];

/// Built-in contexts. There are no built-in relations or rules.
pub const CONTEXTS: &[&str] = &["network", "runtime"];

/// Kinds of blocks that have instances in a plan or a state. Rules for other kinds never match.
pub const REACHABLE_KINDS: [&str; 2] = ["resource", "data"];
