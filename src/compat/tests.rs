//! Tests of the spans in an index. `tests/it/terraform/` tests what is a definition or reference.

use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::native::Reader;
use crate::terraform::{Definition, FileIndex, Reference, Symbol, SymbolKind};
use std::path::Path;

/// Returns the address and the source of the name of each definition, and the address, source and
/// source of the name of each reference.
fn shown(text: &str) -> (Vec<String>, Vec<String>) {
    let index = if text.starts_with('{') {
        let value = json::parse(text).unwrap().value;
        FileIndex::of(Document::Json { text, value: &value }, Path::new("a.tf.json"), false)
    } else {
        let mut reader = Reader::default();
        assert_eq!(reader.read(text), []);
        let Reader { tokens, outline } = &reader;
        FileIndex::of(Document::Native { text, tokens, outline }, Path::new("a.tf"), false)
    };
    let source = |span: Span| &text[span.range()];
    let definition =
        |found: &Definition| format!("{}: {}", found.symbol.address, source(found.name));
    let reference = |found: &Reference| {
        let output = found.output.as_ref().map_or("", |output| source(output.span));
        let address = &found.symbol.address;
        let span = source(found.span);
        let name = source(found.name);
        format!("{address}: {span} {name} {output}").trim_end().to_owned()
    };
    let definitions = index.definitions.iter().map(definition).collect();
    (definitions, index.references.iter().map(reference).collect())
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
    let (definitions, references) = shown(text);
    assert_eq!(
        definitions,
        [
            "var.region: region",
            "data.example_image.linux: linux",
            "module.m: m",
            "provider.example.east: east",
            "local.name: name",
        ]
    );
    assert_eq!(
        references,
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
    let (definitions, references) = shown(text);
    assert_eq!(definitions, ["var.region: region", "output.o: o"]);
    assert_eq!(references, ["var.region: var.region region", "module.m: module.m m name"]);
}

#[test]
fn symbols_have_parts() {
    let symbol = Symbol::new(SymbolKind::Data, &["example_image", "linux"]);
    assert_eq!((symbol.full_name(), symbol.name()), ("example_image.linux", "linux"));
    assert_eq!(symbol.type_name(), Some("example_image"));
    assert_eq!(Symbol::new(SymbolKind::Variable, &["region"]).type_name(), None);
}
