//! The characters that end up in a file through pasting or a wrong encoding, and how to get rid of them.

/// A character that was not typed on purpose.
#[derive(Clone, Copy)]
pub(crate) struct StrayChar {
    /// The text that was meant.
    pub(crate) replacement: &'static str,
    pub(crate) help: &'static str,
}

pub(crate) const QUOTES_HELP: &str = "use double quotes for strings: `\"…\"`";

impl StrayChar {
    pub(crate) const fn of(character: char) -> Option<Self> {
        let (replacement, help) = match character {
            '“' | '”' | '„' | '‘' | '’' => ("\"", QUOTES_HELP),
            '\u{a0}' | '\u{2000}'..='\u{200b}' | '\u{202f}' | '\u{3000}' => {
                (" ", "replace it with a normal space")
            }
            '\u{feff}' => ("", "remove the byte-order mark"),
            // UTF-16 without a byte-order mark is valid UTF-8. `>>` in Windows PowerShell appends it to any file.
            '\0' => {
                ("", "this looks like UTF-16; remove all NUL characters and save the file as UTF-8")
            }
            _ => return None,
        };
        Some(Self { replacement, help })
    }
}
