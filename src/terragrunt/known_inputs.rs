//! The values of the `inputs` of a unit, with which its module is evaluated.

use super::Unit;
use super::evaluation::{Config, Evaluator, tree_of};
use super::readers::is_template;
use super::settings::{ExtraArguments, may_merge_deeply, may_skip_merge};
use crate::db::{Derived, Files, ParsedFile};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::{keys, unwrapped};
use crate::terraform::deployment::{Deployment, Generated, Input, Inputs};
use crate::terraform::model::{ModuleFile, Role, module_paths};
use crate::types::Field;
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::path::Path;
use std::sync::Arc;

/// The objects that are merged into the inputs of the unit in a directory. A later one takes precedence.
pub(super) struct UnitInputs(pub(super) Arc<[Inputs]>);

impl Derived for UnitInputs {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<Unit>(directory);
        let Some((own_config, included)) = unit.configs.split_first() else {
            return Self(Arc::default());
        };

        let evaluator = Evaluator::new(files);
        let mut reader = InputReader { evaluator: &evaluator, objects: Vec::new() };
        for path in included.iter().chain([own_config]) {
            reader.add_config(evaluator.config(path, directory));
        }
        Self(reader.objects.into())
    }
}

/// Returns the inputs of a unit, or the reason why something else may replace any of them.
pub(super) fn unit_inputs(
    unit: &Deployment,
    files: Files<'_>,
) -> Result<Arc<[Inputs]>, &'static str> {
    let Some(own_config) = unit.configs.first() else { return Ok(Arc::default()) };
    let arguments = ExtraArguments::of(unit, files);

    // Terragrunt copies the Terraform files of the unit into the module, where they can set or redefine
    // variables.
    let copies_files =
        !unit.modules.contains(&unit.directory) && !module_paths(&unit.directory, files).is_empty();

    if unit.modules.len() != 1 || is_template(own_config, files) {
        Err("it is not known whether a Terragrunt unit runs the module with its inputs")
    } else if unit.is_partial
        || copies_files
        || unit.generated.iter().any(|file| affects_variables(file, files))
    {
        Err("a Terragrunt unit adds files that may replace its inputs")
    } else if arguments.may_set_any || !arguments.names.is_empty() {
        Err("a Terragrunt unit has `extra_arguments` that may replace its inputs")
    } else if may_merge_deeply(own_config, files) || may_skip_merge(own_config, files) {
        Err("a Terragrunt unit merges its inputs with a `merge_strategy`")
    } else {
        Ok(Arc::clone(&files.get::<UnitInputs>(&unit.directory).0))
    }
}

/// Checks whether a generated file sets variables, or overrides their definitions.
fn affects_variables(generated: &Generated, files: Files<'_>) -> bool {
    match Role::of_file(&generated.name) {
        Role::Values => true,
        Role::Override => {
            let file = ModuleFile::generated(generated, files);
            file.is_broken()
                || file.definitions.iter().any(|definition| definition.variable().is_some())
        }
        _ => false,
    }
}

/// The collector of the objects in [`UnitInputs`].
struct InputReader<'a> {
    evaluator: &'a Evaluator<'a>,
    objects: Vec<Inputs>,
}

impl InputReader<'_> {
    fn add_config(&mut self, config: Config<'_>) {
        let file = config.files.get::<ParsedFile>(config.file);
        let Some(document) = file.valid_document() else { return self.add_unknown(config) };

        // A unit without inputs is a scenario too.
        let Some(attribute) = document.top_level().find("inputs") else {
            return self.objects.push(Inputs {
                path: config.file.to_owned(),
                values: Vec::new(),
                is_complete: true,
            });
        };
        match tree_of(attribute) {
            Some(tree) => self.add_expression(config, &tree, tree.expression()),
            None => self.add_unknown(config),
        }
    }

    /// Adds an object whose keys are not known, so that it may set any variable.
    fn add_unknown(&mut self, config: Config<'_>) {
        self.objects.push(Inputs {
            path: config.file.to_owned(),
            values: Vec::new(),
            is_complete: false,
        });
    }

    /// Adds the value of `inputs`. Each argument of a `merge` is added separately, so that in
    /// `merge(local.unknown, { a = 1 })` the value of `a` is still known.
    fn add_expression(&mut self, config: Config<'_>, tree: &ValueTree<'_>, part: &Expression) {
        let part = unwrapped(part);
        if let Expression::FuncCall(call) = part
            && call.name.name.as_str() == "merge"
            && !call.args.expand_final()
        {
            for argument in &call.args {
                self.add_expression(config, tree, argument);
            }
            return;
        }

        self.add_object(config, tree, part);
    }

    /// Evaluates an expression, and adds its attributes as inputs.
    fn add_object(&mut self, config: Config<'_>, tree: &ValueTree<'_>, part: &Expression) {
        let value = config.value(tree, part);
        let fields = match value.fields() {
            Some(fields) if value.is_present() => fields,
            _ => return self.add_unknown(config),
        };

        // An input is shown where its key is written, or else at the whole expression. For
        // `read_terragrunt_config(…).locals`, the keys are written in the file that is read.
        let locals_file =
            if part.is_object() { None } else { self.evaluator.file_with_locals(&value) };
        let (path, spans_by_name) = match locals_file {
            Some(path) => {
                let spans_by_name = spans_of_locals(&path, config.files);
                (path, spans_by_name)
            }
            None => (config.file.to_owned(), spans_of_keys(tree, part)),
        };

        let whole_span = tree.span_of(part);
        let fallback = InputSpans { name_span: whole_span, value_span: whole_span };
        let input = |field: &Field| {
            let InputSpans { name_span, value_span } =
                spans_by_name.get(&*field.name).copied().unwrap_or(fallback);
            let value = field.of.clone().marked(value.marks());
            Input { name: field.name.clone(), value, name_span, value_span }
        };
        self.objects.push(Inputs {
            path,
            values: fields.iter().map(input).collect(),
            is_complete: true,
        });
    }
}

/// The place where an input is written.
#[derive(Clone, Copy)]
struct InputSpans {
    name_span: Span,
    value_span: Span,
}

/// Returns the spans for each key of an object that is written out.
fn spans_of_keys(tree: &ValueTree<'_>, object: &Expression) -> HashMap<String, InputSpans> {
    let entries = keys(object).map(|key| {
        let spans =
            InputSpans { name_span: tree.place(key.span), value_span: tree.span_of(key.value) };
        (key.name.to_owned(), spans)
    });
    entries.collect()
}

/// Returns the spans for each local value of the file at `path`.
fn spans_of_locals(path: &Path, files: Files<'_>) -> HashMap<String, InputSpans> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return HashMap::default() };

    let locals = document.top_level().blocks("locals", 0).flat_map(|block| block.items().iter());
    let entries = locals.map(|local| {
        let spans = InputSpans { name_span: local.name_span(), value_span: local.value_span() };
        (local.name().into_owned(), spans)
    });
    entries.collect()
}
