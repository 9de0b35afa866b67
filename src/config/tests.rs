//! Tests of valid settings, and of errors with their spans.

use super::lints::OptionKind;
use super::*;
use crate::diagnostic::Level;
use crate::source::Documents;

const DIRECTORY: &str = "/project";

/// Returns the absolute path of a file in [`DIRECTORY`]. On Windows, it starts with a drive.
pub(crate) fn in_project(path: &str) -> PathBuf {
    std::path::absolute(DIRECTORY).unwrap().join(path)
}

/// Reads a configuration in [`DIRECTORY`], without checking the names and options of its lints. It can extend an
/// empty one in the directory above.
fn parse(text: &str) -> Result<Arc<Config>, Vec<ConfigError>> {
    let path = Path::new(DIRECTORY).join(FILE_NAME);
    let documents = Arc::new(Documents::default());
    documents.set(&path, Some(text));
    documents.set(&Path::new("/").join(FILE_NAME), Some(""));

    let choice = ConfigChoice::File(path.clone());
    let finder = ConfigFinder::new(choice, documents, |_| Vec::new(), ConfigFlags::default());
    let errors = finder.errors();
    if errors.is_empty() { Ok(finder.for_file(&path)) } else { Err(errors) }
}

pub(crate) fn parse_valid(text: &str) -> Arc<Config> {
    parse(text).unwrap_or_else(|errors| panic!("{errors:?}"))
}

/// What a user sees of an error.
#[derive(PartialEq, Debug)]
struct ShownError {
    /// The underlined text.
    source: String,
    message: String,
    /// Empty if there is no help.
    help: String,
}

impl ShownError {
    fn new(source: &str, message: &str, help: &str) -> Self {
        Self { source: source.to_owned(), message: message.to_owned(), help: help.to_owned() }
    }
}

fn show(errors: Vec<ConfigError>) -> Vec<ShownError> {
    errors
        .into_iter()
        .map(|error| ShownError {
            source: error.text[error.span.unwrap().range()].to_owned(),
            message: error.message,
            help: error.help.unwrap_or_default(),
        })
        .collect()
}

fn errors_in(text: &str) -> Vec<ShownError> {
    show(parse(text).err().expect("it has errors"))
}

fn only_error(text: &str) -> ShownError {
    let mut errors = errors_in(text);
    assert_eq!(errors.len(), 1, "{errors:?}");
    errors.remove(0)
}

/// Returns the values of `[fmt]` and `[terraform]`, as `--show-settings` has them.
fn values(config: &Config) -> Vec<String> {
    let style = config.style_for(&in_project("a.hcl")).shown();
    style
        .into_iter()
        .chain(config.shown_terraform_settings())
        .map(|setting| setting.value)
        .collect()
}

#[test]
fn example_contains_the_defaults() {
    for config in [parse_valid(EXAMPLE), parse_valid("")] {
        assert_eq!(values(&config), values(&Config::default()));

        let Settings { include, exclude, languages, lints, link, .. } = &config.settings;
        assert!(include.is_empty() && exclude.is_empty() && languages.is_none());
        assert!(lints.is_empty() && *link == LinkSettings::default());
        assert!(config.globs_of_tables().next().is_none() && config.settings.schema_map.is_empty());
    }
}

#[test]
fn example_is_valid_with_all_settings() {
    // The example has settings that are commented out, such as `# canonical = true`, and comments in prose.
    let mut lines = Vec::new();
    for line in EXAMPLE.lines() {
        let uncommented = line.trim_start_matches("# ");
        let is_setting = uncommented.starts_with('[') || uncommented.contains(" = ");
        if is_setting || !line.starts_with('#') {
            lines.push(uncommented);
        }
    }

    let settings = &parse_valid(&lines.join("\n")).settings;
    assert_eq!(settings.lints.len(), 4);
}

