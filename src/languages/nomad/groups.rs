//! The ports, volumes and tasks that the parts of a group refer to by their labels.
//!
//! ```hcl
//! group "web" {
//!   network {
//!     port "http" {}
//!   }
//!
//!   service {
//!     port = "http"
//!   }
//! }
//! ```

use crate::languages::table_checker::{
    TableChecker, TableItem, WrittenString, has_placeholder, unknown_name,
};
use crate::messages::missing_attribute;
use crate::text::spelled;
use foldhash::HashSet;

/// A kind of labels. All paths start at the group.
struct LabelKind {
    noun: &'static str,
    /// The paths of the blocks that define the labels.
    definers: &'static [&'static str],
    /// The paths of the attributes that name the labels.
    uses: &'static [&'static str],
    /// The block in which a definition belongs.
    parent: &'static str,
}

const LABEL_KINDS: [LabelKind; 3] = [
    LabelKind {
        noun: "port",
        definers: &["network.port", "network.reserved_ports", "task.resources.network.port"],
        uses: &[
            "service.port",
            "service.check.port",
            "service.connect.sidecar_service.proxy.expose.path.listener_port",
            "task.service.port",
            "task.service.check.port",
            "task.config.ports",
        ],
        parent: "the group's `network` block",
    },
    LabelKind {
        noun: "volume",
        definers: &["volume"],
        uses: &["task.volume_mount.volume"],
        parent: "the group",
    },
    LabelKind {
        noun: "task",
        definers: &["task"],
        uses: &["service.task", "service.check.task"],
        parent: "the group",
    },
];

/// Checks a `group` block.
pub(super) fn check<'a>(checker: &mut TableChecker<'a>, group: TableItem<'a>) {
    for kind in &LABEL_KINDS {
        check_labels(checker, group, kind);
    }

    for scaling in group.select("scaling") {
        if scaling.attribute("max").is_none() {
            let diagnostic =
                missing_attribute::missing(scaling.span(), "max", Some("scaling"), "max = …");
            checker.report_structure(scaling, diagnostic);
        }
    }
}

/// Warns about the uses of labels that the group does not define.
fn check_labels<'a>(checker: &mut TableChecker<'a>, group: TableItem<'a>, kind: &LabelKind) {
    let Some(labels) = defined_labels(group, kind) else { return };

    for attribute in kind.uses.iter().flat_map(|path| group.select(path)) {
        if has_address_of_driver(checker, attribute) {
            continue;
        }

        for WrittenString { text, span } in checker.strings(attribute) {
            let Some(name) = text else { continue };
            if !is_own_label(&name) || labels.contains(name.as_str()) {
                continue;
            }

            let suggestion =
                checker.similar_name_budget.similar_name(&name, labels.iter().copied());
            let LabelKind { noun, parent, .. } = kind;
            let definition = format!("declare `{noun} \"{}\" {{ … }}` in {parent}", spelled(&name));
            let diagnostic = unknown_name(attribute, span, noun, &name, suggestion)
                .help_if_any(suggestion.is_none().then_some(definition));
            checker.report(attribute, diagnostic.likely_mistake());
        }
    }
}

/// Returns the labels that a group defines, unless a label is generated or has a placeholder.
fn defined_labels<'a>(group: TableItem<'a>, kind: &LabelKind) -> Option<HashSet<&'a str>> {
    let mut labels = HashSet::default();
    for block in kind.definers.iter().flat_map(|path| group.select(path)) {
        let label = block.label()?;
        if has_placeholder(label) {
            return None;
        }
        labels.insert(label);
    }
    Some(labels)
}

/// Checks whether an attribute is in a service or a check with `address_mode = "driver"`. The driver then defines
/// the labels that the attribute can name.
fn has_address_of_driver<'a>(checker: &mut TableChecker<'a>, attribute: TableItem<'a>) -> bool {
    // The two blocks around the attribute can be a `check` and its `service`.
    for block in attribute.ancestors().skip(1).take(2) {
        if let Some(mode) = block.attribute("address_mode")
            && checker.type_of(mode).as_str() == Some("driver")
        {
            return true;
        }
    }
    false
}

/// Checks whether a name is neither a number nor a label that Nomad adds for the service mesh.
fn is_own_label(name: &str) -> bool {
    name.starts_with(char::is_alphabetic) && !name.starts_with("connect-") && !name.contains(':')
}
