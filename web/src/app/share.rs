//! The Share dialog: a link that holds the experiment, and figures for other pages.

pub(super) mod embed;

use super::{App, Message};
use crate::browser::frames::after;
use crate::browser::{address, dom, files};
use crate::components::{COPY_LINK_ID, SHARED_TEXT_ID};
use crate::engine::page::failures::injection_label;
use crate::words::{language, t, tf};
use embed::EmbedChoices;
use qrcodegen::{QrCode, QrCodeEcc};
use rollscope_figure::comparison::Compared;
use rollscope_figure::film::Film;
use rollscope_figure::scene::{Scene, open};
use rollscope_figure::style::Theme;
use rollscope_playground::branch::Branch;
use rollscope_playground::command::{Command, Input};
use rollscope_playground::compare::Run;
use rollscope_playground::headline::headline;
use rollscope_playground::link::{encode, encode_comparison};
use rollscope_playground::redact::{Found, Masks};
use rollscope_playground::scenario::{FirstView, Scenario};
use rollscope_playground::view::clock;
use std::borrow::Cow;
use std::rc::Rc;
use yew::prelude::*;

/// A QR code of a longer link is too fine for a phone's camera.
const LONGEST_QR_CODE: usize = 1_000;
/// As wide as the text of most documentation, in pixels.
const PICTURE_WIDTH: u32 = 680;
/// How long the page says that the link is copied, in milliseconds.
const COPIED_MS: i32 = 2_000;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum ShareAction {
    Toggle,
    /// Shows the figure in place of the link, or the link again.
    ShowEmbed(bool),
    /// Whether the link opens at the present moment or at the start.
    HoldMoment(bool),
    ChooseEmbed(EmbedChoices),
    /// Chooses the values that are left out. The choice about Secrets holds only for files.
    Mask(Masks),
    /// Masks the names, images and addresses of a dump, or ends that.
    MaskNames(bool),
    /// Copies the link, or what to paste into another page.
    Copy,
    SavePicture {
        /// The picture plays the whole rollout.
        moves: bool,
    },
    /// Fills the window with the QR code, or ends that.
    ShowLargeCode(bool),
}

/// The link as the dialog shows it. It stays the same until the dialog is closed.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SharedLink {
    pub address: String,
    /// The address of the folder with the page.
    pub folder: String,
    /// The title of the picture, and the name of its file.
    pub title: String,
    pub picture: String,
    /// Its length in characters.
    pub length: usize,
    /// The present moment, and whether the link opens there.
    pub moment: (String, bool),
    /// The contents of the link: a label such as `2 commands`, and its details.
    pub contents: Vec<(String, String)>,
    pub code: Option<QrDrawing>,
    pub found: Found,
    pub masks: Masks,
    /// `None` without a dump.
    pub masks_names: Option<bool>,
    /// Says that the link holds only one branch.
    pub note_on_branches: Option<String>,
}

/// A QR code as the path of an SVG with this many squares on each side.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct QrDrawing {
    pub size: i32,
    pub path: String,
}

#[derive(Default)]
pub(super) struct ShareState {
    /// `None` if the dialog is closed.
    pub(super) link: Option<Rc<SharedLink>>,
    pub(super) is_code_large: bool,
    pub(super) shows_embed: bool,
    pub(super) embed: EmbedChoices,
    pub(super) masks: Masks,
    pub(super) masks_names: bool,
    /// For a moment after copying the text: `false` if the browser refused.
    pub(super) copied: Option<bool>,
}