#[test]
fn every_setting_is_parsed() {
    let config = parse_valid(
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
    let style = config.style_for(&in_project("a.hcl"));
    assert!(!style.order && !style.literals && style.blank_lines == BlankLines::Nowhere);
    assert_eq!(settings.link.dialects[0].value, in_project("../aws"));
    assert!(settings.link.complete);
    assert_eq!(settings.schemas[0].path.value, in_project("schemas/service.schema.hcl"));

    assert_eq!(config.below(&in_project("config/b.hcl")), Some(Path::new("config/b.hcl")));
    assert_eq!(config.below(&std::path::absolute("/elsewhere/config/b.hcl").unwrap()), None);
    assert!(config.takes(Path::new("config/a/b.hcl")));
    assert!(!config.takes(Path::new("b.hcl")));
    assert!(config.excludes_entry(Path::new("vendor")));
    assert_eq!(config.schemas_for(&in_project("config/b.hcl")).count(), 1);

    let file = &in_project("a.rf.hcl");
    let legacy = &in_project("legacy/a.rf.hcl");
    let levels = [("pedantic", Level::Warn), ("near-limit", Level::Deny)];
    assert_eq!(config.levels_for(file), levels);
    assert_eq!(config.levels_for(legacy), [levels[0], levels[1], ("pedantic", Level::Allow)]);
    let settings = config.lints_for(legacy).filter(|lint| lint.name.value == "near-limit");
    let values: Vec<_> =
        settings.flat_map(|lint| &lint.options).map(|option| &option.value.value).collect();
    assert_eq!(values[0], &OptionValue::Integer(80));
    assert!(matches!(values[1], OptionValue::Strings(names) if names[0].value == "a"));
    assert_eq!(values[2..4], [&OptionValue::Bool(true), &OptionValue::String("x".to_owned())]);
    assert_eq!(values[4], &OptionValue::Integer(90), "the override comes last");
}

#[test]
fn entries_keep_their_order() {
    let config =
        parse_valid("[lints]\nz = \"deny\"\nall = \"allow\"\n[lints.b]\nlevel = \"warn\"\n");
    let levels = [("z", Level::Deny), ("all", Level::Allow), ("b", Level::Warn)];
    assert_eq!(config.levels_for(&in_project("a.rf.hcl")), levels);
}

#[test]
fn longest_url_prefix_applies() {
    let config = parse_valid(
        "[schema-map]\n\"https://e.com/\" = \"all\"\n\"https://e.com/v2/\" = \"two\"\n\
         \"https://f.com\" = \"f\"",
    );
    let local = |url| config.local_schema(url);
    assert_eq!(local("https://e.com/a.hcl"), Some(in_project("all/a.hcl")));
    assert_eq!(local("https://e.com/v2/a.hcl"), Some(in_project("two/a.hcl")));
    assert_eq!(local("https://f.com/a.hcl"), Some(in_project("f/a.hcl")));
    assert_eq!(local("https://e.com//etc/passwd"), Some(in_project("all/etc/passwd")));
    assert_eq!(local("https://e.com/../x"), None);
    assert_eq!(local("https://f.com.evil/x"), None);
    assert_eq!(local("https://g.com/"), None);
}

#[test]
fn unknown_keys_are_reported_with_a_suggestion() {
    assert_eq!(
        only_error("[files]\ninclde = []"),
        ShownError::new("inclde", "unknown key `inclde` in `[files]`", "did you mean `include`?")
    );
    assert_eq!(
        only_error("[output]\n"),
        ShownError::new(
            "output",
            "unknown key `output` at the top level",
            "use `required-version`, `extend`, `custom-lints`, `files`, `fmt`, `lints`, `link`, `schema`, `schema-map`, `terraform` or `overrides`"
        )
    );
    assert_eq!(only_error("[[schema]]\nfiles = []\npath = \"a\"\nx = 1").source, "x");
    assert_eq!(
        only_error("[[overrides]]\nfiles = []\nlints = {}\nlint = 1").help,
        "did you mean `lints`?"
    );
}

#[test]
fn wrong_types_are_reported_at_the_value() {
    let cases = [
        ("[fmt]\norder = \"yes\"", "\"yes\"", "`order`: expected a boolean, found a string"),
        (
            "[files]\nexclude = \"a\"",
            "\"a\"",
            "`exclude`: expected an array of strings, found a string",
        ),
        ("[files]\nexclude = [\"a\", 1]", "1", "`exclude[1]`: expected a string, found an integer"),
        ("fmt = 1", "1", "`fmt`: expected a table, found an integer"),
        ("lints = [\"a\"]", "[\"a\"]", "`lints`: expected a table, found an array"),
        ("[lints]\na = true", "true", "`a`: expected a level or a table, found a boolean"),
    ];
    for (text, source, details) in cases {
        let error = only_error(text);
        assert_eq!(error.source, source);
        assert_eq!(error.message, format!("wrong type for {details}"));
    }

    assert_eq!(
        only_error("[schema]\n").message,
        "wrong type for `schema`: expected an array of tables, written `[[schema]]`, found a table"
    );
}

#[test]
fn missing_keys_are_reported() {
    let errors = errors_in("[[schema]]\nfiles = []\n\n[[overrides]]\n");
    let messages: Vec<_> = errors.iter().map(|error| error.message.as_str()).collect();
    assert_eq!(
        messages,
        [
            "missing `path` in `[[schema]]`",
            "missing `files` in `[[overrides]]`",
            "missing `lints` or `fmt` in `[[overrides]]`"
        ]
    );
    assert_eq!(errors[0].source, "[[schema]]");
}

#[test]
fn levels_are_checked() {
    assert_eq!(
        only_error("[lints]\na = \"wran\""),
        ShownError::new("\"wran\"", "unknown level `wran`", "did you mean `warn`?")
    );
    assert_eq!(
        only_error("[lints]\na = { level = \"error\" }").help,
        "use `allow`, `warn`, `deny` or `forbid`"
    );
}

#[test]
fn all_errors_are_reported_in_order() {
    let errors = errors_in("[fmt]\norder = 1\nx = 2\n[files]\ninclude = [\"a[\", \"/b\"]");
    let sources: Vec<_> = errors.iter().map(|error| error.source.as_str()).collect();
    assert_eq!(sources, ["1", "x", "\"a[\"", "\"/b\""]);
}

#[test]
fn invalid_toml_is_reported_at_its_position() {
    for (text, expected_source) in
        [("[fmt]\norder = = 1", "="), ("a = 1\na = 2", "a"), ("[fmt", "")]
    {
        let ShownError { source, message, .. } = only_error(text);
        assert_eq!(source, expected_source, "{text}: {message}");
        assert!(message.starts_with("invalid TOML: "), "{message}");
        assert!(!message.ends_with('.'), "{message}");
    }
}

#[test]
fn byte_order_mark_does_not_change_positions() {
    assert_eq!(only_error("\u{feff}[fmt]\norder = 1").source, "1");
}

#[test]
fn too_large_number_is_reported() {
    let ShownError { source, message, .. } =
        only_error("[lints]\na = { percent = 99999999999999999999 }");
    assert_eq!(source, "99999999999999999999");
    assert_eq!(message, "`percent` must fit in 64 bits");
}

#[test]
fn unknown_lints_in_overrides_are_reported() {
    let config = parse_valid(
        "[lints]\nneer-limit = \"warn\"\nall = \"deny\"\n\
         [[overrides]]\nfiles = []\nlints = { zzz = \"allow\" }",
    );
    let errors = show(config.check_names(&["near-limit", "all", "unused-definition"]));
    assert_eq!(
        errors,
        [
            ShownError::new(
                "neer-limit",
                "unknown lint `neer-limit`",
                "did you mean `near-limit`?"
            ),
            ShownError::new(
                "zzz",
                "unknown lint `zzz`",
                "run `rf lints` to list all lints and groups"
            ),
        ]
    );
}

#[test]
fn fixed_levels_can_only_be_deny() {
    let config = parse_valid(
        "[lints]\nsyntax-error = \"warn\"\n[[overrides]]\nfiles = []\nlints = { syntax-error = \"deny\" }",
    );
    assert_eq!(
        show(config.check_levels(&["syntax-error"])),
        [ShownError::new(
            "syntax-error",
            "`syntax-error` is always reported as an error",
            "remove this setting"
        )]
    );
}

#[test]
fn options_are_checked_by_name_and_kind() {
    let config = parse_valid("[lints]\na = { percnt = 1, percent = \"80\" }\nb = { c = 1 }");
    let options = [("percent", OptionKind::Integer)];
    assert_eq!(
        show(config.check_options("a", &options)),
        [
            ShownError::new("percnt", "unknown option `percnt` for `a`", "did you mean `percent`?"),
            ShownError::new(
                "\"80\"",
                "wrong type for `percent`: expected an integer, found a string",
                ""
            ),
        ]
    );
    assert_eq!(show(config.check_options("b", &[]))[0].help, "use `level` or `fix`");
    assert_eq!(config.check_options("c", &options), []);
}

#[test]
fn one_line_error_contains_file_position_and_help() {
    let error = parse("[fmt]\n  ordr = true").err().expect("it has errors").remove(0);
    assert_eq!(
        error.to_string(),
        "/project/rf-lint.toml:2:3: unknown key `ordr` in `[fmt]`; did you mean `order`?"
    );
}
