//! References to an attribute whose value changes in an upgrade, while another attribute keeps the old value.
//!
//! ```hcl
//! output "database" {
//!   value = aws_db_instance.shop.id # was the `identifier` until version 5
//! }
//! ```
//!
//! Nothing shows which of the two values such code needs, except the version that it was written for. That's why only an
//! upgrade reports it. [`super::changed`] covers the arguments that are known to need one of them.

use super::NAME;
use super::changed::{AttributeReach, collect_uses, providing_modules};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::facts::SilentChange;
use crate::diagnostic::refusal::{MigrationRefusal, OrRefusal, UpgradeRefusal, refuse_if};
use crate::languages::lint_files::migrations::{Migration, ReferenceChange, provider_migrations};
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::model::Module;
use crate::languages::terraform::model::copies::is_downloaded_module;
use crate::languages::terraform::origins::{
    CallerSearch, NamedRead, ResourceAttribute, ValueOrigin, origins_of_part, visit_named_reads,
};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::RootVersion;
use crate::languages::terraform::upgrade::{crosses_major, roots_before, upgrades};
use crate::migration::is_fixable_block;
use crate::providers::ProviderUpgrade;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::is_call_of;
use crate::syntax::reach::visit_parts;
use crate::text::PathText;
use foldhash::HashSet;
use hcl_edit::expr::Expression;
use std::cell::LazyCell;
use std::path::PathBuf;

pub(super) fn check(context: &ModuleContext<'_>) {
    for upgrade in upgrades(context.files()) {
        for migration in provider_migrations(&upgrade.address) {
            if let Some(change) = migration.identifier().filter(|change| change.were_equal)
                && let Some(checker) = ChangeChecker::new(migration, change, upgrade, context)
            {
                checker.check_module();
            }
        }
    }
}

/// The check of one module for one changed attribute.
struct ChangeChecker<'a> {
    change: &'static ReferenceChange,
    /// The major version that changes the value.
    major: u64,
    upgrade: &'a ProviderUpgrade,
    /// A root module that may have the new value already, so that the code may be written for it.
    uncertain_root: Option<PathBuf>,
    /// Whether some root module is known to have the old value.
    has_old_root: bool,
    context: &'a ModuleContext<'a>,
}

impl<'a> ChangeChecker<'a> {
    /// Returns `None` unless the upgrade may change the value of a resource that the module can see.
    fn new(
        migration: &Migration,
        change: &'static ReferenceChange,
        upgrade: &'a ProviderUpgrade,
        context: &'a ModuleContext<'a>,
    ) -> Option<Self> {
        let (files, major) = (context.files(), migration.since.major);
        if upgrade.version.major < major || upgrade.old_major.is_some_and(|old| old >= major) {
            return None;
        }

        // A module that only gets the resource from another one may not use the provider itself.
        let has_resource = |module: &Module| {
            let mut addresses = module.declarations.iter().map(|it| &it.symbol.address);
            addresses.any(|address| change.is_for_resource(address))
        };
        let directory = if has_resource(context.module) {
            context.module.directory.clone()
        } else {
            providing_modules(context).into_iter().find(|other| has_resource(&files.get(other)))?
        };

        let roots = roots_before(&directory, &upgrade.address, files);
        let has_old_value =
            |root: &RootVersion| crosses_major(root, major, upgrade, files.option());
        let may_have_old_value = |root: &RootVersion| {
            has_old_value(root) || (root.locked.is_none() && !root.is_after(major - 1))
        };
        if !roots.is_empty() && !roots.iter().any(may_have_old_value) {
            return None;
        }

        let has_old_root = roots.iter().any(has_old_value);
        let uncertain_root = if roots.is_empty() && upgrade.old_major.is_none() {
            Some(directory)
        } else {
            roots.into_iter().find(|root| !has_old_value(root)).map(|root| root.directory)
        };
        Some(Self { change, major, upgrade, uncertain_root, has_old_root, context })
    }

    fn check_module(&self) {
        let context = self.context;
        let known_reads = LazyCell::new(|| self.reads_for_known_arguments());

        for file in context.module.file_ids() {
            let module_file = &context.module.files[file];
            if !module_file.is_own() || module_file.role == Role::Values {
                continue;
            }

            for attribute in attributes_in(context.sources().top_level(file)) {
                self.check_templates(attribute);
                visit_named_reads(attribute, &|name| name == self.change.from, &mut |read| {
                    let origins =
                        read.origins(CallerSearch::All, context.sources(), context.files());
                    let Some(changed) = origins.iter().find_map(|it| self.as_changed(it, read))
                    else {
                        return;
                    };

                    // A known argument is reported by the module with the resource, unless that's installed.
                    if is_downloaded_module(&changed.directory)
                        || !known_reads.contains(&(module_file.path.clone(), read.name_span))
                    {
                        self.report(read, changed, &origins);
                    }
                });
            }
        }
    }