impl App {
    pub(super) fn act_on_share(&mut self, ctx: &Context<App>, action: ShareAction) {
        match action {
            ShareAction::Toggle if self.share.link.is_some() => self.share.link = None,
            ShareAction::Toggle => {
                self.time.pause();
                let link = Some(Rc::new(self.shared_link(true)));
                let embed = self.share.embed.for_runs(self.compared().map_or(0, |compared| compared.comparison.runs.len()));
                self.share =
                    ShareState { link, embed, masks: self.share.masks, masks_names: self.share.masks_names, ..ShareState::default() };
                self.after_drawing.focus = Some(COPY_LINK_ID);
            }
            ShareAction::HoldMoment(holds_moment) => self.share.link = Some(Rc::new(self.shared_link(holds_moment))),
            ShareAction::ShowEmbed(shows_embed) => (self.share.shows_embed, self.share.copied) = (shows_embed, None),
            ShareAction::ChooseEmbed(choices) => (self.share.embed, self.share.copied) = (choices, None),
            ShareAction::Mask(masks) => self.mask(masks, self.share.masks_names),
            ShareAction::MaskNames(masks_names) => self.mask(self.share.masks, masks_names),
            ShareAction::Copy => {
                if let Some(link) = &self.share.link {
                    let text = if self.share.shows_embed { link.embed_code(&self.share.embed) } else { link.address.clone() };
                    files::copy(&text, ctx.link().callback(Message::LinkCopied));
                }
            }
            ShareAction::SavePicture { moves } => {
                files::download(&self.picture_name(), &self.picture(moves));
                self.announce_text(t("Saved as a file.").to_string());
            }
            ShareAction::ShowLargeCode(is_large) => self.share.is_code_large = is_large,
        }
    }

    fn mask(&mut self, masks: Masks, masks_names: bool) {
        (self.share.masks, self.share.masks_names, self.share.copied) = (masks, masks_names, None);
        self.share.link = self.share.link.as_ref().map(|link| Rc::new(self.shared_link(link.moment.1)));
    }

    /// Returns `None` if there is no dump to mask.
    pub(super) fn masks_names(&self) -> Option<bool> {
        self.engine.branch().config().snapshot.as_ref().map(|_| self.share.masks_names)
    }

    /// Returns the branch and the Deployment that others see in a picture.
    fn pictured(&self) -> (Cow<'_, Branch>, String) {
        if self.masks_names() != Some(true) {
            return (Cow::Borrowed(self.engine.branch()), self.display.stage.deployment.clone());
        }
        let (scenario, _) = self.scenario_for_link();
        let deployment = scenario.view.deployment.clone();
        (Cow::Owned(open(scenario, &deployment, None).branch().clone()), deployment)
    }

    /// Closes what is open last. Returns whether there was anything.
    pub(super) fn close_share(&mut self) -> bool {
        std::mem::take(&mut self.share.is_code_large) || self.share.link.take().is_some()
    }

    pub(super) fn report_link_copied(&mut self, ctx: &Context<App>, is_copied: bool) {
        self.share.copied = Some(is_copied);
        if is_copied {
            self.announce_text(t("Copied").to_string());
            let link = ctx.link().clone();
            after(COPIED_MS, move || link.send_message(Message::CopiedSeen));
        } else {
            dom::select_text(SHARED_TEXT_ID);
        }
    }

    fn picture_name(&self) -> String {
        format!("{}.svg", if self.masks_names() == Some(true) { "masked".to_string() } else { self.file_name() })
    }

    /// Draws what the stage shows, in the colours that the reader prefers. It has names, images and numbers, and no other values.
    fn picture(&self, moves: bool) -> String {
        let (branch, deployment) = self.pictured();
        let picture = match (self.compared(), moves) {
            (Some(compared), true) => compared.draw_film(PICTURE_WIDTH, Theme::Auto),
            (Some(compared), false) => compared.draw(PICTURE_WIDTH, Theme::Auto),
            (None, true) => Film::new(branch.into_owned(), &deployment, language()).draw(PICTURE_WIDTH, Theme::Auto),
            (None, false) => Scene::new(&branch, &deployment, language()).draw(PICTURE_WIDTH, Theme::Auto),
        };
        picture.to_string()
    }

