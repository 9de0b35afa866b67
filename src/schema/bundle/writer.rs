//! Output of indented HCL for generated schema documents.

/// Builder of an HCL text, line by line. It puts a blank line above each block that does not
/// start its body.
pub(super) struct BlockWriter {
    text: String,
    /// Number of open blocks.
    depth: usize,
    last_line: LastLine,
}

/// The kind of the line that was written last.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LastLine {
    /// There is no line yet.
    None,
    /// The header of a block, which ends with `{`.
    Header,
    /// An attribute, or the `}` of a block.
    Item,
}

impl BlockWriter {
    pub(super) const fn new() -> Self {
        Self { text: String::new(), depth: 0, last_line: LastLine::None }
    }

    /// Writes `name = value`, where `value` is source code.
    pub(super) fn set(&mut self, name: &str, value: &str) {
        self.write_line(&format!("{name} = {value}"));
        self.last_line = LastLine::Item;
    }

    /// Writes `header {`.
    pub(super) fn open(&mut self, header: &str) {
        if self.last_line == LastLine::Item {
            self.text.push('\n');
        }

        self.write_line(&format!("{header} {{"));
        self.depth += 1;
        self.last_line = LastLine::Header;
    }

    /// Writes the `}` of the innermost open block. An empty block stays in one line.
    pub(super) fn close(&mut self) {
        self.depth -= 1;

        if self.last_line == LastLine::Header {
            self.text.pop();
            self.text.push_str("}\n");
        } else {
            self.write_line("}");
        }
        self.last_line = LastLine::Item;
    }

    pub(super) fn finish(self) -> String {
        self.text
    }

    fn write_line(&mut self, line: &str) {
        self.text.push_str(&"  ".repeat(self.depth));
        self.text.push_str(line);
        self.text.push('\n');
    }
}
