//! Tests of valid settings, and of errors with their spans.

use super::*;
use crate::diagnostic::Level;

const DIRECTORY: &str = "/project";

fn parse(text: &str) -> Result<Config, Vec<ConfigError>> {
    Config::parse(Path::new(FILE_NAME), Path::new(DIRECTORY), text)
}

fn good(text: &str) -> Config {
    parse(text).unwrap_or_else(|errors| panic!("{errors:?}"))
}

/// Returns the source, message and help of each error in `text`.
fn faults(text: &str) -> Vec<(String, String, String)> {
    faults_of(parse(text).unwrap_err())
}

fn faults_of(errors: Vec<ConfigError>) -> Vec<(String, String, String)> {
    let fault = |error: ConfigError| {
        let place = error.text[error.span.unwrap().range()].to_owned();
        (place, error.message, error.help.unwrap_or_default())
    };
    errors.into_iter().map(fault).collect()
}

fn fault(text: &str) -> (String, String, String) {
    let mut faults = faults(text);
    assert_eq!(faults.len(), 1, "{faults:?}");
    faults.remove(0)
}

fn tuple(place: &str, message: &str, help: &str) -> (String, String, String) {
    (place.to_owned(), message.to_owned(), help.to_owned())
}

#[test]
fn example_contains_the_defaults() {
    assert_eq!(good(EXAMPLE).settings, Settings::default());
    assert_eq!(good("").settings, Settings::default());
}

#[test]
fn example_is_valid_with_all_settings() {
    let setting = |line: &&str| {
        let bare = line.trim_start_matches("# ");
        !line.starts_with('#') || bare.starts_with('[') || bare.contains(" = ")
    };
    let all: Vec<&str> =
        EXAMPLE.lines().filter(setting).map(|line| line.trim_start_matches("# ")).collect();
    let settings = good(&all.join("\n")).settings;
    assert_eq!(settings.lints.len(), 3);
    assert_eq!(settings.schemas.len(), 1);
    assert_eq!(settings.schema_map.len(), 1);
    assert_eq!(settings.overrides.len(), 1);
}

#[test]
fn every_setting_is_parsed() {
    let config = good(
        r#"
        [files]
        include = ["config/**/*.hcl"]
        exclude = ["vendor/"]
        [fmt]
        order = false
        literals = false
        blank-lines = false
        [lints]
        pedantic = "warn"
        near-limit = { level = "deny", percent = 0x50, names = ["a"], on = true, of = "x" }
        [link]
        dialects = ["../aws"]
        complete = true
        [[schema]]
        files = ["config/*.hcl"]
        path = "schemas/service.schema.hcl"
        [schema-map]
        "https://example.com/" = "schemas/vendor/"
        [[overrides]]
        files = ["legacy/**"]
        lints = { near-limit = { percent = 90 }, pedantic = "allow" }
        "#,
    );
    let settings = &config.settings;
    assert_eq!(settings.fmt, FmtSettings { order: false, literals: false, blank_lines: false });
    assert_eq!(settings.link.dialects[0].value, Path::new("/project/../aws"));
    assert!(settings.link.complete);
    assert_eq!(settings.schemas[0].path.value, Path::new("/project/schemas/service.schema.hcl"));

    assert_eq!(config.below(Path::new("/project/config/b.hcl")), Some(Path::new("config/b.hcl")));
    assert_eq!(config.below(Path::new("/elsewhere/config/b.hcl")), None);
    assert!(config.takes(Path::new("config/a/b.hcl")));
    assert!(!config.takes(Path::new("b.hcl")));
    assert!(config.excludes_entry(Path::new("vendor")));
    assert_eq!(config.schemas_for(Path::new("/project/config/b.hcl")).count(), 1);

    let file = Path::new("/project/a.rf.hcl");
    let legacy = Path::new("/project/legacy/a.rf.hcl");
    let levels = [("pedantic", Level::Warn), ("near-limit", Level::Deny)];
    assert_eq!(config.levels_for(file), levels);
    assert_eq!(config.levels_for(legacy), [levels[0], levels[1], ("pedantic", Level::Allow)]);
    #[expect(deprecated)]
    let options = config.options_for("near-limit", legacy);
    let values: Vec<_> = options.iter().map(|option| &option.value.value).collect();
    assert_eq!(values[0], &OptionValue::Integer(80));
    assert!(matches!(values[1], OptionValue::Strings(names) if names[0].value == "a"));
    assert_eq!(values[2..4], [&OptionValue::Bool(true), &OptionValue::String("x".to_owned())]);
    assert_eq!(values[4], &OptionValue::Integer(90), "the override comes last");
}

