//! Checks the links between the Markdown pages of the project.

use super::sources::files_with_suffix;
use crate::helpers::program::TestDir;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

const TOP_PAGES: [&str; 7] = [
    "README.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "SECURITY.md",
    "fuzz/README.md",
    "tests/README.md",
    "tests/cases/README.md",
];

/// The directories whose pages are all checked.
const DIRECTORIES: [&str; 4] = ["benches", "docs", "lints", "src"];

fn links(page: &str) -> Vec<String> {
    let targets = Parser::new_ext(page, Options::ENABLE_TABLES).filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => Some(dest_url),
        _ => None,
    });
    targets.map(|target| target.to_string()).filter(|target| !target.contains("://")).collect()
}

/// Returns the anchors that GitHub and mdBook give to the headings of a page.
fn anchors(page: &str) -> BTreeSet<String> {
    let mut anchors = BTreeSet::new();
    let mut title = String::new();
    for event in Parser::new(page) {
        match event {
            Event::Start(Tag::Heading { .. }) => title.clear(),
            Event::Text(text) | Event::Code(text) => title += &text,
            Event::End(TagEnd::Heading(_)) => {
                title.retain(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
                anchors.insert(title.to_lowercase().replace(' ', "-"));
            }
            _ => {}
        }
    }
    anchors
}

/// Returns the links in the page at `path` that lead to no file or no heading.
fn broken_links(path: &Path) -> Vec<String> {
    let mut links = links(&fs::read_to_string(path).unwrap());
    links.retain(|link| {
        let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
        let target = if file.is_empty() { path.to_owned() } else { path.with_file_name(file) };

        let has_anchor = || anchors(&fs::read_to_string(&target).unwrap()).contains(anchor);
        !(target.exists() && (anchor.is_empty() || has_anchor()))
    });
    links
}

#[test]
fn links_lead_to_files_and_headings() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut pages: Vec<PathBuf> = TOP_PAGES.iter().map(|page| package.join(page)).collect();
    for directory in DIRECTORIES {
        pages.extend(files_with_suffix(&package.join(directory), ".md"));
    }

    let mut broken = Vec::new();
    for page in pages {
        let name = page.strip_prefix(package).unwrap().display();
        broken.extend(broken_links(&page).iter().map(|link| format!("{name}: {link}")));
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

/// The site shows any other Markdown file as raw text.
#[test]
fn guides_only_link_to_markdown_that_is_on_the_site() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR")).canonicalize().unwrap();
    let linked_pages = |page: &Path| -> Vec<PathBuf> {
        let links = links(&fs::read_to_string(page).unwrap());
        let files = links.iter().filter_map(|link| link.split('#').next()).map(Path::new);
        let pages = files.filter(|file| {
            file.extension().is_some_and(|extension| extension == "md")
                && !file.ends_with("page.md")
        });
        pages.map(|file| page.with_file_name(file).canonicalize().unwrap()).collect()
    };

    let site = linked_pages(&package.join("docs/site/SUMMARY.md"));
    let is_guide = |page: &&PathBuf| {
        page.parent() == Some(&package.join("docs")) || **page == package.join("README.md")
    };
    for guide in site.iter().filter(is_guide) {
        for page in linked_pages(guide) {
            assert!(site.contains(&page), "{} links to {}", guide.display(), page.display());
        }
    }
}

#[test]
fn a_missing_file_or_heading_is_a_broken_link() {
    let dir = TestDir::new(&[
        ("a.md", "# A\n\n[1](#a) [2](b.md#fmtline-width) [3](c.md) [4](b.md#comment) [5](#b)\n"),
        ("b.md", "## `fmt.line-width`\n\n```sh\n# comment\n```\n"),
    ]);
    assert_eq!(broken_links(&dir.path("a.md")), ["c.md", "b.md#comment", "#b"]);
}
