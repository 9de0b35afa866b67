//! Reads the cases of a document.

use super::{Case, Command, Failure, File, Judge, Line, Variant};
use std::collections::BTreeMap;

/// The line of a file that each variant replaces.
const GAP: &str = "…";

const JUDGES: [(&str, Judge); 13] = [
    ("`terraform plan`", Judge::TerraformPlan),
    ("Terraform or OpenTofu", Judge::TerraformOrOpenTofu),
    ("Nomad", Judge::Nomad),
    ("Packer", Judge::Packer),
    ("Bake", Judge::Bake),
    ("Terragrunt", Judge::Terragrunt),
    ("`terragrunt plan`", Judge::TerragruntPlan),
    ("`terragrunt stack generate`", Judge::TerragruntStack),
    ("the warnings of Terraform", Judge::Warnings("terraform")),
    ("the warnings of OpenTofu", Judge::Warnings("tofu")),
    ("the warnings of Nomad", Judge::Warnings("nomad")),
    ("the warnings of Packer", Judge::Warnings("packer")),
    ("the warnings of Terragrunt", Judge::Warnings("terragrunt")),
];

/// A heading and the lines up to the next one.
struct Section<'d> {
    depth: usize,
    title: &'d str,
    lines: &'d [Line],
}

/// What a section and the sections around it define.
#[derive(Clone, Default)]
struct Definitions<'d> {
    titles: Vec<&'d str>,
    files: BTreeMap<&'d str, &'d [Line]>,
    afterwards: BTreeMap<&'d str, &'d [Line]>,
    removed: Vec<String>,
    links: BTreeMap<String, String>,
    /// The paragraphs that replace the gap.
    fillings: Vec<&'d [Line]>,
    commands: Vec<Command>,
    judge: Option<Judge>,
}

/// Returns the cases in `text`, the content of the file `document`.
pub(crate) fn parse(document: &str, text: &str) -> Result<Vec<Case>, Failure> {
    let lines: Vec<Line> = text
        .lines()
        .zip(1..)
        .map(|(text, number)| Line { number, text: text.to_owned() })
        .collect();
    let sections = split_sections(&lines)?;
    let stem = document.trim_start_matches("tests/cases/").trim_end_matches(".md");

    let mut cases: Vec<Case> = Vec::new();
    let mut enclosing: Vec<Definitions<'_>> = Vec::new();
    for (index, section) in sections.iter().enumerate() {
        enclosing.truncate(section.depth - 1);
        let mut definitions = enclosing.last().cloned().unwrap_or_default();
        definitions.titles.push(if section.depth == 1 { stem } else { section.title });
        definitions.read(&section.lines[1..])?;

        if sections.get(index + 1).is_some_and(|next| next.depth > section.depth) {
            enclosing.push(definitions);
            continue;
        }

        let line = section.lines[0].number;
        let name = definitions.titles.join(" - ").replace('`', "");
        if cases.iter().any(|case| case.name == name) {
            return Err(Failure::new(line, "another case has this name"));
        }

        let mut variants = definitions.variants(line)?;
        let only_expects_absences = variants.iter().all(Variant::only_expects_absences);
        for variant in &mut variants {
            variant.has_to_show_reach = only_expects_absences;
        }
        cases.push(Case {
            document: document.to_owned(),
            name,
            source: section.lines.to_vec(),
            judge: definitions.judge,
            variants,
        });
    }
    Ok(cases)
}

fn split_sections(lines: &[Line]) -> Result<Vec<Section<'_>>, Failure> {
    let mut starts = Vec::new();
    let mut open_fence = None;
    for (index, line) in lines.iter().enumerate() {
        if let Some(fence) = open_fence {
            open_fence = Some(fence).filter(|fence| line.text != *fence);
        } else if let Some((fence, _)) = split_fence(line) {
            open_fence = Some(fence);
        } else if line.text.starts_with('#') {
            starts.push(index);
        }
    }
    if starts.first() != Some(&0) {
        return Err(Failure::new(1, "expected a heading"));
    }
    starts.push(lines.len());

    let sections = starts.array_windows().map(|&[start, end]| {
        let lines = &lines[start..end];
        let title = lines[0].text.trim_start_matches('#');
        Section { depth: lines[0].text.len() - title.len(), title: title.trim(), lines }
    });
    Ok(sections.collect())
}

/// Returns the backticks and the language in a line that opens a block. A longer fence can contain shorter ones.
fn split_fence(line: &Line) -> Option<(&str, &str)> {
    let length = line.text.len() - line.text.trim_start_matches('`').len();
    (length >= 3).then(|| line.text.split_at(length))
}

impl<'d> Definitions<'d> {
    /// Adds what the lines below a heading define.
    fn read(&mut self, mut lines: &'d [Line]) -> Result<(), Failure> {
        // The last line of text says what the next block is.
        let mut label = "";
        let mut blocks = Vec::new();

        while let Some(line) = lines.split_off_first() {
            if let Some((fence, language)) = split_fence(line) {
                let end = lines.iter().position(|line| line.text.starts_with(fence));
                let Some(end) = end.filter(|&end| lines[end].text == fence) else {
                    return Err(Failure::new(line.number, "this block is not closed"));
                };
                let Some(block) = Block::of(label, language) else {
                    return Err(Failure::new(
                        line.number,
                        "expected the name of a file above this block",
                    ));
                };
                if blocks.contains(&block) {
                    return Err(Failure::new(line.number, "this section already has such a block"));
                }

                self.add_block(block, &lines[..end])?;
                blocks.push(block);
                (label, lines) = ("", &lines[end + 1..]);
            } else if !line.text.is_empty() {
                self.read_sentence(line)?;
                label = &line.text;
            }
        }
        Ok(())
    }

