//! The settings of a unit that decide what its module gets: merge strategies, hooks and extra arguments.

use super::evaluation::{Config, Evaluator, UNKNOWN};
use crate::config::terraform::InlineVariable;
use crate::db::{Files, ParsedFile};
use crate::syntax::document::Node;
use crate::terraform::deployment::{Deployment, UNKNOWN_NAME};
use crate::terraform::environments::declared::ValueSource;
use crate::terraform::environments::guess::Guess;
use crate::types::{Marks, Type, constant_bool, infer_constant};
use indexmap::IndexMap;
use std::path::Path;

/// The programs with which a hook can add files to the module.
const COPYING_PROGRAMS: [&str; 3] = ["cp", "ln", "rsync"];

/// Checks whether the configuration at `path` may have an `include` with `merge_strategy = "deep"`.
pub(super) fn may_merge_deeply(path: &Path, files: Files<'_>) -> bool {
    may_have_strategy(path, &["deep", "deep_map_only"], files)
}

/// Like [`may_merge_deeply`], for an `include` that is not merged at all.
pub(super) fn may_skip_merge(path: &Path, files: Files<'_>) -> bool {
    may_have_strategy(path, &["no_merge"], files)
}

fn may_have_strategy(path: &Path, strategies: &[&str], files: Files<'_>) -> bool {
    merge_strategies(path, files)
        .iter()
        .any(|strategy| strategy.as_str().is_none_or(|name| strategies.contains(&name)))
}

/// Returns the `merge_strategy` of each `include` in a configuration.
pub(super) fn merge_strategies(path: &Path, files: Files<'_>) -> Vec<Type> {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return Vec::new() };

    // In JSON, it is not visible whether the block has a label.
    let items = document.top_level();
    let includes = items
        .blocks("include", 0)
        .chain(items.blocks("include", 1).filter(|block| block.is_json()));
    includes
        .map(|include| {
            include
                .attribute("merge_strategy")
                .map_or(Type::string("shallow"), |strategy| infer_constant(strategy).of)
        })
        .collect()
}

/// Checks whether a block has a `bool` setting that may be true.
pub(super) fn may_be_on(block: Node<'_>, setting: &str) -> bool {
    block.attribute(setting).is_some_and(|attribute| constant_bool(attribute) != Some(false))
}

/// Checks whether a `terraform` block has a hook that may copy files into the module.
pub(super) fn may_copy_files(block: Node<'_>, config: Config<'_>) -> bool {
    let hooks = block.items().iter().filter(|item| item.name().ends_with("_hook"));
    hooks.filter_map(|hook| hook.attribute("execute")).any(|command| {
        // All words are searched, since the program can be in a script, as in `["sh", "-c", "cp a b"]`.
        let command = config.value_of(command);
        let is_separator = |c: char| c.is_whitespace() || "/&|;(".contains(c);
        let mut words =
            command.parts().filter_map(Type::text).flat_map(|part| part.split(is_separator));
        words.any(|word| COPYING_PROGRAMS.contains(&word))
    })
}

/// Checks whether a unit may set a variable without its `inputs`.
pub(super) fn may_pass_variable(unit: &Deployment, name: &str, files: Files<'_>) -> bool {
    // An optional file may only exist where the unit is run.
    let has_optional =
        unit.configs.iter().any(|path| files.may_contain(path, "optional_var_files"));
    has_optional
        || value_sources(unit, &Evaluator::new(files))
            .is_none_or(|all| all.iter().any(|source| source.may_set(name, files)))
}

/// Returns what the plan of a unit gets besides its `inputs`, in the order of precedence: the files that it copies into
/// its module, and its `extra_arguments`. Returns `None` if these may set anything.
pub(super) fn value_sources(
    unit: &Deployment,
    evaluator: &Evaluator<'_>,
) -> Option<Vec<ValueSource>> {
    let files = evaluator.files;
    let (own_config, included) = unit.configs.split_first()?;

    // A block replaces an included one with the same label.
    let mut by_label = IndexMap::new();
    for path in included.iter().chain([own_config]) {
        let file = files.get::<ParsedFile>(path);
        let settings = file
            .document()
            .into_iter()
            .flat_map(|document| document.top_level().blocks("terraform", 0));
        for block in settings.flat_map(|terraform| terraform.items().blocks("extra_arguments", 1)) {
            let sources = sources_in(block, evaluator.config(path, &unit.directory))?;
            if !sources.is_empty() && path != own_config && may_skip_merge(own_config, files) {
                return None;
            }
            by_label.insert(block.label()?.text.into_owned(), sources);
        }
    }

    let is_copied = !unit.modules.contains(&unit.directory);
    let copied = if is_copied {
        Guess::of(&files.get(&unit.directory), files).automatic
    } else {
        Vec::new()
    };
    Some(
        copied.into_iter().map(ValueSource::File).chain(by_label.into_values().flatten()).collect(),
    )
}

/// Reads an `extra_arguments` block.
fn sources_in(block: Node<'_>, config: Config<'_>) -> Option<Vec<ValueSource>> {
    let Config { files, unit, .. } = config;
    let value = |name| {
        Some(block.attribute(name).map_or(Type::tuple([]), |item| config.value_of(item)))
            .filter(Type::is_present)
    };
    let file = |path: &str| files.file(unit, path).map(ValueSource::File);

    // Whether such a variable wins depends on the files of values.
    let mut sources = Vec::new();
    for name in value("env_vars")?.names().iter().filter_map(|name| name.strip_prefix("TF_VAR_")) {
        sources.push(ValueSource::Variable(InlineVariable {
            name: name.to_owned(),
            text: UNKNOWN_NAME.to_owned(),
            is_expression: true,
        }));
    }

    let arguments = value("arguments")?;
    let mut words = arguments.parts().map(|word| word.text().unwrap_or(UNKNOWN));
    while let Some(word) = words.next() {
        let (flag, attached) =
            word.split_once('=').map_or((word, None), |(flag, value)| (flag, Some(value)));
        match flag.trim_start_matches('-') {
            "var-file" => sources.push(file(attached.or_else(|| words.next())?)?),
            "var" => {
                let (name, text) = attached
                    .or_else(|| words.next())
                    .filter(|text| !text.contains(UNKNOWN))?
                    .split_once('=')?;
                let text = Some(text).filter(|_| !arguments.all_marks().has(Marks::SECRET))?;
                sources.push(ValueSource::Variable(InlineVariable {
                    name: name.to_owned(),
                    text: text.to_owned(),
                    is_expression: false,
                }));
            }
            _ if flag.contains(UNKNOWN) => return None,
            _ => {}
        }
    }

    for path in value("required_var_files")?.parts() {
        sources.push(file(path.as_str()?)?);
    }
    for path in value("optional_var_files")?.parts().map(Type::as_str) {
        let is_absent = files.locate(unit, path?.as_ref()).is_none()
            && !files.is_build_product(unit, path?.as_ref());
        if !is_absent {
            sources.push(file(path?)?);
        }
    }

    let is_for_plan = || {
        value("commands")
            .is_some_and(|all| all.parts().any(|command| command.as_str() == Some("plan")))
    };
    (sources.is_empty() || is_for_plan()).then_some(sources)
}
