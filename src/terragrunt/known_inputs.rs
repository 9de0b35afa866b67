//! The values of the `inputs` of a unit, with which its module is evaluated.

use super::readers::is_template;
use super::texts::tree_of;
use crate::db::{Derived, Files, ParsedFile};
use crate::syntax::document::ValueTree;
use crate::syntax::parse::{keys, unwrapped};
use crate::table_checker::type_at;
use crate::terraform::deployment::{Deployment, Input, Inputs};
use crate::terraform::model::{Role, module_paths};
use crate::types::Type;
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::path::Path;
use std::sync::Arc;

/// Signs in a configuration that inputs are replaced by other values, or merged in another way.
const OTHER_SOURCES: [&str; 5] = ["var_files", "-var", "TF_VAR_", "\"deep", "\"no_merge"];

/// Returns the inputs of the files that a unit includes, followed by its own. Returns `None` if
/// something else may replace any of them.
pub(super) fn of_unit(unit: &Deployment, files: Files<'_>) -> Option<Vec<Arc<Inputs>>> {
    let (own, included) = unit.configs.split_first()?;
    let has_other_source =
        |path: &Path| OTHER_SOURCES.iter().any(|sign| files.may_contain(path, sign));
    let copies_files =
        !unit.modules.contains(&unit.directory) && !module_paths(&unit.directory, files).is_empty();
    let generates_values = unit.generated.iter().any(|file| {
        Role::of_file(&file.name) == Role::Values
            || (Role::of_file(&file.name) == Role::Override && file.text.contains("variable"))
    });
    let is_doubtful = unit.is_partial
        || unit.modules.len() != 1
        || copies_files
        || generates_values
        || unit.configs.iter().any(|path| has_other_source(path))
        || is_template(own, files);
    (!is_doubtful).then(|| included.iter().chain([own]).map(|path| files.get(path)).collect())
}

impl Derived for Inputs {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let mut inputs = Self { path: path.to_owned(), ..Self::default() };
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else { return inputs };
        let written = document.top_level().find("inputs");
        let tree = written.and_then(tree_of);
        inputs.is_complete = written.is_none() || tree.is_some();
        if let Some(tree) = tree {
            add(&mut inputs, &tree, tree.expression(), files);
        }
        inputs
    }
}

/// Adds the value of `inputs`, or that of an argument of `merge` in it.
fn add(inputs: &mut Inputs, tree: &ValueTree<'_>, part: &Expression, files: Files<'_>) {
    let part = unwrapped(part);
    let merge = part.as_func_call().filter(|call| call.name.name.as_str() == "merge");
    if let Some(merge) = merge.filter(|merge| !merge.args.expand_final()) {
        return merge.args.iter().for_each(|argument| add(inputs, tree, argument, files));
    }
    let whole = tree.span_of(part);
    let value = type_at(&inputs.path, whole, files).filter(Type::is_present);
    let Some(fields) = value.as_ref().and_then(Type::fields) else {
        inputs.values.clear();
        inputs.is_complete = false;
        return;
    };
    let keys: HashMap<_, _> = keys(part).map(|key| (key.name, key)).collect();
    inputs
        .values
        .retain(|earlier| value.as_ref().and_then(|value| value.field(&earlier.name)).is_none());
    inputs.values.extend(fields.iter().map(|field| {
        let key = keys.get(&*field.name);
        Input {
            name: Arc::clone(&field.name),
            value: field.of.clone(),
            name_span: key.map_or(whole, |key| tree.place(key.span)),
            value_span: key.map_or(whole, |key| tree.span_of(key.value)),
        }
    }));
}
