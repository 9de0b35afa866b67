//! The comments that mark expected diagnostics.

use super::{Failure, File, Line};

/// An expected diagnostic: ``# LEVEL[LINT, OPTION...] at `CODE`: MESSAGE``.
#[derive(Clone, Debug)]
pub(crate) struct Marker {
    /// The comment, and its line in the document.
    pub(super) comment: Line,
    pub(super) place: Place,
    pub(super) level: String,
    pub(crate) lint: String,
    /// A part of the message.
    pub(super) message: String,
    /// Whether there is a fix, if that matters.
    pub(super) has_fix: Option<bool>,
    /// Whether the judge of the case rejects this mistake.
    pub(crate) is_rejected: bool,
}

/// Where a diagnostic starts.
#[derive(Clone, Debug)]
pub(super) enum Place {
    /// In the line with this index, in the file of the marker.
    Line(usize),
    /// In a line of any file that contains this text.
    Code(String),
}

impl File {
    /// Takes the markers out of the lines of a block, so that they also work in JSON and in heredocs.
    pub(super) fn parse(lines: &[Line]) -> Result<Self, Failure> {
        let mut file = Self::default();
        for line in lines {
            let mut code = line.text.as_str();

            if let Some(start) = find_marker(code) {
                let comment = Line { number: line.number, text: code[start..].to_owned() };
                // This is also the index of the next line of code, if the marker has a line of its own.
                let marker = Marker::parse(&comment, file.origins.len());
                file.markers.push(marker.ok_or(Failure::new(line.number, "invalid marker"))?);

                code = code[..start].trim_end();
                if code.is_empty() {
                    continue;
                }
            }

            file.text.extend([code, "\n"]);
            file.origins.push(line.number);
        }

        if file.text.contains('<') {
            file.text = file.text.replace("<CR>", "\r").replace("<BOM>", "\u{feff}");
        }
        Ok(file)
    }
}

fn find_marker(line: &str) -> Option<usize> {
    let mut comments = line.match_indices('#').map(|(start, _)| start);
    comments.find(|&start| {
        line[start..].starts_with("# error[") || line[start..].starts_with("# warning[")
    })
}

impl Marker {
    fn parse(comment: &Line, line_index: usize) -> Option<Self> {
        let (level, rest) = comment.text.strip_prefix("# ")?.split_once('[')?;
        let (names, rest) = rest.split_once(']')?;
        let (place, message) = if let Some(rest) = rest.strip_prefix(" at `") {
            let (code, message) = rest.split_once("`: ")?;
            (Place::Code(code.to_owned()), message)
        } else {
            (Place::Line(line_index), rest.strip_prefix(": ")?)
        };

        let mut names = names.split(", ");
        let mut marker = Self {
            comment: comment.clone(),
            place,
            level: level.to_owned(),
            lint: names.next()?.to_owned(),
            message: message.to_owned(),
            has_fix: None,
            is_rejected: level == "error",
        };
        for option in names {
            match option {
                "fix" => marker.has_fix = Some(true),
                "no fix" => marker.has_fix = Some(false),
                "rejected" => marker.is_rejected = true,
                "accepted" => marker.is_rejected = false,
                _ => return None,
            }
        }
        Some(marker)
    }
}
