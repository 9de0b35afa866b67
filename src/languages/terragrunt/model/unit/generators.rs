//! Reads which files a unit generates, and how. Their contents are in [`super::generated_files`].
//!
//! ```hcl
//! generate "provider" {
//!   path      = "provider.tf"
//!   if_exists = "overwrite_terragrunt"
//!   contents  = "provider \"aws\" {}"
//! }
//! ```

use crate::diagnostic::omission::UnknownUnitFiles;
use crate::languages::terraform::deployment::{
    Deployment, FileGenerator, GeneratorAction, GeneratorFlaw,
};
use crate::languages::terraform::model::UNKNOWN_NAME;
use crate::languages::terragrunt::model::evaluation::{
    PossibleTexts, UNKNOWN, UnitConfig, native_tree, texts_of_values, unknown_texts,
};
use crate::languages::terragrunt::model::objects::has_only_literal_keys;
use crate::semantic::types::{Marks, Type};
use crate::span::Span;
use crate::syntax::document::{BodyItems, Node};
use crate::syntax::parse::{keys, unwrapped};
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// The top-level items of one of a unit's configurations.
pub(super) type ConfigItems<'a> = (BodyItems<'a>, UnitConfig<'a>);

/// Returns the possible values of a setting of a generator. There are none if it is not set.
pub(super) type Settings<'a> = &'a dyn Fn(&str) -> Vec<Type>;

/// A `generate` block, or an entry of the attribute `generate`.
pub(super) enum GenerateItem<'a> {
    Known {
        origin: &'a Path,
        header: Span,
        settings: Settings<'a>,
    },
    /// An entry with a computed key, which may generate any file.
    Computed,
}

