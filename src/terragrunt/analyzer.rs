//! Terragrunt: each configuration is a unit of its own. What it generates is checked as a part of its
//! Terraform module.

use crate::analysis::editor::{Cursor, Editor};
use crate::analysis::symbols::{Rename, Symbols};
use crate::analysis::{Analyzer, UnitReport};
use crate::db::{Files, ParsedFile, parent};
use crate::languages::FileType;
use crate::omission::OmissionKind;
use crate::schema::{
    BodyId, Item, Schema, {self},
};
use crate::span::Span;
use crate::symbol::{Occurrence, Symbol};
use crate::table_checker::analyzer::Tools;
use crate::table_checker::analyzer::symbols::{check_unit, find_word};
use crate::table_checker::{LOCAL, object};
use crate::terragrunt::checks::{
    Dependencies, imported_locals, is_configuration, outputs, unchecked_inputs, unresolved_use,
};
use crate::terragrunt::{Readers, Reads, Unit, occurrences};
use crate::types::{Functions, Type};
use std::path::{Path, PathBuf};
use std::sync::Arc;

#[derive(Default)]
pub(crate) struct Terragrunt;

impl Analyzer for Terragrunt {
    fn handles(&self, path: &Path, file_type: FileType, files: Files<'_>) -> bool {
        is_configuration(path, file_type, files)
    }

    fn unit_of(&self, path: &Path, _: Files<'_>) -> Option<PathBuf> {
        Some(path.to_owned())
    }

    fn members(&self, unit: &Path, _: Files<'_>) -> Vec<PathBuf> {
        vec![unit.to_owned()]
    }

    fn dependencies(&self, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
        let (own, others) = (parent(unit), files.get::<Dependencies>(parent(unit)));
        let mut all: Vec<_> = files.get::<Reads>(own).known.iter().map(|it| it.0.clone()).collect();
        for directory in others.0.iter().map(|it| &*it.directory).chain([own]) {
            let Unit { configs, modules, templates, .. } = &*files.get(directory);
            all.extend(configs.iter().chain(modules).chain(templates).cloned());
        }
        all
    }

    fn grammar(&self, path: &Path, files: Files<'_>) -> Option<(&'static Schema, BodyId)> {
        Tools.grammar(path, files)
    }

    fn editor(&self) -> &'static dyn Editor {
        &Self
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, unit: &Path, files: Files<'_>) -> UnitReport {
        let mut report = Tools.check(unit, files);
        if files.get::<Unit>(parent(unit)).configs.first().is_some_and(|own| own == unit) {
            crate::terraform::analyzer::attach_broken_lock_file(parent(unit), files, &mut report);
            if let Some(reason) = unchecked_inputs(unit, files) {
                report.omissions.add(OmissionKind::ModuleCall, reason, None);
            }
        }
        report
    }
}

impl Symbols for Terragrunt {
    fn occurrences(
        &self,
        path: &Path,
        file: &Arc<ParsedFile>,
        files: Files<'_>,
    ) -> Vec<Occurrence> {
        let (unit, mut all) =
            (files.get::<Unit>(parent(path)), Tools.occurrences(path, file, files));
        if unit.configs.first().is_some_and(|own| own == path)
            && Arc::ptr_eq(file, &files.get(path))
        {
            all.extend(occurrences(&unit, path, files).found);
            all.sort_by_key(|found| found.name);
        }
        all
    }

    fn home(&self, path: &Path, symbol: &Symbol, files: Files<'_>) -> Option<PathBuf> {
        Tools.home(path, symbol, files)
    }

    fn references(
        &self,
        path: &Path,
        block: &str,
        attribute: &str,
        files: Files<'_>,
    ) -> Vec<String> {
        Tools.references(path, block, attribute, files)
    }

