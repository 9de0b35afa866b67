//! Renders the `contents` of a unit's `generate` blocks.
//!
//! That costs more than all the rest of a unit, and [the index](super::UnitIndex) reads every unit of a repository. So
//! the contents are a value of their own, which is only computed for those who ask.

use super::generators::{
    ConfigItems, GenerateItem, has_sensitive_value, is_terraform_file, required_texts,
    visit_generate_items,
};
use super::{TerragruntUnit, UnitIndex, UnitPlace};
use crate::db::{Derived, Files, ParsedFile};
use crate::languages::terraform::deployment::{Deployment, GeneratedFiles};
use crate::languages::terraform::model::{GeneratedSource, UNKNOWN_NAME};
use crate::languages::terragrunt::model::evaluation::{UNKNOWN, UnitEvaluator};
use crate::languages::terragrunt::model::reads::READ_CONFIG;
use crate::syntax::comments::without_comments;
use crate::syntax::token::TokenKind;
use crate::text::find_word;
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The functions through which an evaluation can read the text of a file.
const READING_FUNCTIONS: [&str; 4] = ["file", "templatefile", "read_tfvars_file", READ_CONFIG];

impl Derived for GeneratedFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let mut generated = Self::default();
        if unit.generators.iter().all(|generator| generator.writes_backend) {
            return generated;
        }

        let evaluator = UnitEvaluator::new(files);
        let parsed: Vec<Arc<ParsedFile>> =
            unit.merged.iter().map(|file| files.get(&file.path)).collect();
        let mut configs: Vec<ConfigItems<'_>> = Vec::new();
        for (file, parsed) in unit.merged.iter().zip(&parsed) {
            let config = evaluator.config(&file.path, UnitPlace::of(&unit));
            configs.extend(parsed.document().map(|document| (document.top_level(), config)));
        }

        visit_generate_items(&configs, |item| {
            let GenerateItem::Known { origin, header, settings } = item else { return };

            // A block has one generator for each possible path, and none if it certainly does nothing.
            let generators: Vec<_> = unit
                .generators
                .iter()
                .filter(|it| it.header == header && it.origin == origin)
                .collect();
            if generators.is_empty() {
                return;
            }

            let contents = settings("contents");
            generated
                .sensitive_blocks
                .extend(has_sensitive_value(&contents).then(|| (origin.to_owned(), header)));

            let texts = required_texts(contents);
            for generator in generators {
                if generator.action.removes()
                    || !is_terraform_file(&generator.path.to_string_lossy())
                {
                    continue;
                }
                generated.sources.extend(texts.iter().map(|text| {
                    Arc::new(GeneratedSource {
                        origin: origin.to_owned(),
                        header,
                        name: generator.path.clone(),
                        text: text.replace(UNKNOWN, UNKNOWN_NAME).into(),
                    })
                }));
            }
        });

        generated.templates = evaluator.text_files();
        generated
    }
}

/// Returns the files whose text a unit reads, as with `file("provider.tf")`.
pub(crate) fn templates_of(unit: &Deployment, files: Files<'_>) -> Vec<PathBuf> {
    let mut templates = files.get::<TerragruntUnit>(&unit.directory).own_templates.clone();

    if unit.configs.iter().any(|config| files.get::<MayReadFiles>(config).0) {
        templates.extend_from_slice(&files.get::<GeneratedFiles>(&unit.directory).templates);
        templates.sort();
        templates.dedup();
    }
    templates
}

/// Whether a configuration names one of the [`READING_FUNCTIONS`].
#[derive(PartialEq, Eq)]
struct MayReadFiles(bool);

impl Derived for MayReadFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let mut tokens = file.native.iter().flat_map(|reader| &reader.tokens);
        Self(tokens.any(|token| {
            token.kind == TokenKind::Identifier
                && READING_FUNCTIONS.contains(&token.text(&file.text))
        }))
    }
}

/// The files whose text any unit in the repository at a root reads.
pub(crate) struct RepositoryTemplates(pub(crate) HashSet<PathBuf>);

impl Derived for RepositoryTemplates {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let index = files.get::<UnitIndex>(root);
        Self(index.units.iter().flat_map(|unit| templates_of(unit, files)).collect())
    }
}

/// The texts of the generated files that may call a module, in the repository at a root.
pub(crate) struct GeneratedCalls(pub(crate) HashSet<Arc<str>>);

impl Derived for GeneratedCalls {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut texts = HashSet::default();
        for unit in &files.get::<UnitIndex>(root).units {
            let generated = files.get::<GeneratedFiles>(&unit.directory);
            let calls = generated.sources.iter().filter(|file| may_call_module(&file.text));
            texts.extend(calls.map(|file| Arc::clone(&file.text)));
        }
        Self(texts)
    }
}

/// Checks whether a generated file has the word `module` outside of its comments.
fn may_call_module(text: &str) -> bool {
    // The first search only saves the removal of the comments.
    text.contains("module") && find_word(&without_comments(text), "module").is_some()
}
