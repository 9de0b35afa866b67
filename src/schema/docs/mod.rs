//! Reference documentation of a schema in Markdown. Each body has a section with tables of its
//! attributes and blocks. Bodies that are used several times, or recursively, are described once
//! and linked.

mod descriptions;
mod markup;

pub(crate) use descriptions::{block_sentences, describe_attribute};

use super::rules::{AttributeRules, BlockRules};
use super::{Block, Body, BodyId, Schema};
use crate::quoting::{code_list, code_span};
use crate::text::with_single_spaces;
use markup::{anchor, sentence, table_cell};
use std::collections::{HashMap, HashSet};
use std::fmt::Write as _;

/// Returns the reference of `schema` with the body `root` and the heading `title`.
pub(crate) fn markdown(schema: &Schema, root: BodyId, title: &str) -> String {
    let mut writer = ReferenceWriter {
        schema,
        out: format!("# {title}\n"),
        anchors: HashMap::from([(root, anchor(title))]),
        taken_anchors: HashSet::from([anchor(title)]),
        linked_bodies: HashSet::from([root]),
        links: Vec::new(),
    };

    // The sections of nested blocks directly follow the section of their parent.
    let mut pending = writer.write_body(schema.body(root), "");
    pending.reverse();
    while let Some(section) = pending.pop() {
        let subsections = writer.write_section(&section);
        pending.extend(subsections.into_iter().rev());
    }

    writer.finish()
}

/// Body that needs a section.
struct BodySection {
    body: BodyId,
    /// The path to the body, such as "`service` › `listener`".
    heading: String,
}

/// Link to the section of a body, whose anchor is still missing in the text.
struct SectionLink {
    /// Offset in the text at which the anchor belongs.
    offset: usize,
    target: BodyId,
}

/// Writer of the reference of a schema.
///
/// The `path` of a body is the heading of its section, and is empty for the top level.
struct ReferenceWriter<'s> {
    schema: &'s Schema,
    out: String,
    /// Anchors of the sections that have been written, by body.
    anchors: HashMap<BodyId, String>,
    /// Anchors of all headings, including the headings of variants.
    taken_anchors: HashSet<String>,
    /// Bodies that have a section or will get one.
    linked_bodies: HashSet<BodyId>,
    /// The links, in order. Their anchors are inserted last, because an anchor gets a number if its
    /// heading is not unique.
    links: Vec<SectionLink>,
}

impl<'s> ReferenceWriter<'s> {
    /// Writes a section, and returns the sections that its nested blocks need.
    fn write_section(&mut self, section: &BodySection) -> Vec<BodySection> {
        let _ = write!(self.out, "\n## {}\n", section.heading);
        let anchor = self.take_anchor(&section.heading);
        self.anchors.insert(section.body, anchor);

        self.write_body(self.schema.body(section.body), &section.heading)
    }

    /// Describes a body, and returns the sections that its nested blocks need, in order.
    fn write_body(&mut self, body: &Body, path: &str) -> Vec<BodySection> {
        if declares_nothing(body) {
            let summary = if body.open { "It may hold anything." } else { "It is empty." };
            let _ = write!(self.out, "\n{summary}\n");
            return Vec::new();
        }

        self.write_attributes(body);
        let mut sections = self.write_blocks(body, path);
        self.write_groups(body);
        if body.open {
            self.out.push_str("\nOther attributes and blocks are allowed too.\n");
        }
        sections.extend(self.write_variants(body, path));
        sections
    }

    fn write_attributes(&mut self, body: &Body) {
        if body.attributes().next().is_none() {
            return;
        }

        self.out.push_str("\n| Attribute | Type | | Description |\n| --- | --- | --- | --- |\n");
        for attribute in body.attributes() {
            let rules = attribute.rules.as_deref().map(AttributeRules::as_written);
            let type_text = rules.map_or_default(|rules| rules.of.to_string());
            let required = if attribute.required { "required" } else { "" };
            let description = rules.map(describe_attribute);
            let _ = writeln!(
                self.out,
                "| {} | {} | {required} | {} |",
                table_cell(&code_span(&attribute.name)),
                table_cell(&code_span(&type_text)),
                table_cell(&description.unwrap_or_default()),
            );
        }
    }

