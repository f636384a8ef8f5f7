//! The code that shows the experiment as a figure in another page. docs/embedding.md describes the attributes.

use super::SharedLink;
use crate::app::Theme;
use rollscope_playground::compare::LETTERS;
use rollscope_words::Language;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct EmbedChoices {
    pub form: EmbedForm,
    pub readers: Readers,
    pub theme: Theme,
    /// `None` follows the page with the figure.
    pub language: Option<Language>,
    /// The height of the frame, in pixels.
    pub height: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EmbedForm {
    /// The element, with a picture that is shown until it is ready.
    Html,
    /// The same for documentation tools, which find the picture.
    Markdown,
    /// Only a frame, for pages without foreign scripts.
    Frame,
    /// A picture in Markdown that leads to Rollscope.
    Picture,
}

/// The rights of readers in the other page. `Change` lets them run commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Readers {
    Look,
    Play,
    Change,
}

impl Default for EmbedChoices {
    fn default() -> EmbedChoices {
        EmbedChoices { form: EmbedForm::Html, readers: Readers::Play, theme: Theme::System, language: None, height: usual_height(0) }
    }
}

impl EmbedChoices {
    /// Makes room for the runs of a comparison, or for a single experiment if there are none. A height that the user has chosen stays.
    pub(super) fn for_runs(self, runs: usize) -> EmbedChoices {
        let is_usual = (0..=LETTERS.len()).any(|runs| self.height == usual_height(runs));
        EmbedChoices { height: if is_usual { usual_height(runs) } else { self.height }, ..self }
    }
}

fn usual_height(runs: usize) -> u32 {
    480 + 110 * runs as u32
}

impl SharedLink {
    /// Returns what to paste.
    pub(crate) fn embed_code(&self, choices: &EmbedChoices) -> String {
        let SharedLink { address, folder, picture, .. } = self;
        let (title, height) = (escape(&self.title), choices.height);
        let image = format!("![{}]({picture})", self.title.replace(['[', ']', '<'], ""));
        let figure = |content: &str| {
            let settings: String = self.settings(choices).iter().map(|(name, value)| format!(" {name}=\"{value}\"")).collect();
            format!(
                "<script src=\"{folder}rollscope-figure.js\" async></script>\n\n\
                <rollscope-figure src=\"{address}\"{settings} height=\"{height}\">{content}</rollscope-figure>"
            )
        };
        match choices.form {
            EmbedForm::Html => figure(&format!("<img src=\"{picture}\" alt=\"{title}\">")),
            EmbedForm::Markdown => figure(&image),
            EmbedForm::Frame => {
                let source = escape(&format!("{folder}{}", self.frame_address(choices)));
                format!(
                    "<iframe src=\"{source}\" title=\"{title}\" width=\"100%\" height=\"{height}\" frameborder=\"0\" loading=\"lazy\"></iframe>"
                )
            }
            EmbedForm::Picture => format!("[{image}]({address})"),
        }
    }

    /// Returns the address of the figure, relative to the page.
    pub(crate) fn frame_address(&self, choices: &EmbedChoices) -> String {
        let settings: Vec<String> = self.settings(choices).iter().map(|(name, value)| format!("{name}={value}")).collect();
        let fragment = self.address.split_once('#').map_or("", |(_, fragment)| fragment);
        let question = if settings.is_empty() { "" } else { "?" };
        format!("embed.html{question}{}#{fragment}", settings.join("&"))
    }

    /// Returns the attributes that differ from the default.
    fn settings(&self, choices: &EmbedChoices) -> Vec<(&'static str, &'static str)> {
        let at = (!self.moment.1).then_some(("at", "0:00"));
        let readers = match choices.readers {
            Readers::Look => Some(("readers", "look")),
            Readers::Play => None,
            Readers::Change => Some(("readers", "change")),
        };
        let theme = match choices.theme {
            Theme::System => None,
            Theme::Light => Some(("theme", "light")),
            Theme::Dark => Some(("theme", "dark")),
        };
        let language = choices.language.map(|language| ("lang", language.tag()));
        [at, readers, theme, language].into_iter().flatten().collect()
    }
}

/// Escapes a text for an attribute in HTML.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn link() -> SharedLink {
        SharedLink {
            address: "https://rollscope.example/1/#s1:abc".into(),
            folder: "https://rollscope.example/1/".into(),
            title: "1 Pod of \"a\" [b]".into(),
            picture: "web.svg".into(),
            moment: ("1:53".into(), true),
            ..SharedLink::default()
        }
    }

    #[test]
    fn only_choices_that_were_made_are_in_the_code() {
        let (link, choices) = (link(), EmbedChoices::default());
        assert_eq!(link.frame_address(&choices), "embed.html#s1:abc");
        let element = link.embed_code(&choices);
        assert!(element.contains("<rollscope-figure src=\"https://rollscope.example/1/#s1:abc\" height=\"480\">"), "{element}");
        let choices = EmbedChoices { readers: Readers::Change, theme: Theme::Dark, language: Some(Language::ZhCn), ..choices };
        assert_eq!(link.frame_address(&choices), "embed.html?readers=change&theme=dark&lang=zh-CN#s1:abc");
    }

    #[test]
    fn names_cannot_leave_their_attribute() {
        let code = |form| link().embed_code(&EmbedChoices { form, ..EmbedChoices::default() });
        assert!(code(EmbedForm::Html).contains("alt=\"1 Pod of &quot;a&quot; [b]\""));
        assert!(code(EmbedForm::Markdown).contains(">![1 Pod of \"a\" b](web.svg)</"));
        assert_eq!(code(EmbedForm::Picture), "[![1 Pod of \"a\" b](web.svg)](https://rollscope.example/1/#s1:abc)");
    }
}
