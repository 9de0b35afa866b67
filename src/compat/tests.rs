//! Tests of the spans in an index. `tests/it/terraform/` tests what is a definition or reference.

use crate::compat::file_index::{Definition, FileIndex};
use crate::languages::terraform::model::{Reference, Symbol, SymbolKind};
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::native::Reader;
use std::path::Path;

fn index_native(text: &str) -> FileIndex {
    let mut reader = Reader::default();
    assert_eq!(reader.read(text), []);

    let Reader { tokens, outline } = &reader;
    FileIndex::of(Document::Native { text, tokens, outline }, Path::new("a.tf"), false)
}

fn index_json(text: &str) -> FileIndex {
    let value = json::parse(text).unwrap().value;
    FileIndex::of(Document::Json { text, value: &value }, Path::new("a.tf.json"), false)
}

/// Returns the address of each definition, followed by the source of its name.
fn definitions(index: &FileIndex, text: &str) -> Vec<String> {
    let show = |Definition { symbol, name, .. }: &Definition| {
        format!("{}: {}", symbol.address, &text[name.range()])
    };
    index.definitions.iter().map(show).collect()
}

/// Returns the address of each reference, followed by its source and the sources of its name and output.
fn references(index: &FileIndex, text: &str) -> Vec<String> {
    let show = |Reference { symbol, span, name, output, .. }: &Reference| {
        let mut sources = vec![&text[span.range()], &text[name.range()]];
        if let Some(output) = output {
            sources.push(&text[output.span.range()]);
        }
        format!("{}: {}", symbol.address, sources.join(" "))
    };
    index.references.iter().map(show).collect()
}

#[test]
fn names_have_exact_spans() {
    let text = r#"variable "region" {}

data example_image linux {
  region = var . region
}

module "m" {
  source = "./m"
  image  = "x-${data.example_image.linux[0].id}"
}

provider "example" {
  alias = "east"
}

locals {
  name = upper(module.m["a"].name)
}
"#;
    let index = index_native(text);
    assert_eq!(
        definitions(&index, text),
        [
            "var.region: region",
            "data.example_image.linux: linux",
            "module.m: m",
            "provider.example.east: east",
            "local.name: name",
        ]
    );
    assert_eq!(
        references(&index, text),
        [
            "var.region: var . region region",
            "data.example_image.linux: data.example_image.linux linux",
            "module.m: module.m m name",
        ]
    );
}

#[test]
fn names_in_json_have_exact_spans() {
    let text = r#"{
  "variable": { "region": {} },
  "output": { "o": { "value": "\u0024{upper(var.region)} ${module.m.name}" } }
}
"#;
    let index = index_json(text);
    assert_eq!(definitions(&index, text), ["var.region: region", "output.o: o"]);
    assert_eq!(
        references(&index, text),
        ["var.region: var.region region", "module.m: module.m m name"]
    );
}

#[test]
fn symbols_have_parts() {
    let symbol = Symbol::new(SymbolKind::Data, &["example_image", "linux"]);
    assert_eq!((symbol.full_name(), symbol.name()), ("example_image.linux", "linux"));
    assert_eq!(symbol.type_name(), Some("example_image"));
    assert_eq!(Symbol::new(SymbolKind::Variable, &["region"]).type_name(), None);
}