    /// Writes the table of blocks, and returns the sections that their bodies need.
    fn write_blocks(&mut self, body: &Body, path: &str) -> Vec<BodySection> {
        if body.blocks().next().is_none() {
            return Vec::new();
        }

        self.out.push_str("\n| Block | Number | Description |\n| --- | --- | --- |\n");
        let mut sections = Vec::new();
        for block in body.blocks() {
            // An empty body is described in the row of its block.
            let needs_section = self.own_body(block).is_some_and(|it| !declares_nothing(it));
            if needs_section && self.linked_bodies.insert(block.body) {
                sections.push(BodySection { body: block.body, heading: nested_path(path, block) });
            }
            self.write_block_row(block);
        }
        sections
    }

    fn write_block_row(&mut self, block: &Block) {
        let labels = block.rules.as_deref().map_or_default(BlockRules::label_names);
        let header = table_cell(&code_span(&format!("{}{labels}", block.block_type)));

        let body = self.own_body(block);
        if body.is_some() && self.linked_bodies.contains(&block.body) {
            let _ = write!(self.out, "| [{header}](#");
            self.links.push(SectionLink { offset: self.out.len(), target: block.body });
            self.out.push_str(") | ");
        } else {
            let _ = write!(self.out, "| {header} | ");
        }

        let mut sentences = block_sentences(block);
        if let Some(body) = body.filter(|body| declares_nothing(body)) {
            let summary = if body.open { "May hold anything." } else { "Empty." };
            sentences.push(summary.to_owned());
        }

        let description = table_cell(&sentences.join(" "));
        let _ = writeln!(self.out, "{} | {description} |", describe_count(block));
    }

    /// Returns the body of a `block`, unless it's an alias that uses that of its replacement.
    fn own_body(&self, block: &Block) -> Option<&'s Body> {
        (!block.inherits_body()).then(|| self.schema.body(block.body))
    }

    fn write_groups(&mut self, body: &Body) {
        for group in &body.groups {
            let quantifier = if group.exactly_one { "Exactly" } else { "At least" };
            let names = code_list(&group.names);
            let _ = write!(self.out, "\n{quantifier} one of {names} must be set.\n");
        }
    }

    /// Describes each variant below a subheading, and returns the sections that their blocks need.
    fn write_variants(&mut self, body: &Body, path: &str) -> Vec<BodySection> {
        if body.variants.is_empty() {
            return Vec::new();
        }

        let names = code_list(body.variants.iter().map(|variant| &variant.name));
        let _ = write!(self.out, "\nIt has exactly one of the forms {names}.\n");

        let parent = if path.is_empty() { "The file" } else { path };
        let mut sections = Vec::new();
        for variant in &body.variants {
            let heading = format!("{parent} as {}", code_span(&variant.name));
            let _ = write!(self.out, "\n### {heading}\n");
            // Nothing links to this heading, but it changes the numbers of later anchors.
            self.take_anchor(&heading);

            if let Some(description) = &variant.description {
                let _ = write!(self.out, "\n{}\n", with_single_spaces(&sentence(description)));
            }
            sections.extend(self.write_body(self.schema.body(variant.body), &heading));
        }
        sections
    }

    /// Returns the anchor of a new heading. It gets a number if an earlier heading has that anchor.
    fn take_anchor(&mut self, heading: &str) -> String {
        let base = anchor(heading);
        let mut anchor = base.clone();
        let mut number = 1;
        while !self.taken_anchors.insert(anchor.clone()) {
            anchor = format!("{base}-{number}");
            number += 1;
        }
        anchor
    }

    /// Returns the text with the anchors inserted into all links.
    fn finish(self) -> String {
        let mut text = String::with_capacity(self.out.len());
        let mut copied_until = 0;

        for link in &self.links {
            text.push_str(&self.out[copied_until..link.offset]);
            if let Some(anchor) = self.anchors.get(&link.target) {
                text.push_str(anchor);
            }
            copied_until = link.offset;
        }

        text + &self.out[copied_until..]
    }
}

fn declares_nothing(body: &Body) -> bool {
    body.items.is_empty() && body.variants.is_empty()
}

/// Returns the path to the body of a `block` in the body at `path`.
fn nested_path(path: &str, block: &Block) -> String {
    let block_type = code_span(&block.block_type);
    if path.is_empty() { block_type } else { format!("{path} › {block_type}") }
}

/// Describes how many blocks of a type are allowed.
fn describe_count(block: &Block) -> String {
    match (block.min, block.max) {
        (0, None) => "any".to_owned(),
        (min, None) => format!("{min} or more"),
        (0, Some(max)) => format!("up to {max}"),
        (min, Some(max)) if min == max => min.to_string(),
        (min, Some(max)) => format!("{min} to {max}"),
    }
}