#[test]
fn entries_keep_their_order() {
    let config = good("[lints]\nz = \"deny\"\nall = \"allow\"\n[lints.b]\nlevel = \"warn\"\n");
    let levels = [("z", Level::Deny), ("all", Level::Allow), ("b", Level::Warn)];
    assert_eq!(config.levels_for(Path::new("/project/a.rf.hcl")), levels);
}

#[test]
fn longest_url_prefix_applies() {
    let config = good(
        "[schema-map]\n\"https://e.com/\" = \"all\"\n\"https://e.com/v2/\" = \"two\"\n\
         \"https://f.com\" = \"f\"",
    );
    let local = |url| config.local_schema(url);
    assert_eq!(local("https://e.com/a.hcl"), Some("/project/all/a.hcl".into()));
    assert_eq!(local("https://e.com/v2/a.hcl"), Some("/project/two/a.hcl".into()));
    assert_eq!(local("https://f.com/a.hcl"), Some("/project/f/a.hcl".into()));
    assert_eq!(local("https://e.com//etc/passwd"), Some("/project/all/etc/passwd".into()));
    assert_eq!(local("https://e.com/../x"), None);
    assert_eq!(local("https://f.com.evil/x"), None);
    assert_eq!(local("https://g.com/"), None);
}

#[test]
fn unknown_keys_are_reported_with_a_suggestion() {
    assert_eq!(
        fault("[files]\ninclde = []"),
        tuple("inclde", "unknown key `inclde` in `[files]`", "did you mean `include`?")
    );
    assert_eq!(
        fault("[format]\n"),
        tuple(
            "format",
            "unknown key `format` at the top level",
            "use `required-version`, `extend`, `custom-lints`, `files`, `fmt`, `lints`, `link`, `schema`, `schema-map`, `terraform` or `overrides`"
        )
    );
    assert_eq!(fault("[[schema]]\nfiles = []\npath = \"a\"\nx = 1").0, "x");
    assert_eq!(fault("[[overrides]]\nfiles = []\nlints = {}\nlint = 1").2, "did you mean `lints`?");
}

#[test]
fn wrong_types_are_reported_at_the_value() {
    let message = |text| {
        let (place, message, _) = fault(text);
        (place, message)
    };
    let pair = |place: &str, message: &str| (place.to_owned(), message.to_owned());
    let expected = pair("\"yes\"", "wrong type for `order`: expected a boolean, found a string");
    assert_eq!(message("[fmt]\norder = \"yes\""), expected);
    assert_eq!(
        message("[files]\nexclude = \"a\""),
        pair("\"a\"", "wrong type for `exclude`: expected an array of strings, found a string")
    );
    assert_eq!(
        message("[files]\nexclude = [\"a\", 1]"),
        pair("1", "wrong type for `exclude[1]`: expected a string, found an integer")
    );
    assert_eq!(
        message("fmt = 1"),
        pair("1", "wrong type for `fmt`: expected a table, found an integer")
    );
    assert_eq!(
        message("lints = [\"a\"]"),
        pair("[\"a\"]", "wrong type for `lints`: expected a table, found an array")
    );
    assert_eq!(
        message("[lints]\na = true"),
        pair("true", "wrong type for `a`: expected a level or a table, found a boolean")
    );
    assert_eq!(
        message("[schema]\n").1,
        "wrong type for `schema`: expected an array of tables, written `[[schema]]`, found a table"
    );
}

