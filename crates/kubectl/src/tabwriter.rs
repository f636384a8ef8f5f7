//! Aligns text in columns. Gives the results of Go's `text/tabwriter`.
//!
//! A tab ends a cell; the text after the last tab of a line belongs to no column. A column is as wide as the widest cell in a block of
//! consecutive lines that have it. Tables also keep their widths from one text to the next, which `kubectl get --watch` needs.

/// Columns after these are not aligned, which bounds the work for a text with many tabs.
const MAX_COLUMNS: usize = 100;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TabWriter {
    min_width: usize,
    padding: usize,
    /// The maximum width of each column so far. `None` if every text is aligned on its own.
    kept_widths: Option<Vec<usize>>,
}

impl TabWriter {
    /// Creates a writer for tables. Models `printers.GetNewTabWriter`.
    pub(crate) fn for_tables() -> TabWriter {
        TabWriter { min_width: 6, padding: 3, kept_widths: Some(Vec::new()) }
    }

    /// Creates a writer for `describe` and `rollout history`, whose columns are two spaces apart and have no minimum width.
    pub(crate) fn for_descriptions() -> TabWriter {
        TabWriter { min_width: 0, padding: 2, kept_widths: None }
    }

    /// Aligns the cells of a text that consists of whole lines.
    pub(crate) fn align(&mut self, text: &str) -> String {
        let mut lines: Vec<Vec<String>> = text.split('\n').map(|line| line.split('\t').map(String::from).collect()).collect();
        let columns = lines.iter().map(Vec::len).max().unwrap_or_default();
        for column in 0..columns.min(MAX_COLUMNS) {
            for block in lines.split_mut(|cells| cells.len() <= column + 1) {
                let Some(longest) = block.iter().map(|cells| cells[column].chars().count()).max() else { continue };
                let width = self.keep_width(column, self.min_width.max(longest + self.padding));
                for cell in block.iter_mut().map(|cells| &mut cells[column]) {
                    cell.extend(std::iter::repeat_n(' ', width - cell.chars().count()));
                }
            }
        }
        lines.iter().map(|cells| cells.concat()).collect::<Vec<_>>().join("\n")
    }

    /// Returns the width of a column, which never shrinks if widths are kept.
    fn keep_width(&mut self, column: usize, width: usize) -> usize {
        let Some(widths) = &mut self.kept_widths else { return width };
        if widths.len() <= column {
            widths.resize(column + 1, 0);
        }
        widths[column] = widths[column].max(width);
        widths[column]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn aligns_columns_in_blocks_of_lines() {
        let mut writer = TabWriter::for_descriptions();
        assert_eq!(writer.align("Name:\tweb\nNamespace:\tdefault\n"), "Name:       web\nNamespace:  default\n");
        assert_eq!(writer.align("a\tb\tc\n\nlonger\td\n"), "a  b  c\n\nlonger  d\n");
        assert_eq!(writer.align("a\tb\tc\nlonger\td\n"), "a       b  c\nlonger  d\n");
        assert_eq!(writer.align(""), "");
    }

    #[test]
    fn tables_keep_their_widths() {
        let mut writer = TabWriter::for_tables();
        assert_eq!(writer.align("NAME\tAGE\nfrontend\t5s\n"), "NAME       AGE\nfrontend   5s\n");
        assert_eq!(writer.align("web\t5s\n"), "web        5s\n");
        assert_eq!(TabWriter::for_tables().align("A\tB\n"), "A     B\n");
    }
}
