//! The code that stops an upgrade, but that `rf` cannot change: installed modules, files that Terragrunt generates, and
//! the providers of tests.

use crate::analysis::Analyzer;
use crate::db::{Files, parent};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::refusal::UpgradeRefusal;
use crate::diagnostic::{Diagnostic, Location};
use crate::lint::is_of_error_lint;
use crate::messages::{invalid_version, syntax_error};
use crate::project::Project;
use crate::providers::Upgrade;
use crate::span::Span;
use crate::terraform::analyzer::Terraform;
use crate::terraform::deployment::{Generated, orchestrator};
use crate::terraform::model::{
    Declaration, Demand, Module, Role, Sources, SymbolKind, called_directories, reachable,
};
use crate::terraform::upgrade::{
    UpgradeRun, check_generated, excludes, is_about_upgrade, upgrades,
};
use crate::text::{counted, find_word};
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Adds a diagnostic to the `module` or `generate` block that is responsible for each obstacle.
pub(super) fn add(project: &mut Project, run: &UpgradeRun) {
    let files = project.workspace.files();
    let directories: BTreeSet<&Path> = project.files.iter().map(|file| parent(&file.key)).collect();

    let mut found = Vec::new();
    let mut seen = HashSet::default();
    for directory in directories {
        let module = files.get::<Module>(directory);
        for call in module.symbols(SymbolKind::Module) {
            let path = &module.files[call.file].path;
            found.extend(
                in_installed(call, &module, files)
                    .into_iter()
                    .map(|obstacle| (path.clone(), obstacle)),
            );
        }

        found.extend(in_test_providers(&module, files));

        for generated in &orchestrator(files).deployment_in(directory, files).generated {
            // Many units generate the same file, with different values in it.
            for obstacle in in_generated(generated, directory, run, files) {
                if seen.insert((generated.origin.clone(), obstacle.span, obstacle.message.clone()))
                {
                    found.push((generated.origin.clone(), obstacle));
                }
            }
        }
    }

    for (path, obstacle) in found {
        if let Some(at) = project.position(&path) {
            project.files[at].obstacles.push(obstacle);
        }
    }
}

/// Returns the constraints of a module that exclude a new version.
fn excluding<'a>(
    module: &'a Module,
    files: Files<'a>,
) -> impl Iterator<Item = (&'a Demand, &'a Upgrade)> {
    module.requirements.demands.iter().filter_map(move |demand| {
        let upgrade = upgrades(files).iter().find(|upgrade| upgrade.address == demand.address)?;
        excludes(&demand.constraint, upgrade).then_some((demand, upgrade))
    })
}

fn excludes_upgrade(span: Span, (demand, upgrade): (&Demand, &Upgrade)) -> Diagnostic {
    invalid_version::excludes_upgrade(span, &demand.constraint, &upgrade.address, &upgrade.first)
}

/// Returns a diagnostic for the first constraint and the first error in an installed module, and in those that it calls.
fn in_installed(call: &Declaration, caller: &Module, files: Files<'_>) -> Vec<FullDiagnostic> {
    let is_remote = call.source().is_some_and(|source| source.local_path().is_none());
    let Some(installed) = caller.target(call, files).ok().filter(|_| is_remote) else {
        return Vec::new();
    };

    let mut constraints = Vec::new();
    let mut errors = Vec::new();
    for directory in reachable(&installed, |module| called_directories(module, files)) {
        let module = files.get::<Module>(&directory);
        let with_path =
            |pair: (&Demand, &Upgrade)| (pair.0.path.clone(), excludes_upgrade(pair.0.span, pair));
        constraints.extend(excluding(&module, files).map(with_path));

        let report = Terraform.report(&directory, files);
        for (_, file) in module.configuration() {
            let all = report.member(&file.path).into_iter().flat_map(|member| &member.diagnostics);
            let stopping = all.filter(|found| {
                is_about_upgrade(found, files)
                    && is_of_error_lint(found)
                    && found.lint != invalid_version::NAME
            });
            errors.extend(stopping.map(|found| (file.path.clone(), found.text().clone())));
        }
    }

    let report = |(all, noun): (Vec<(_, Diagnostic)>, &str)| {
        let (path, first): &(PathBuf, _) = all.first()?;
        let message = format!(
            "the installed module of `{}` has {} that the new version breaks",
            call.symbol.address,
            counted(all.len(), noun)
        );
        let place = Location { file: Some(files.get(path)), span: first.span };
        let diagnostic = Diagnostic::new(first.lint, call.header, message)
            .related_at(place, "the first one")
            .help("use a release of the module that supports the new version, and run `terraform get`");
        Some(leftover(diagnostic, UpgradeRefusal::InstalledModule))
    };
    [(constraints, "version constraint"), (errors, "place")]
        .into_iter()
        .filter_map(report)
        .collect()
}

/// Returns the diagnostics for a file that the Terragrunt unit in a directory generates.
fn in_generated(
    generated: &Generated,
    directory: &Path,
    run: &UpgradeRun,
    files: Files<'_>,
) -> Vec<FullDiagnostic> {
    let (module, found) = check_generated(generated, directory, files);
    let mut found: Vec<Diagnostic> = found.into_iter().map(FullDiagnostic::into_public).collect();
    if run.raises_constraints {
        found
            .extend(excluding(&module, files).map(|pair| excludes_upgrade(generated.header, pair)));
    }

    let mut names = upgrades(files).iter().filter_map(|upgrade| upgrade.address.rsplit('/').next());
    if module.files[0].is_broken()
        && let Some(name) = names.find(|name| find_word(&generated.text, name).is_some())
    {
        let message = format!(
            "the text mentions `{name}`, but has parts that are not known; check it by hand"
        );
        found.push(Diagnostic::new(syntax_error::NAME, generated.header, message));
    }

    let report = |inner: Diagnostic| {
        let message = format!("in the generated `{}`: {}", generated.name.display(), inner.message);
        leftover(
            Diagnostic::new(inner.lint, generated.header, message),
            UpgradeRefusal::CodeInString,
        )
    };
    found.into_iter().map(report).collect()
}

/// Returns the diagnostics for the `provider` blocks in the tests of a module, which lints do not compare with schemas.
fn in_test_providers(module: &Module, files: Files<'_>) -> Vec<(PathBuf, FullDiagnostic)> {
    let sources = Sources::new(module, files);
    let tests = module.file_ids().filter(|file| module.files[*file].role == Role::Test);

    let mut all = Vec::new();
    for block in tests
        .flat_map(|file| sources.top_level(file))
        .filter(|block| block.is("provider") && !block.is_json())
    {
        let origin = module.files[block.file].path.clone();
        let text = format!("{}\n", block.text(block.extent())).into();
        let copy = Generated {
            origin: origin.clone(),
            header: block.header(),
            name: "provider.tf".into(),
            text,
        };
        for found in check_generated(&copy, &module.directory, files).1 {
            let diagnostic = Diagnostic::new(
                found.lint,
                found.span.shifted(block.extent().start),
                &found.message,
            );
            all.push((origin.clone(), leftover(diagnostic, UpgradeRefusal::ProviderOfTest)));
        }
    }
    all
}

fn leftover(diagnostic: Diagnostic, refusal: UpgradeRefusal) -> FullDiagnostic {
    let mut diagnostic = FullDiagnostic::from(diagnostic);
    diagnostic.refuse_fix(refusal);
    diagnostic
}