#[test]
fn missing_keys_are_reported() {
    let found = faults("[[schema]]\nfiles = []\n\n[[overrides]]\n");
    let messages: Vec<_> = found.iter().map(|(_, message, _)| message.as_str()).collect();
    assert_eq!(
        messages,
        [
            "missing `path` in `[[schema]]`",
            "missing `files` in `[[overrides]]`",
            "missing `lints` or `fmt` in `[[overrides]]`"
        ]
    );
    assert_eq!(found[0].0, "[[schema]]");
}

#[test]
fn levels_are_checked() {
    assert_eq!(
        fault("[lints]\na = \"wran\""),
        tuple("\"wran\"", "unknown level `wran`", "did you mean `warn`?")
    );
    assert_eq!(fault("[lints]\na = { level = \"error\" }").2, "use `allow`, `warn` or `deny`");
}

#[test]
fn all_errors_are_reported_in_order() {
    let places: Vec<_> = faults("[fmt]\norder = 1\nx = 2\n[files]\ninclude = [\"a[\", \"/b\"]")
        .into_iter()
        .map(|(place, ..)| place)
        .collect();
    assert_eq!(places, ["1", "x", "\"a[\"", "\"/b\""]);
}

#[test]
fn invalid_toml_is_reported_at_its_position() {
    for (text, place) in [("[fmt]\norder = = 1", "="), ("a = 1\na = 2", "a"), ("[fmt", "")] {
        let (found, message, _) = fault(text);
        assert_eq!(found, place, "{text}: {message}");
        assert!(message.starts_with("invalid TOML: "), "{message}");
        assert!(!message.ends_with('.'), "{message}");
    }
}

#[test]
fn byte_order_mark_does_not_change_positions() {
    assert_eq!(fault("\u{feff}[fmt]\norder = 1").0, "1");
}

#[test]
fn too_large_number_is_reported() {
    let (place, message, _) = fault("[lints]\na = { percent = 99999999999999999999 }");
    assert_eq!(place, "99999999999999999999");
    assert_eq!(message, "`percent` must fit in 64 bits");
}

#[test]
fn unknown_lints_in_overrides_are_reported() {
    let config = good(
        "[lints]\nneer-limit = \"warn\"\nall = \"deny\"\n\
         [[overrides]]\nfiles = []\nlints = { zzz = \"allow\" }",
    );
    let faults = faults_of(config.check_names(&["near-limit", "all", "unused-definition"]));
    assert_eq!(
        faults,
        [
            tuple("neer-limit", "unknown lint `neer-limit`", "did you mean `near-limit`?"),
            tuple("zzz", "unknown lint `zzz`", "run `rf lints` to list all lints and groups"),
        ]
    );
}

#[test]
fn fixed_levels_can_only_be_deny() {
    let config = good(
        "[lints]\nsyntax-error = \"warn\"\n[[overrides]]\nfiles = []\nlints = { syntax-error = \"deny\" }",
    );
    assert_eq!(
        faults_of(config.check_levels(&["syntax-error"])),
        [tuple(
            "syntax-error",
            "`syntax-error` is always reported as an error",
            "remove this setting"
        )]
    );
}

#[test]
fn options_are_checked_by_name_and_kind() {
    let config = good("[lints]\na = { percnt = 1, percent = \"80\" }\nb = { c = 1 }");
    let known = [("percent", OptionKind::Integer)];
    assert_eq!(
        faults_of(config.check_options("a", &known)),
        [
            tuple("percnt", "unknown option `percnt` for `a`", "did you mean `percent`?"),
            tuple("\"80\"", "wrong type for `percent`: expected an integer, found a string", ""),
        ]
    );
    assert_eq!(faults_of(config.check_options("b", &[]))[0].2, "use `level` or `fix`");
    assert!(config.check_options("c", &known).is_empty());
}

#[test]
fn one_line_error_contains_file_position_and_help() {
    let error = parse("[fmt]\n  ordr = true").unwrap_err().remove(0);
    assert_eq!(
        error.to_string(),
        "rf-lint.toml:2:3: unknown key `ordr` in `[fmt]`; did you mean `order`?"
    );
}
