//! The two offers for a manifest from an old tutorial: running it as it was, and converting it to apps/v1.

use super::super::{App, Notice};
use crate::components::EDITOR_ID;
use crate::words::t;
use rollscope_api::release::Release;
use rollscope_manifest::lint::convert_to_apps_v1;

impl App {
    pub(super) fn run_as_it_was(&mut self, release: Release) {
        self.switch_release(release);
        // The user asked about the manifest, not about what else has changed. The stage names the release.
        self.messages.notice.take_if(|notice| matches!(notice, Notice::ReleaseChanged(_) | Notice::InEditor(_)));
        self.apply();
    }

    pub(super) fn convert(&mut self) {
        if let Some(conversion) = convert_to_apps_v1(&self.manifest.draft) {
            // The editor takes it as one change, which can be undone.
            self.set_text(conversion.text);
            self.check_manifest();
            self.manifest.conversion = Some(conversion.changes);
            self.announce_text(t("Converted to apps/v1.").to_string());
        }
        self.after_drawing.focus = Some(EDITOR_ID);
    }
}