/// Visits the items that apply to a unit. Its `configs` are in the order of precedence.
pub(super) fn visit_generate_items(
    configs: &[ConfigItems<'_>],
    mut visit: impl FnMut(GenerateItem<'_>),
) {
    // A block replaces an included block with the same label.
    let mut labels = HashSet::default();

    for &(items, config) in configs {
        let origin = config.file;
        for block in items.blocks("generate", 1) {
            let settings = &|name: &str| match block.attribute(name).map(native_tree) {
                Some(Some(tree)) => config.alternatives(&tree, tree.expression()),
                Some(None) => vec![Type::UNKNOWN],
                None => Vec::new(),
            };
            if block.label().is_none_or(|label| labels.insert(label.text.into_owned())) {
                visit(GenerateItem::Known { origin, header: block.header(), settings });
            }
        }

        // generate = { provider = { path = …, contents = … } }
        let Some(tree) = items.attribute("generate").and_then(native_tree) else { continue };
        let object = unwrapped(tree.expression());
        if !has_only_literal_keys(object) {
            visit(GenerateItem::Computed);
        }
        for key in keys(object) {
            if labels.insert(key.name.to_owned()) {
                let objects = config.alternatives(&tree, key.value);
                let settings = &|name: &str| fields_of(&objects, name);
                visit(GenerateItem::Known {
                    origin,
                    header: tree.span_in_file(key.span),
                    settings,
                });
            }
        }
    }
}

/// Adds generators to a unit.
pub(super) struct GeneratorReader<'d> {
    pub(super) unit: &'d mut Deployment,
}

impl GeneratorReader<'_> {
    /// Adds the `generate` blocks in the `configs` of the unit.
    pub(super) fn add_blocks(&mut self, configs: &[ConfigItems<'_>]) {
        visit_generate_items(configs, |item| match item {
            GenerateItem::Known { origin, header, settings } => self.add(origin, header, settings),
            GenerateItem::Computed => {
                self.unit.unknown_files.get_or_insert(UnknownUnitFiles::ComputedGenerator);
            }
        });
    }

    /// Adds the file that a `remote_state` block generates.
    pub(super) fn add_backend(&mut self, remote_state: Node<'_>, config: UnitConfig<'_>) {
        let Some(attribute) = remote_state.attribute("generate") else { return };
        let object = [config.evaluate_attribute(attribute)];
        if object[0].is_null() {
            return;
        }

        let path = object[0].field("path").and_then(Type::as_str);
        let settings = &|name: &str| fields_of(&object, name);
        let action =
            action(flag(settings, "disable"), settings).unwrap_or(GeneratorAction::Unknown);

        self.unit.generators.push(FileGenerator {
            origin: config.file.to_owned(),
            header: attribute.name_span(),
            path: path.map_or_else(|| format!("{UNKNOWN_NAME}.tf").into(), path_in_module),
            action,
            is_certain: path.is_some() && action != GeneratorAction::Unknown,
            writes_backend: true,
            flaw: path.and_then(|path| flaw_in_signature(path, &|_| Vec::new())),
        });
    }

    /// Adds a generator for each possible path.
    fn add(&mut self, origin: &Path, header: Span, settings: Settings<'_>) {
        let is_disabled = flag(settings, "disable");
        let Some(action) = action(is_disabled, settings) else { return };
        let is_action_known = action != GeneratorAction::Unknown && is_disabled.is_some();

        let paths = settings("path");
        let is_sensitive = has_sensitive_value(&paths);
        let paths = required_texts(paths);

        for text in &paths {
            // With an unknown extension, it may be a Terraform file.
            if text.ends_with(UNKNOWN) {
                self.unit.unknown_files.get_or_insert(UnknownUnitFiles::ComputedGenerator);
            }

            // Two blocks with one path run in no fixed order.
            let path = path_in_module(text);
            let mut is_certain = is_action_known && paths.len() == 1 && !text.contains(UNKNOWN);
            for rival in self.unit.generators.iter_mut().filter(|rival| rival.path == path) {
                rival.is_certain = false;
                is_certain = false;
            }

            self.unit.generators.push(FileGenerator {
                origin: origin.to_owned(),
                header,
                path,
                action,
                is_certain,
                writes_backend: false,
                flaw: if is_sensitive {
                    Some(GeneratorFlaw::SensitiveSetting)
                } else {
                    flaw_in_signature(text, settings)
                },
            });
        }
    }
}

/// Returns what a generator does or may do, or `None` if it certainly does nothing.
fn action(is_disabled: Option<bool>, settings: Settings<'_>) -> Option<GeneratorAction> {
    if is_disabled == Some(true) {
        return match only_value(&settings("if_disabled"))?.as_str()? {
            "remove" => Some(GeneratorAction::Remove),
            "remove_terragrunt" => Some(GeneratorAction::RemoveSigned),
            _ => None,
        };
    }

    Some(match only_value(&settings("if_exists")).and_then(Type::as_str) {
        Some("overwrite") => GeneratorAction::Overwrite,
        Some("overwrite_terragrunt") => GeneratorAction::OverwriteSigned,
        Some("skip") => GeneratorAction::Skip,
        Some("error") => GeneratorAction::Stop,
        _ => GeneratorAction::Unknown,
    })
}

/// Returns why Terraform cannot parse the line with which Terragrunt signs the file at `path`.
fn flaw_in_signature(path: &str, settings: Settings<'_>) -> Option<GeneratorFlaw> {
    if !is_terraform_file(path) || flag(settings, "disable_signature")? {
        return None;
    }
    if Path::new(path).extension().is_some_and(|extension| extension == "json") {
        return Some(GeneratorFlaw::SignedJson);
    }

    let prefixes = settings("comment_prefix");
    let prefix = only_value(&prefixes)?.as_str()?;
    let starts_comment = ["#", "//", "/*"].iter().any(|sign| prefix.contains(sign));
    (!starts_comment).then_some(GeneratorFlaw::WrongCommentPrefix)
}

/// Returns the value of a setting that is `false` by default, if it is known.
fn flag(settings: Settings<'_>, name: &str) -> Option<bool> {
    let values = settings(name);
    if values.is_empty() { Some(false) } else { only_value(&values)?.as_bool() }
}

const fn only_value(values: &[Type]) -> Option<&Type> {
    if let [value] = values { Some(value) } else { None }
}

/// Returns the values that the attribute `name` has in the alternatives of an object.
fn fields_of(objects: &[Type], name: &str) -> Vec<Type> {
    let field = |object: &Type| {
        if object.fields().is_some() { object.field(name).cloned() } else { Some(Type::UNKNOWN) }
    };
    objects.iter().filter_map(field).collect()
}

pub(super) fn has_sensitive_value(values: &[Type]) -> bool {
    values.iter().any(|value| value.marks().intersects(Marks::SENSITIVE))
}

pub(super) fn required_texts(values: Vec<Type>) -> PossibleTexts {
    if values.is_empty() { unknown_texts() } else { texts_of_values(values) }
}

fn path_in_module(path: &str) -> PathBuf {
    path.trim_start_matches("./").into()
}

pub(super) fn is_terraform_file(name: &str) -> bool {
    let native_name = name.trim_end_matches(".json");
    [".tf", ".tofu", ".tfvars"].iter().any(|extension| native_name.ends_with(extension))
}