    fn complete_rename(&self, rename: &mut Rename<'_>, files: Files<'_>) -> Result<(), String> {
        let (Symbol { kind, name, .. }, new) = (rename.symbol, rename.name);
        for home in &rename.uses.homes {
            check_unit(rename, home, files)?;
            let refuse = |reason, path: &Path, span| Err(rename.refusal(reason, path, span, files));
            let readers = Readers::around(home, files);
            for reader in readers.of(home) {
                rename.check_syntax(reader, files)?;
                let renamed = rename.uses.found.get(reader).map_or(&[][..], Vec::as_slice);
                let part = if *kind == LOCAL.noun { "locals" } else { kind };
                if let Some(span) = unresolved_use(reader, part, [name, new], renamed, files) {
                    return refuse("a file that reads this one may use it", reader, span);
                }
            }
            if [name, new].iter().any(|it| it.contains("atlantis")) {
                return refuse("Atlantis may read it", home, Span::default());
            } else if *kind == LOCAL.noun {
                continue;
            }
            let units = readers.units(home, files);
            if !matches!(&units[..], [unit] if unit.configs.first() == Some(home) && !unit.has_unknown_include)
            {
                return refuse(
                    "its blocks are merged with those of other files",
                    home,
                    Span::default(),
                );
            }
            for path in &units[0].configs {
                let file = files.get::<ParsedFile>(path);
                let mentioned = [name, new, *kind]
                    .iter()
                    .find_map(|word| find_word(&file, word))
                    .filter(|_| path != home);
                // Some functions take the label of an include.
                let mut calls = ["_include(", "parent_terragrunt_dir("]
                    .iter()
                    .flat_map(|it| file.text.match_indices(it));
                let call = calls.find(|(at, it)| {
                    *kind == "include" && !file.text[at + it.len()..].starts_with(')')
                });
                if let Some(span) = mentioned.or(call.map(|it| Span::at(it.0))) {
                    return refuse("the label may be used", path, span);
                }
            }
        }
        Ok(())
    }
}

impl Editor for Terragrunt {
    /// Gives `inputs` the variables of the module as its type.
    fn items(&self, cursor: &Cursor<'_>) -> Vec<Item> {
        let unit = cursor.files.get::<Unit>(parent(&cursor.path));
        let is_own = cursor.blocks.is_empty() && unit.configs.first() == Some(&cursor.path);
        let typed = unit.module().filter(|_| is_own).and_then(|module| {
            let variables = crate::terraform::editor::inputs(module, cursor.files).into_iter();
            let fields = variables.filter_map(|item| match item {
                Item::Attribute(it) => Some(schema::types::Field {
                    name: it.name.into_owned(),
                    of: it.rules?.of,
                    optional: !it.required,
                }),
                Item::Block(_) => None,
            });
            let (grammar, root) = self.grammar(&cursor.path, cursor.files)?;
            let mut inputs = grammar.body(root).attribute("inputs")?.clone();
            inputs.rules.as_mut()?.of = schema::types::Type::Object(fields.collect());
            Some(Item::Attribute(inputs))
        });
        Vec::from_iter(typed)
    }

    fn functions(&self, cursor: &Cursor<'_>) -> Option<&'static Functions> {
        Tools.functions(cursor)
    }

    fn type_at(&self, cursor: &Cursor<'_>) -> Option<(Span, Type)> {
        Tools.type_at(cursor)
    }

    fn type_of(&self, cursor: &Cursor<'_>, source: &str) -> Option<Type> {
        let with = |names| Some(object(names, &Type::UNKNOWN));
        let imported =
            |root, name| Some(imported_locals(&cursor.path, root, name, cursor.files)?.1);
        let special = match source.split('.').collect::<Vec<_>>()[..] {
            ["dependency", _] => with(&["outputs"]),
            ["feature", _] => with(&["value"]),
            ["dependency", label, "outputs"] => outputs(&cursor.path, label, cursor.files),
            [root @ ("include" | "local"), name] => {
                imported(root, name).and(with(&["inputs", "locals"]))
            }
            [root @ ("include" | "local"), name, "locals"] => imported(root, name),
            _ => None,
        };
        special.or_else(|| Tools.type_of(cursor, source))
    }
}