    /// Points out each template that gets a whole resource, as in `templatefile("a.tftpl", { db = aws_db_instance.shop })`.
    /// Nothing shows that the template reads the changed attribute, so this never holds back an upgrade.
    fn check_templates(&self, attribute: Node<'_>) {
        // Fast path: skip parsing a value without such a call.
        if attribute.is_json() || !attribute.text(attribute.value_span()).contains("template") {
            return;
        }
        let Some(tree) = attribute.tree() else { return };
        let (sources, files) = (self.context.sources(), self.context.files());

        visit_parts(tree.expression(), &mut |part, _| {
            if let Expression::FuncCall(call) = part
                && is_call_of(call, &["templatefile", "templatestring"])
                && let Some(variables) = call.args.get(1)
            {
                let is_answer = |origin: &ValueOrigin| self.as_whole_resource(origin).is_some();
                let origins = origins_of_part(
                    (attribute, &tree),
                    (variables, &[]),
                    &is_answer,
                    sources,
                    files,
                );
                if let Some(resource) = origins.iter().find_map(|it| self.as_whole_resource(it)) {
                    let diagnostic = self.describe_template(tree.span_of(variables), resource);
                    self.context.report(attribute.file, diagnostic);
                }
            }
        });
    }

    /// Returns the address of the resource if an `origin` is all of one whose attribute changes.
    fn as_whole_resource<'o>(&self, origin: &'o ValueOrigin) -> Option<&'o str> {
        let ValueOrigin::Attribute(ResourceAttribute { address, path, .. }) = origin else {
            return None;
        };
        (path.is_empty() && self.change.is_for_resource(address)).then_some(address)
    }

    fn describe_template(&self, variables: Span, resource: &str) -> Diagnostic {
        let ReferenceChange { from, to, .. } = self.change;
        let provider = &self.upgrade.address;
        let message = format!(
            "the template gets all of `{resource}`, whose `{from}` is no longer its `{to}` in {provider} {}",
            self.major
        );

        let mut diagnostic = Diagnostic::new(NAME, variables, message)
            .quoting_no_secret()
            .help(format!("if the template reads `{from}`, use `{to}` to keep the value"))
            .caution();
        diagnostic.set_provider(provider);
        diagnostic.refuse_fix(UpgradeRefusal::CodeInTemplate);
        diagnostic
    }

    /// Returns the attribute if an `origin` of a `read` is the one that changes.
    fn as_changed<'o>(
        &self,
        origin: &'o ValueOrigin,
        read: &NamedRead<'_>,
    ) -> Option<&'o ResourceAttribute> {
        let ValueOrigin::Attribute(attribute) = origin else { return None };

        // In `local.database.id`, the local value may be an object that has its own read: `{ id = aws_db_instance.a.id }`.
        let selected = attribute.whole_selection(&self.change.from)?;
        let is_this_read = selected.span.overlaps(read.name_span)
            && *selected.file == self.context.module.files[read.attribute.file].path;
        (is_this_read && self.change.is_for_resource(&attribute.address)).then_some(attribute)
    }

    /// Returns the files and spans of the names whose values reach an argument that is known to need one of the attributes.
    fn reads_for_known_arguments(&self) -> HashSet<(PathBuf, Span)> {
        let migrations = provider_migrations(&self.upgrade.address).iter();
        let migrations: Vec<_> = migrations.filter(|it| it.identifier().is_some()).collect();

        let uses = collect_uses(AttributeReach::ConnectedModules, &migrations, self.context);
        let names = uses.into_iter().flat_map(|attribute_use| attribute_use.attribute.path);
        names.map(|name| (name.file.to_path_buf(), name.span)).collect()
    }

    fn report(&self, read: &NamedRead<'_>, changed: &ResourceAttribute, origins: &[ValueOrigin]) {
        let ReferenceChange { from, to, .. } = self.change;
        let (resource, provider) = (&changed.address, &self.upgrade.address);
        let message = format!(
            "the `{from}` of `{resource}` is no longer its `{to}` in {provider} {}",
            self.major
        );

        let mut diagnostic = Diagnostic::new(NAME, read.name_span, message).quoting_no_secret();
        diagnostic.set_provider(provider);
        if self.has_old_root {
            diagnostic.set_silent_change(SilentChange::NeedsOldVersion);
        }
        let new_name = read.attribute.text(read.name_span).replacen(from, to, 1);
        let fix = Fix::unsafe_edits(
            format!("use `{to}` to keep the value"),
            [Edit::replace(read.name_span, new_name)],
        );
        diagnostic.set_fix(fix.migration());

        if let Some(root) = &self.uncertain_root {
            let root = self.context.files().shown_directory(root).with_slashes();
            diagnostic.withhold_fix(MigrationRefusal::MayHaveNewValue { root, major: self.major });
            diagnostic = diagnostic.caution();
        } else if let Err(refusal) = self.check_fixable(read, origins) {
            diagnostic.withhold_fix(refusal);
        }
        self.context.report(read.attribute.file, diagnostic);
    }

    /// Refuses the fix unless everything that a `read` may select from has the other attribute.
    fn check_fixable(&self, read: &NamedRead<'_>, origins: &[ValueOrigin]) -> OrRefusal<()> {
        for origin in origins.iter().filter(|origin| !matches!(origin, ValueOrigin::Null)) {
            let attribute = self.as_changed(origin, read).ok_or(MigrationRefusal::OtherOrigin)?;
            let is_uneditable = attribute.path.iter().any(|name| name.is_uneditable);
            refuse_if(is_uneditable, MigrationRefusal::SelectedFromPassedValue)?;
        }

        let file = read.attribute.file;
        if let Some(refusal) = self.context.why_not_rewritable(file) {
            return Err(refusal);
        }
        let owner = self.context.declaration_at(file, read.name_span);
        let is_only_definition = owner.is_none_or(|owner| is_fixable_block(owner, self.context));
        refuse_if(!is_only_definition, MigrationRefusal::MayBeDefinedElsewhere)
    }
}
