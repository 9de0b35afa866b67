//! The settings of backends. The model needs their names to tell a file of them from a variable file.

use crate::schema::Item;
use crate::schema::built_in::BuiltIn;
use foldhash::HashSet;
use std::sync::LazyLock;

pub(crate) static BACKENDS: BuiltIn = BuiltIn::new(include_str!("backends.schema.hcl"));

/// Checks whether any backend has a setting with this name.
pub(crate) fn is_backend_setting(name: &str) -> bool {
    static NAMES: LazyLock<HashSet<&str>> = LazyLock::new(|| {
        let backends =
            BACKENDS.block_types().into_iter().filter_map(|backend| BACKENDS.block_body(backend));
        let settings = backends.flat_map(|(schema, body)| &schema.body(body).items);
        settings.map(Item::key).map(|(_is_block, name)| &**name).collect()
    });
    NAMES.contains(name)
}