    fn read_sentence(&mut self, line: &Line) -> Result<(), Failure> {
        let sentence = line.text.trim_end_matches('.');
        if let Some(name) = sentence.strip_prefix("Judged by ") {
            let Some((_, judge)) = JUDGES.iter().find(|(known, _)| *known == name) else {
                return Err(Failure::new(line.number, "unknown judge"));
            };
            self.judge = Some(*judge);
        } else if let Some((path, target)) =
            sentence.trim_matches('`').split_once("` is a link to `")
        {
            self.links.insert(path.to_owned(), target.to_owned());
        } else if let Some(path) = sentence.strip_suffix("` is removed") {
            self.removed.push(path.trim_start_matches('`').to_owned());
        }
        Ok(())
    }

    fn add_block(&mut self, block: Block<'d>, lines: &'d [Line]) -> Result<(), Failure> {
        match block {
            Block::File(path) => _ = self.files.insert(path, lines),
            Block::Afterwards(path) => _ = self.afterwards.insert(path, lines),
            Block::Commands => self.commands = parse_commands(lines)?,
            Block::Variants => {
                let paragraphs = lines.split(|line| line.text.is_empty());
                self.fillings = paragraphs.filter(|lines| !lines.is_empty()).collect();
            }
        }
        Ok(())
    }

    /// Returns the variants of the case whose heading is at `line`.
    fn variants(&self, line: usize) -> Result<Vec<Variant>, Failure> {
        if self.files.is_empty() && self.commands.is_empty() {
            return Err(Failure::new(line, "this case has neither files nor commands"));
        }

        let has_gap = self.files.values().copied().flatten().any(|line| line.text.trim() == GAP);
        match (has_gap, self.fillings.as_slice()) {
            (false, []) => Ok(vec![self.variant(line, &[])?]),
            (true, []) | (false, _) => {
                Err(Failure::new(line, "a gap and variants need each other"))
            }
            (true, fillings) => {
                fillings.iter().map(|filling| self.variant(filling[0].number, filling)).collect()
            }
        }
    }

    fn variant(&self, line: usize, filling: &[Line]) -> Result<Variant, Failure> {
        let mut variant = Variant {
            line,
            removed: self.removed.clone(),
            links: self.links.clone(),
            commands: self.commands.clone(),
            ..Variant::default()
        };
        if variant.commands.is_empty() {
            variant.commands.push(Command {
                line,
                args: vec!["lint".to_owned()],
                ..Command::default()
            });
        }

        for (&path, lines) in &self.files {
            variant.files.insert(path.to_owned(), File::parse(&fill_gap(lines, filling))?);
        }
        for (&path, lines) in &self.afterwards {
            variant.afterwards.insert(path.to_owned(), File::parse(&fill_gap(lines, filling))?);
        }
        Ok(variant)
    }
}

/// The meaning of a fenced block.
#[derive(Clone, Copy, PartialEq)]
enum Block<'d> {
    File(&'d str),
    Afterwards(&'d str),
    Variants,
    Commands,
}

impl<'d> Block<'d> {
    fn of(label: &'d str, language: &str) -> Option<Self> {
        if language == "console" {
            return Some(Self::Commands);
        }
        if label == "Variants:" {
            return Some(Self::Variants);
        }
        if !label.ends_with(':') {
            return (language == "tf").then_some(Self::File("main.tf"));
        }

        match label.strip_prefix('`')?.split_once('`')? {
            (path, ":") => Some(Self::File(path)),
            (path, " afterwards:") => Some(Self::Afterwards(path)),
            _ => None,
        }
    }
}

/// Replaces the gap in `lines` with `filling`, which gets its indentation.
fn fill_gap(lines: &[Line], filling: &[Line]) -> Vec<Line> {
    let mut filled = Vec::new();
    for line in lines {
        if line.text.trim() == GAP {
            filled.extend(
                filling.iter().map(|new| Line {
                    number: new.number,
                    text: line.text.replace(GAP, &new.text),
                }),
            );
        } else {
            filled.push(line.clone());
        }
    }
    filled
}

fn parse_commands(lines: &[Line]) -> Result<Vec<Command>, Failure> {
    let mut commands = Vec::new();
    for Line { number, text } in lines {
        if let Some(args) = text.strip_prefix("$ rf ") {
            let args = args.split(' ').map(str::to_owned).collect();
            commands.push(Command { line: *number, args, ..Command::default() });
            continue;
        }

        let command = commands.last_mut().ok_or(Failure::new(*number, "expected `$ rf`"))?;
        if let Some(status) = text.strip_prefix("? ") {
            command.status =
                Some(status.parse().or(Err(Failure::new(*number, "expected an exit status")))?);
        } else if text == "! …" {
            command.is_complete = true;
        } else if let Some(absent) = text.strip_prefix("! ") {
            command.absent.push(absent.to_owned());
        } else if text.trim_end_matches(':') == "not checked" {
            return Err(Failure::new(
                *number,
                "any gap has these words; also expect what is not checked",
            ));
        } else {
            command.present.push(text.clone());
        }
    }
    Ok(commands)
}
