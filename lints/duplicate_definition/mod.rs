//! `duplicate-definition`: a definition with the same name as another one. In Rootform sources, it
//! is reported by the modules that use `crate::messages::duplicate_definition`.

pub(crate) mod messages;

use crate::diagnostic::{Diagnostic, FileDiagnostic, Location};
use crate::lint::declare_lint;
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass};

declare_lint! {
    name: "duplicate-definition",
    group: Correctness,
    summary: "definition with the same name as another one",
    languages: [Rootform, Terraform, Nomad, Packer],
    codes: ["DUPLICATE_ID"],
    reported_for: Unit,
    passes: [ModulePass(in_module)],
}

fn in_module(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    for (file, definition, known) in module.duplicates() {
        let symbol = &definition.symbol;
        let message = format!("{} `{}` is already defined", symbol.kind.noun(), symbol.full_name());
        let related = (known.file != file).then(|| (context.texts)(known.file));
        let first = Location { file: related, span: known.first.header };
        let diagnostic = Diagnostic::new(NAME, definition.header, message)
            .related_at(first, "first defined here")
            .help("rename or remove one of them");
        out.push(FileDiagnostic { file, diagnostic });
    }
}
