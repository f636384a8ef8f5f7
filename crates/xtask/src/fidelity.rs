//! Publishes docs/fidelity.md beside the page, which cannot know where its repository is.

use std::path::Path;

use anyhow::Result;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::files;
use crate::project::Project;

const NAME: &str = "fidelity.html";
/// Replaced by the document in the file of that name in `web/`.
const MARKER: &str = "<!-- document -->";

pub(crate) fn write(project: &Project, folder: &Path) -> Result<()> {
    let document = to_html(&files::read(&project.root().join("docs/fidelity.md"))?);
    files::write(&folder.join(NAME), &files::read(&project.web().join(NAME))?.replace(MARKER, &document))
}

/// Links lead to files of the repository, so only their text remains.
fn to_html(markdown: &str) -> String {
    let is_link = |event: &Event<'_>| matches!(event, Event::Start(Tag::Link { .. }) | Event::End(TagEnd::Link));
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, Parser::new_ext(markdown, Options::ENABLE_TABLES).filter(|event| !is_link(event)));
    html
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_are_kept_and_links_become_text() {
        let html = to_html("| A |\n|---|\n| See [docs/limits.md](limits.md) |\n");
        assert!(html.contains("<td>See docs/limits.md</td>"), "{html}");
    }
}
