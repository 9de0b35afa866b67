//! The platforms of a target, such as `linux/arm64/v8`.

use crate::diagnostic::Diagnostic;
use crate::languages::table_checker::{TableChecker, TableItem, WrittenString};
use crate::messages::invalid_value;
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};

#[rustfmt::skip]
const SYSTEMS: [&str; 10] =
    ["android", "darwin", "freebsd", "linux", "local", "macos", "netbsd", "openbsd", "wasi", "windows"];

#[rustfmt::skip]
const ARCHITECTURES: [&str; 21] = [
    "386", "aarch64", "amd64", "arm", "arm64", "armel", "armhf", "i386", "loong64", "mips", "mips64",
    "mips64le", "mipsle", "ppc64", "ppc64le", "riscv64", "s390x", "wasm", "wasm32", "x86-64", "x86_64",
];

/// Checks the attribute `platforms`. Each string can list several platforms, and gets at most one diagnostic.
pub(super) fn check<'a>(checker: &mut TableChecker<'a>, attribute: TableItem<'a>) {
    for WrittenString { text, span } in checker.strings(attribute) {
        let Some(text) = text else { continue };

        let mut platforms = text.split(',').filter(|platform| !platform.is_empty());
        if let Some(diagnostic) = platforms.find_map(|platform| check_platform(platform, span)) {
            // Another target or file can replace the value.
            checker.report(attribute, diagnostic.likely_mistake());
        }
    }
}

fn check_platform(platform: &str, span: Span) -> Option<Diagnostic> {
    let invalid = || invalid_value::expected(span, "platforms", "a platform such as `linux/amd64`");

    let platform = platform.to_ascii_lowercase();
    let parts: Vec<&str> = platform.split('/').collect();
    if parts.len() > 3 || !parts.iter().copied().all(is_valid_part) {
        return Some(invalid());
    }

    match parts[..] {
        // Bake accepts any two names, but no builder has a misspelled platform.
        [system, architecture, ..] => {
            let suggestion = correct_typo(system, &SYSTEMS)
                .or_else(|| correct_typo(architecture, &ARCHITECTURES))?;
            Some(invalid().help(did_you_mean(suggestion)))
        }
        // `linux-amd64` is a mistake, but `x86-64` is an architecture.
        [name] if name.contains('-') && !ARCHITECTURES.contains(&name) => Some(invalid()),
        _ => None,
    }
}

fn is_valid_part(part: &str) -> bool {
    // A system can have a version in parentheses.
    !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric() || "_-.()+".contains(c))
}

/// Returns the valid name that `name` probably means, unless `name` is valid itself.
fn correct_typo(name: &str, valid_names: &[&'static str]) -> Option<&'static str> {
    if valid_names.contains(&name) {
        return None;
    }
    similar_name(name, valid_names)
}
