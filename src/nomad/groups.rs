//! The ports, volumes and tasks that the parts of a group refer to by their labels.

use crate::messages::missing_attribute;
use crate::table_checker::{Checker, Item, WrittenString, has_placeholder, unknown_name};
use foldhash::HashSet;

/// A kind of labels. All paths start at the group.
struct LabelKind {
    noun: &'static str,
    /// The blocks that define them.
    definers: &'static [&'static str],
    /// The attributes that name them.
    uses: &'static [&'static str],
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
    },
    LabelKind { noun: "volume", definers: &["volume"], uses: &["task.volume_mount.volume"] },
    LabelKind { noun: "task", definers: &["task"], uses: &["service.task", "service.check.task"] },
];

pub(super) fn check<'a>(checker: &mut Checker<'a>, group: Item<'a>) {
    for kind in &LABEL_KINDS {
        check_labels(checker, group, kind);
    }
    for scaling in group.select("scaling") {
        if scaling.attribute("max").is_none() {
            let missing =
                missing_attribute::missing(scaling.span(), "max", Some("scaling"), "max = …");
            checker.report_structure(scaling, missing);
        }
    }
}

fn check_labels<'a>(checker: &mut Checker<'a>, group: Item<'a>, kind: &LabelKind) {
    let blocks = kind.definers.iter().flat_map(|path| group.select(path));
    let labels = blocks.map(|block| block.label().filter(|label| !has_placeholder(label)));
    let Some(known) = labels.collect::<Option<HashSet<_>>>() else { return };
    for attribute in kind.uses.iter().flat_map(|path| group.select(path)) {
        if has_address_of_driver(checker, attribute) {
            continue;
        }
        for WrittenString { text, span } in checker.strings(attribute) {
            if let Some(name) = text.filter(|name| is_own_label(name) && !known.contains(&**name)) {
                let suggestion = checker.searches.similar_name(&name, known.iter().copied());
                checker.report(
                    attribute,
                    unknown_name(attribute, span, kind.noun, &name, suggestion).warning(),
                );
            }
        }
    }
}

/// Checks whether the driver defines the labels that an attribute of a service can name.
fn has_address_of_driver<'a>(checker: &mut Checker<'a>, attribute: Item<'a>) -> bool {
    let mut modes =
        attribute.ancestors().take(3).filter_map(|block| block.attribute("address_mode"));
    modes.any(|mode| checker.type_of(mode).as_str() == Some("driver"))
}

/// Checks whether a name is neither a number nor one that Nomad adds for the service mesh.
fn is_own_label(name: &str) -> bool {
    name.starts_with(char::is_alphabetic) && !name.starts_with("connect-") && !name.contains(':')
}
