//! The texts that an expression can have, as far as they are known without running Terragrunt.

use crate::db::{Files, ParsedFile, SMALL_FILE, parent};
use crate::source::absolute;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{keys, unwrapped};
use crate::table_checker::has_placeholder;
use hcl_edit::expr::{Expression, FuncCall, Traversal, TraversalOperator};
use hcl_edit::template::{Directive, Element, Template};
use std::cell::{Cell, RefCell};
use std::path::{Path, PathBuf};

/// Placeholder for a part of a text that is not known.
pub(super) const UNKNOWN: &str = "\0";
/// Maximum number of alternatives of a text.
const MAX_TEXTS: usize = 16;
/// Maximum length of a text that a template builds.
const MAX_LENGTH: usize = 1 << 20;
/// Maximum depth of expressions, including the definitions that they refer to.
const MAX_DEPTH: usize = 48;
/// Maximum number of evaluated expressions for a unit.
const MAX_STEPS: usize = 20_000;

/// The alternatives of a text; at least one.
pub(super) type Texts = Vec<String>;

pub(super) fn unknown() -> Texts {
    vec![UNKNOWN.to_owned()]
}

/// The work of the evaluation for one unit.
#[derive(Default)]
pub(super) struct Budget {
    steps: Cell<usize>,
    /// The files that were read with `file` or `templatefile`.
    read: RefCell<Vec<PathBuf>>,
    /// Whether a value was taken from a file whose values are secret.
    has_secret: Cell<bool>,
}

impl Budget {
    pub(super) fn into_read_files(self) -> Vec<PathBuf> {
        self.read.into_inner()
    }
}

/// The place of an expression.
#[derive(Clone, Copy)]
pub(super) struct Scope<'a> {
    pub(super) files: Files<'a>,
    /// The directory of the unit, where relative paths start.
    pub(super) unit: &'a Path,
    /// The file that contains the expression: that of the unit, or one that it includes.
    pub(super) file: &'a Path,
    budget: &'a Budget,
    depth: usize,
}

