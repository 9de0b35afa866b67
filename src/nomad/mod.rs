//! Job specifications of Nomad. What only a server rejects is a warning.

use crate::db::ParsedFile;
use crate::messages::{
    duplicate_block, duplicate_labels, missing_attribute, non_constant_value, out_of_bounds,
    value_not_permitted,
};
use crate::schema::built_in::BuiltIn;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::Item;
use crate::table_checker::functions::{COMMON, functions};
use crate::table_checker::names::VARIABLE;
use crate::table_checker::values::is_default;
use crate::table_checker::{
    Checker, LOCAL, Node, Rules, Tool, failure, has_placeholder, unknown_name,
};
use crate::types::{Collection, Problem, Reference, Type};
use foldhash::HashSet;
use hcl_edit::expr::FuncCall;
use std::path::Path;
use std::sync::LazyLock;

pub(crate) static NOMAD: Tool = Tool {
    language: "nomad",
    schema: BuiltIn::new(include_str!("nomad.schema.hcl")),
    functions: LazyLock::new(|| functions(&[COMMON, include_str!("functions.txt")])),
    kinds: &[&VARIABLE, &LOCAL],
    durations: &[
        "connect_timeout",
        "delay",
        "grace",
        "health_timeout",
        "healthy_deadline",
        "interval",
        "kill_timeout",
        "lost_after",
        "max",
        "max_client_disconnect",
        "max_delay",
        "max_run_duration",
        "min",
        "min_healthy_time",
        "progress_deadline",
        "shutdown_delay",
        "splay",
        "stagger",
        "stop_after_client_disconnect",
        "stop_on_client_after",
        "timeout",
        "ttl",
    ],
    reads_directory: false,
    rules: &Nomad,
};

/// The blocks of a group that define ports.
const PORTS: [&str; 3] = ["network.port", "network.reserved_ports", "task.resources.network.port"];

/// The attributes of a group that name ports.
const PORT_USES: [&str; 6] = [
    "service.port",
    "service.check.port",
    "service.connect.sidecar_service.proxy.expose.path.listener_port",
    "task.service.port",
    "task.service.check.port",
    "task.config.ports",
];

struct Nomad;

impl Rules for Nomad {
    /// Agents, volumes and values of variables use the same extensions, and other programs have jobs.
    fn describes(&self, path: &Path, file: &ParsedFile) -> bool {
        let Some(document) = file.document() else { return false };
        let is_named = crate::languages::FileType::of(path) == file.file_type;
        let is_part =
            |item: &Item<'_>| matches!(&*item.name().text, "group" | "task" | "datacenters");
        let items = document.plain_items(document.root());
        // Nothing but a first word may have been typed yet.
        (is_named && file.text.trim().chars().all(char::is_alphabetic))
            || items.iter().any(|item| match item {
                Item::Block(block) if is_named => similar_name(
                    &block.block_type.text,
                    &["job", "group", "task", "variable", "locals"],
                )
                .is_some(),
                Item::Block(block) => document.plain_items(block.body).iter().any(is_part),
                Item::Attribute(_) => false,
            })
    }

    fn resolve<'a>(
        &self,
        checker: &mut Checker<'a>,
        at: Node<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> Option<(Type, usize)> {
        if is_default(at) {
            return Some(checker.in_default(at, reference, problems));
        }
        // Other names stay in the job as text.
        (!matches!(reference.root, "var" | "local")).then_some((Type::UNKNOWN, 0))
    }

    fn call<'a>(
        &self,
        _: &mut Checker<'a>,
        at: Node<'a>,
        (_, span): (&FuncCall, Span),
        problems: &mut Vec<Problem>,
    ) -> bool {
        problems.extend(
            is_default(at)
                .then(|| failure(non_constant_value::not_constant(span, at.name(), true))),
        );
        is_default(at)
    }

    fn check(&self, checker: &mut Checker<'_>) {
        let tree = checker.tree;
        checker.duplicates(false);
        checker.require_sentences();
        for group in tree.select("job.group") {
            labels(checker, group, "port", &PORTS, &PORT_USES);
            labels(checker, group, "volume", &["volume"], &["task.volume_mount.volume"]);
            labels(checker, group, "task", &["task"], &["service.task", "service.check.task"]);
            for scaling in
                group.select("scaling").into_iter().filter(|it| it.attribute("max").is_none())
            {
                checker.report_structure(
                    scaling,
                    missing_attribute::missing(scaling.span(), "max", Some("scaling"), "max = …"),
                );
            }
        }
        let mut lenient = HashSet::default();
        for node in tree.nodes().filter(|it| it.body.is_some()) {
            match node.name() {
                "env" | "meta" | "canary_meta" | "tagged_addresses" | "options" | "headers" => {
                    map(checker, node, &Type::STRING);
                }
                "header" => map(checker, node, &Type::collection(Collection::List, Type::STRING)),
                "task" | "template" => drop(lenient.insert(node.span())),
                _ => {}
            }
        }
        for (found, file) in checker.found.iter_mut().zip(tree.parsed) {
            // An empty string selects the default.
            found.retain(|it| {
                it.lint != value_not_permitted::NAME || &file.text[it.span.range()] != "\"\""
            });
            for found in found {
                found.mild |=
                    [value_not_permitted::NAME, out_of_bounds::NAME, duplicate_labels::NAME]
                        .contains(&found.lint)
                        || (found.lint == missing_attribute::NAME && lenient.contains(&found.span));
            }
        }
    }
}

/// Checks a block that stands for a map with values of the type `of`.
fn map<'a>(checker: &mut Checker<'a>, block: Node<'a>, of: &Type) {
    block.children().for_each(|entry| checker.expect(entry, of));
    if let Some(first) =
        block.parent().and_then(|it| it.attribute(block.name())).filter(|it| it.rules.is_some())
    {
        let found = duplicate_block::duplicate(
            block.name(),
            block.parent().map(Node::name),
            first.key().span,
            block.span(),
        );
        checker.report_structure(block, found);
    }
}

/// Checks that the attributes at the paths `uses` in a group name one of the blocks at `definers`.
fn labels<'a>(
    checker: &mut Checker<'a>,
    group: Node<'a>,
    noun: &str,
    definers: &[&str],
    uses: &[&str],
) {
    let blocks = definers.iter().flat_map(|path| group.select(path));
    let known = blocks.map(|it| it.label().filter(|label| !has_placeholder(label)));
    let Some(known) = known.collect::<Option<HashSet<_>>>() else { return };
    for at in uses.iter().flat_map(|path| group.select(path)) {
        // With an address of the driver, the driver defines the labels.
        if at
            .ancestors()
            .take(3)
            .filter_map(|it| it.attribute("address_mode"))
            .any(|it| checker.type_of(it).as_str() == Some("driver"))
        {
            continue;
        }
        for (name, span) in checker.strings(at) {
            // Nomad adds ports and tasks for the service mesh.
            let is_label = |name: &String| {
                name.starts_with(char::is_alphabetic)
                    && !name.starts_with("connect-")
                    && !name.contains(':')
            };
            if let Some(name) = name.filter(|name| is_label(name) && !known.contains(&**name)) {
                let meant = checker.budget.similar_name(&name, known.iter().copied());
                checker.report(at, unknown_name(at, span, noun, &name, meant).mild());
            }
        }
    }
}
