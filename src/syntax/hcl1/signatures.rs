//! Recognizes the files of programs that read HCL 1, by a top-level item that only they have.
//!
//! Only add a signature if no HCL 2 format is likely to have it, because it hides the typos in every file that matches.
//! That rules out `data_dir`, `bind_addr`, a lone `listener "tcp"`, and file names.

use super::Item;

/// A top-level block or attribute.
struct Signature {
    names: &'static [&'static str],
    condition: Condition,
}

/// What an item needs besides its name.
enum Condition {
    None,
    /// It directly contains an item with one of these names.
    Contains(&'static [&'static str]),
    /// Like `Contains`, for an item without a label.
    UnlabeledContains(&'static [&'static str]),
    /// It has one of these labels.
    Labeled(&'static [&'static str]),
    /// Its value is a string with this prefix.
    StartsWith(&'static str),
}

const CONSUL: [Signature; 4] = [
    // Agents
    Signature {
        names: &["bootstrap_expect", "client_addr", "retry_join"],
        condition: Condition::None,
    },
    // Services
    Signature {
        names: &["service", "services"],
        condition: Condition::UnlabeledContains(&["name"]),
    },
    // Config entries
    Signature { names: &["Kind"], condition: Condition::None },
    Signature { names: &["kind"], condition: Condition::StartsWith("service-") },
];

const OTHER_PROGRAMS: [Signature; 8] = [
    // Policies of Vault, OpenBao, Consul, and Nomad
    Signature {
        names: &["path", "namespace", "key_prefix", "node_prefix", "service_prefix"],
        condition: Condition::Contains(&["capabilities", "policy"]),
    },
    // Servers and agents of Vault, OpenBao, and Boundary
    Signature {
        names: &["listener"],
        condition: Condition::Contains(&["tls_disable", "tls_cert_file"]),
    },
    Signature { names: &["seal", "auto_auth", "disable_mlock"], condition: Condition::None },
    // Nomad agents and volumes
    Signature { names: &["client"], condition: Condition::Contains(&["enabled", "meta"]) },
    Signature { names: &["server"], condition: Condition::Contains(&["bootstrap_expect"]) },
    Signature { names: &["plugin_id"], condition: Condition::None },
    Signature { names: &["capability"], condition: Condition::UnlabeledContains(&["access_mode"]) },
    // consul-template
    Signature { names: &["template"], condition: Condition::UnlabeledContains(&["destination"]) },
];

/// The two blocks that a Vault server needs. Other programs have each of them, so they only count together.
const VAULT_SERVER: [Signature; 2] = [
    Signature { names: &["storage"], condition: Condition::Labeled(&VAULT_BACKENDS) },
    Signature { names: &["listener"], condition: Condition::Labeled(&["tcp", "unix"]) },
];

const VAULT_BACKENDS: [&str; 23] = [
    "aerospike",
    "alicloudoss",
    "azure",
    "cassandra",
    "cockroachdb",
    "consul",
    "couchdb",
    "dynamodb",
    "etcd",
    "file",
    "foundationdb",
    "gcs",
    "inmem",
    "manta",
    "mssql",
    "mysql",
    "oci",
    "postgresql",
    "raft",
    "s3",
    "spanner",
    "swift",
    "zookeeper",
];

/// Checks whether the top-level `items` of a file show that its program reads HCL 1.
pub(crate) fn has_signature(items: &[Item<'_>]) -> bool {
    has_consul_signature(items) || has_any(items, &OTHER_PROGRAMS) || has_all(items, &VAULT_SERVER)
}

pub(super) fn has_consul_signature(items: &[Item<'_>]) -> bool {
    has_any(items, &CONSUL)
}

fn has_any(items: &[Item<'_>], signatures: &[Signature]) -> bool {
    items.iter().any(|item| signatures.iter().any(|signature| signature.matches(item)))
}

fn has_all(items: &[Item<'_>], signatures: &[Signature]) -> bool {
    signatures.iter().all(|signature| items.iter().any(|item| signature.matches(item)))
}

impl Signature {
    fn matches(&self, item: &Item<'_>) -> bool {
        if !self.names.contains(&item.name) {
            return false;
        }

        let contains =
            |names: &[&str]| item.children.iter().any(|child| names.contains(&child.name));
        match self.condition {
            Condition::None => true,
            Condition::Contains(names) => contains(names),
            Condition::UnlabeledContains(names) => item.label.is_none() && contains(names),
            Condition::Labeled(labels) => item.label.is_some_and(|label| labels.contains(&label)),
            Condition::StartsWith(prefix) => {
                item.string.is_some_and(|text| text.starts_with(prefix))
            }
        }
    }
}