    fn compared(&self) -> Option<Compared<'_>> {
        self.compare.shown().map(|(comparison, now)| Compared { comparison, now, language: language() })
    }

    fn shared_link(&self, holds_moment: bool) -> SharedLink {
        let (fragment, link) = match self.compared() {
            Some(compared) => self.link_to_comparison(compared, holds_moment),
            None => self.link_to_branch(holds_moment),
        };
        let address = format!("{}#{fragment}", address::page_address());
        let length = address.len();
        let code = (length <= LONGEST_QR_CODE).then(|| qr_code(&address)).flatten();
        SharedLink { code, address, length, folder: address::folder(), picture: self.picture_name(), masks: self.share.masks, ..link }
    }

    /// Returns the fragment, and what the dialog says about it.
    fn link_to_branch(&self, holds_moment: bool) -> (String, SharedLink) {
        let (mut scenario, found) = self.scenario_for_link();
        if !holds_moment {
            scenario.view = FirstView { moment: None, ..scenario.view };
        }
        let (branch, deployment) = self.pictured();
        let link = SharedLink {
            title: Scene::new(&branch, &deployment, language()).title(),
            moment: (clock(self.engine.branch().now()), holds_moment),
            contents: contents(&scenario),
            masks_names: self.masks_names(),
            found,
            note_on_branches: self.note_on_branches(),
            ..SharedLink::default()
        };
        (encode(&scenario), link)
    }

    fn link_to_comparison(&self, Compared { comparison, now, .. }: Compared<'_>, holds_moment: bool) -> (String, SharedLink) {
        let (runs, found) = comparison.to_runs(holds_moment.then_some(now)).redact(Masks { secrets: true, ..self.share.masks });
        let describe = |run: &Run| (tf("Run {}", &[&run.letter]), language().list(&run.title(language(), true)));
        let link = SharedLink {
            title: comparison.heading(language()),
            moment: (clock(now), holds_moment),
            contents: comparison.runs.iter().map(describe).collect(),
            found,
            note_on_branches: Some(tf("A scenario file contains only branch {}, not the comparison.", &[&self.engine.branch().number()])),
            ..SharedLink::default()
        };
        (encode_comparison(&runs), link)
    }
}

/// Lists manifests, commands and failures.
fn contents(scenario: &Scenario) -> Vec<(String, String)> {
    let list = |texts: [&'static str; 2], describe: &dyn Fn(&Input) -> Option<String>| {
        let items: Vec<String> = scenario.steps.iter().filter_map(describe).collect();
        let text = if items.len() == 1 { texts[0] } else { texts[1] };
        (!items.is_empty()).then(|| (tf(text, &[&items.len()]), language().list(&items)))
    };
    let timed = |input: &Input, text: String| Some(format!("{} {text}", clock(input.at)));
    let manifests = list(["{} manifest", "{} manifests"], &|input| match &input.command {
        Command::Apply(manifest) => {
            let names: Vec<String> = manifest.objects().iter().map(|object| object.name.clone()).collect();
            timed(input, language().list(&names))
        }
        _ => None,
    });
    let commands = list(["{} command", "{} commands"], &|input| match &input.command {
        Command::Kubectl(_) | Command::Edit { .. } => timed(input, headline(&input.command, "", None, language())),
        _ => None,
    });
    let failures = list(["{} failure", "{} failures"], &|input| match &input.command {
        Command::Inject(injection) => timed(input, injection_label(&injection.text)),
        _ => None,
    });
    let dump = scenario.config.snapshot.as_ref().map(|snapshot| {
        let names: Vec<&str> = snapshot.workloads.iter().map(|workload| &*workload.deployment.metadata.name).collect();
        (tf("{} objects of the dump", &[&snapshot.source.len()]), language().list(&names))
    });
    [dump, manifests, commands, failures].into_iter().flatten().collect()
}

pub(crate) fn qr_code(text: &str) -> Option<QrDrawing> {
    let code = QrCode::encode_text(text, QrCodeEcc::Low).ok()?;
    let columns: Vec<i32> = (0..code.size()).collect();
    let mut path = String::new();
    for y in 0..code.size() {
        let runs = columns.chunk_by(|a, b| code.get_module(*a, y) == code.get_module(*b, y));
        for run in runs.filter(|run| code.get_module(run[0], y)) {
            path.push_str(&format!("M{} {y}h{1}v1h-{1}z", run[0], run.len()));
        }
    }
    Some(QrDrawing { size: code.size(), path })
}