/// Returns the tree of the value of an attribute. Those in JSON are not evaluated.
pub(super) fn tree_of(attribute: Node<'_>) -> Option<ValueTree<'_>> {
    if attribute.is_json() { None } else { attribute.tree() }
}

/// Returns the text of an expression in `file` for the unit in the directory `unit`, if it is certain.
pub(super) fn certain_text(
    expression: &Expression,
    file: &Path,
    unit: &Path,
    files: Files<'_>,
) -> Option<String> {
    CertainText::of(expression, file, unit, files).map(|certain| certain.text)
}

/// The only text that an expression can have.
pub(super) struct CertainText {
    pub(super) text: String,
    /// Whether it may contain the text of a file, or a value from a confidential one.
    pub(super) is_secret: bool,
}

impl CertainText {
    /// Like [`certain_text`], for a text that a message may quote.
    pub(super) fn of(
        expression: &Expression,
        file: &Path,
        unit: &Path,
        files: Files<'_>,
    ) -> Option<Self> {
        let budget = Budget::default();
        let texts = Scope::new(file, unit, &budget, files).texts(expression);
        let [text] = <[String; 1]>::try_from(texts).ok()?;
        if text.contains(UNKNOWN) || has_placeholder(&text) {
            return None;
        }
        Some(Self { text, is_secret: budget.has_secret.get() })
    }

    /// Returns the text for a message.
    pub(super) fn shown(&self) -> &str {
        if self.is_secret { "…" } else { &self.text }
    }

    /// Returns the last name of a path for a message.
    pub(super) fn last_name(&self) -> &str {
        let path = self.shown();
        path.trim_end_matches('/').rsplit('/').next().unwrap_or(path)
    }
}

pub(super) fn shown(path: &Path) -> String {
    path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
}

/// Returns the relative path between two absolute ones.
pub(super) fn relative(from: &Path, to: &Path) -> PathBuf {
    let common = from.components().zip(to.components()).take_while(|(a, b)| a == b).count();
    let up = from.components().skip(common).map(|_| std::path::Component::ParentDir);
    let path: PathBuf = up.chain(to.components().skip(common)).collect();
    if path.as_os_str().is_empty() { ".".into() } else { path }
}

fn concat(parts: impl Iterator<Item = Texts>) -> Texts {
    let mut texts = vec![String::new()];
    for mut part in parts {
        if texts.len() * part.len() > MAX_TEXTS {
            part = unknown();
        }
        if let [only] = &part[..] {
            for text in &mut texts {
                text.push_str(only);
            }
        } else {
            texts = texts
                .iter()
                .flat_map(|text| part.iter().map(move |end| format!("{text}{end}")))
                .collect();
        }
        if texts.iter().any(|text| text.len() > MAX_LENGTH) {
            return unknown();
        }
    }
    texts
}

impl<'a> Scope<'a> {
    pub(super) fn new(
        file: &'a Path,
        unit: &'a Path,
        budget: &'a Budget,
        files: Files<'a>,
    ) -> Self {
        Self { files, unit, file, budget, depth: 0 }
    }

    /// Returns the texts that the value of an attribute can have.
    pub(super) fn texts_of(self, attribute: Node<'_>) -> Texts {
        tree_of(attribute).map_or_else(unknown, |tree| self.texts(tree.expression()))
    }

    /// Returns the file whose path is the only text of the value of an attribute.
    pub(super) fn file_of(self, attribute: Node<'_>) -> Option<PathBuf> {
        self.file_at(tree_of(attribute)?.expression())
    }

    /// Returns the texts that `expr` can have.
    pub(super) fn texts(self, expr: &Expression) -> Texts {
        self.select(expr, &[])
    }

    /// Returns the texts of the nested attribute `steps` of the value of `expr`.
    pub(super) fn select(mut self, expr: &Expression, steps: &[&str]) -> Texts {
        self.depth += 1;
        self.budget.steps.set(self.budget.steps.get() + 1);
        if self.depth > MAX_DEPTH || self.budget.steps.get() > MAX_STEPS {
            return unknown();
        }
        let texts = match (unwrapped(expr), steps) {
            (Expression::String(text), []) => Some(vec![text.as_str().to_owned()]),
            (Expression::StringTemplate(template), []) => Some(self.elements(template.iter())),
            (Expression::HeredocTemplate(heredoc), []) => Some(self.template(&heredoc.template)),
            (Expression::Conditional(choice), _) => Some(
                [&choice.true_expr, &choice.false_expr]
                    .map(|branch| self.select(branch, steps))
                    .concat(),
            ),
            (Expression::Traversal(traversal), _) => self.traversal(traversal, steps),
            (Expression::FuncCall(call), _) => self.call(call, steps),
            (object, [key, rest @ ..]) => keys(object)
                .find(|found| found.name == *key)
                .map(|found| self.select(found.value, rest)),
            _ => None,
        };
        texts.filter(|texts| (1..=MAX_TEXTS).contains(&texts.len())).unwrap_or_else(unknown)
    }

    fn template(self, template: &Template) -> Texts {
        self.elements(template.iter())
    }

    fn elements<'e>(self, elements: impl Iterator<Item = &'e Element>) -> Texts {
        concat(elements.map(|element| match element {
            Element::Literal(text) => vec![text.as_str().to_owned()],
            Element::Interpolation(part) => self.texts(&part.expr),
            Element::Directive(directive) => match &**directive {
                Directive::If(choice) => {
                    let other =
                        choice.else_expr.as_ref().map(|other| self.template(&other.template));
                    [self.template(&choice.if_expr.template), other.unwrap_or(vec![String::new()])]
                        .concat()
                }
                Directive::For(repeated) => self.template(&repeated.for_expr.template),
            },
        }))
    }

    fn traversal(self, traversal: &Traversal, rest: &[&str]) -> Option<Texts> {
        let steps = traversal.operators.iter().map(|operator| match operator.value() {
            TraversalOperator::GetAttr(name) => Some(name.as_str()),
            TraversalOperator::Index(key) => key.as_str(),
            _ => None,
        });
        let steps = [&steps.collect::<Option<Vec<_>>>()?, rest].concat();
        match (traversal.expr.as_variable().map(hcl_edit::Ident::as_str), &steps[..]) {
            (Some("local"), _) => self.in_file(&[&["locals"], &steps[..]].concat()),
            (Some("include"), [label, rest @ ..]) => {
                let (label, rest) =
                    if *label == "locals" { (None, &steps[..]) } else { (Some(*label), rest) };
                Scope { file: &self.included(label)?, ..self }.in_file(rest)
            }
            _ => Some(self.select(&traversal.expr, &steps)),
        }
    }

    /// Returns the texts of a local value or an input of the file.
    fn in_file(self, steps: &[&str]) -> Option<Texts> {
        let file = self.files.get::<ParsedFile>(self.file);
        let items = file.valid_document()?.top_level();
        if self.files.is_confidential(self.file) {
            self.budget.has_secret.set(true);
        }

        let (attribute, rest) = match steps {
            ["locals", name, rest @ ..] => {
                (items.blocks("locals", 0).find_map(|block| block.attribute(name))?, rest)
            }
            [name, rest @ ..] => (items.attribute(name)?, rest),
            [] => return None,
        };
        Some(self.select(tree_of(attribute)?.expression(), rest))
    }

    /// Returns the file whose path is the only text of `expr`.
    fn file_at(self, expr: &Expression) -> Option<PathBuf> {
        let [path] = &self.texts(expr)[..] else { return None };
        self.files.file(self.unit, path)
    }

    /// Returns the file of the `include` block with this label, or of the first one.
    fn included(self, label: Option<&str>) -> Option<PathBuf> {
        let file = self.files.get::<ParsedFile>(self.file);
        let is_wanted = |block: &Node<'_>| {
            label.is_none_or(|label| block.label().is_some_and(|own| own.text == label))
        };
        let block = file.valid_document()?.top_level().blocks("include", 1).find(is_wanted)?;
        self.file_of(block.attribute("path")?)
    }

    /// Returns the path that a function without a path as its argument returns.
    fn directory(self, function: &str, label: Option<&str>) -> Option<PathBuf> {
        let repository = || self.files.repository(self.unit);
        let including = || parent(self.included(label).as_deref().unwrap_or(self.file)).to_owned();
        Some(match function {
            "get_terragrunt_dir" | "get_original_terragrunt_dir" => self.unit.to_owned(),
            "get_parent_terragrunt_dir" => including(),
            "get_repo_root" => repository(),
            "get_path_from_repo_root" => relative(&repository(), self.unit),
            "get_path_to_repo_root" => relative(self.unit, &repository()),
            "path_relative_to_include" => relative(&including(), self.unit),
            "path_relative_from_include" => relative(self.unit, &including()),
            _ => return None,
        })
    }

    fn call(self, call: &FuncCall, steps: &[&str]) -> Option<Texts> {
        let name = call.name.name.as_str();
        let first = call.args.get(0);
        let map = |apply: &dyn Fn(&str) -> Option<String>| -> Option<Texts> {
            let texts = self.texts(first?).into_iter();
            texts.map(|text| if text.contains(UNKNOWN) { None } else { apply(&text) }).collect()
        };
        match name {
            "read_terragrunt_config" => {
                let file = &self.file_at(first?)?;
                Scope { file, unit: parent(file), ..self }.in_file(steps)
            }
            "try" | "coalesce" => {
                Some(call.args.iter().flat_map(|arg| self.select(arg, steps)).collect())
            }
            _ if !steps.is_empty() => None,
            "find_in_parent_folders" if first.is_none() => {
                Some(vec![self.find_above("terragrunt.hcl")?])
            }
            "find_in_parent_folders" => {
                map(&|name| self.find_above(name)).or_else(|| Some(self.texts(call.args.get(1)?)))
            }
            "dirname" => map(&|path| Some(shown(Path::new(path).parent()?))),
            "basename" => map(&|path| Some(shown(Path::new(path).file_name()?.as_ref()))),
            "abspath" => map(&|path| Some(shown(&absolute(self.unit, path.as_ref())))),
            "trimspace" | "chomp" => map(&|text| Some(text.trim().to_owned())),
            "file" => map(&|path| self.read(path)),
            "templatefile" => {
                let [text] = &map(&|path| self.read(path))?[..] else { return None };
                Some(self.template(&hcl_edit::parser::parse_template(text).ok()?))
            }
            "format" => {
                let pieces = first?.as_str()?.split("%s").map(|piece| vec![piece.to_owned()]);
                let values = call
                    .args
                    .iter()
                    .skip(1)
                    .map(|arg| self.texts(arg))
                    .chain([vec![String::new()]]);
                let is_plain = !first?.as_str()?.replace("%s", "").contains('%');
                is_plain.then(|| concat(pieces.zip(values).flat_map(<[Texts; 2]>::from)))
            }
            _ => Some(vec![shown(&self.directory(name, first.and_then(Expression::as_str))?)]),
        }
    }

    fn find_above(self, name: &str) -> Option<String> {
        let mut paths =
            self.files.ancestors(self.unit).skip(1).map(|directory| directory.join(name));
        paths.find(|path| self.files.locate(self.unit, path).is_some()).map(|path| shown(&path))
    }

    /// Reads a file. Unlike other paths, this one starts at the file with the expression.
    fn read(self, path: &str) -> Option<String> {
        let path = self
            .files
            .file(parent(self.file), path)
            .or_else(|| self.files.file(self.unit, path))?;
        let text = self.files.text_up_to(&path, SMALL_FILE)?.to_string();
        self.budget.read.borrow_mut().push(path);
        self.budget.has_secret.set(true);
        Some(text)
    }
}
