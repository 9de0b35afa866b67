//! Writes the data of the built-in provider schemas to standard output. The arguments are exports
//! with names such as `aws-6.46.0.json`, whose rules are in `aws-6.46.0.rules` if any were learned.
//! `.ci/providers` runs it.

#[path = "../../src/providers/export/mod.rs"]
mod export;
#[expect(dead_code, reason = "a part of it is for reading")]
#[path = "../../src/providers/format.rs"]
mod format;

use std::error::Error;
use std::io::Write;

fn main() -> Result<(), Box<dyn Error>> {
    let mut paths: Vec<String> = std::env::args().skip(1).collect();
    paths.sort();

    let mut writer = export::SchemaWriter::new();
    for path in &paths {
        let version = path.trim_end_matches(".json").rsplit('-').next().unwrap_or_default();
        let json = std::fs::read_to_string(path)?;
        let rules = std::fs::read_to_string(path.replace(".json", ".rules")).ok();
        writer.add_export(&json, version, rules.as_deref())?;
    }

    std::io::stdout().write_all(&writer.finish()?)?;
    Ok(())
}
