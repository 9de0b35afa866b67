//! Properties that hold for any document, tested with random documents. `PROPTEST_CASES` sets the
//! number of documents.

mod fuzz_corpus;
mod hcl_documents;
mod rootform_conditions;
mod rootform_documents;
mod rootform_packs;
mod rootform_punctuation;
mod schema_documents;
mod schema_instances;

mod evaluators;
mod fix_hcl;
mod fix_rootform;
mod fix_style;
mod fmt_canonical;
mod fmt_canonical_json;
mod fmt_full;
mod fmt_general;
mod fmt_hcl;
mod fmt_markdown;
mod fmt_schema;
mod fmt_sections;
mod hcl_edit_spans;
mod json;
mod regrouping;
mod repairs;
mod report;
#[cfg(unix)]
mod repositories;
mod schema_bundle;
mod schema_json;
mod sort_blocks;
mod terraform_order;
