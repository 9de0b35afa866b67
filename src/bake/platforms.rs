//! The platforms of a target, such as `linux/arm64/v8`.

use crate::diagnostic::Diagnostic;
use crate::messages::invalid_value;
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::table_checker::{Checker, Item, WrittenString};

#[rustfmt::skip]
const SYSTEMS: [&str; 10] =
    ["android", "darwin", "freebsd", "linux", "local", "macos", "netbsd", "openbsd", "wasi", "windows"];

#[rustfmt::skip]
const ARCHITECTURES: [&str; 21] = [
    "386", "aarch64", "amd64", "arm", "arm64", "armel", "armhf", "i386", "loong64", "mips", "mips64",
    "mips64le", "mipsle", "ppc64", "ppc64le", "riscv64", "s390x", "wasm", "wasm32", "x86-64", "x86_64",
];

pub(super) fn check<'a>(checker: &mut Checker<'a>, attribute: Item<'a>) {
    for WrittenString { text, span } in checker.strings(attribute) {
        let platforms = text.iter().flat_map(|text| text.split(','));
        if let Some(fault) =
            platforms.filter(|text| !text.is_empty()).find_map(|text| fault(text, span))
        {
            // Another target or file can replace the value.
            checker.report(attribute, fault.warning());
        }
    }
}

fn fault(platform: &str, span: Span) -> Option<Diagnostic> {
    let invalid = || invalid_value::expected(span, "platforms", "a platform such as `linux/amd64`");
    // A system can have a version in parentheses.
    let is_valid = |c: char| c.is_ascii_alphanumeric() || "_-.()+".contains(c);
    let platform = platform.to_ascii_lowercase();
    let parts: Vec<&str> = platform.split('/').collect();
    if parts.len() > 3 || parts.iter().any(|part| part.is_empty() || !part.chars().all(is_valid)) {
        return Some(invalid());
    }
    // Bake accepts any two names, but no builder has a misspelled one.
    let typo = |name: &str, known: &[&'static str]| {
        similar_name(name, known).filter(|_| !known.contains(&name))
    };
    let similar = match parts[..] {
        [system, architecture, ..] => {
            typo(system, &SYSTEMS).or_else(|| typo(architecture, &ARCHITECTURES))
        }
        _ if platform.contains('-') && !ARCHITECTURES.contains(&&*platform) => {
            return Some(invalid());
        }
        _ => None,
    };
    similar.map(|similar| invalid().help(did_you_mean(similar)))
}
