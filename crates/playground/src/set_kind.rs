//! The kind of object between a Deployment and its Pods. Sentences are written for ReplicaSets, and reworded for the first design.

use crate::explain::{Piece, WhyDecision};
use rollscope_api::first_design::REPLICATION_CONTROLLER;
use rollscope_api::release::{Fact, Release};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SetKind {
    #[default]
    ReplicaSet,
    /// Has no revision and no owner.
    ReplicationController,
}

impl SetKind {
    pub fn of(release: Release) -> SetKind {
        if release.has(Fact::FirstDesign) { SetKind::ReplicationController } else { SetKind::ReplicaSet }
    }

    pub fn name(self) -> &'static str {
        match self {
            SetKind::ReplicaSet => "ReplicaSet",
            SetKind::ReplicationController => REPLICATION_CONTROLLER,
        }
    }

    /// Rewords a text of any language, since none translates the names of kinds.
    pub fn reword(self, text: impl Into<String>) -> String {
        let text = text.into();
        match self {
            SetKind::ReplicaSet => text,
            SetKind::ReplicationController => {
                text.replace("ReplicaSet controller", "replication manager").replace("ReplicaSet", self.name())
            }
        }
    }

    pub(crate) fn reword_sentence(self, sentence: &mut [Piece]) {
        for piece in sentence {
            if let Piece::Text(words) = piece {
                self.reword_in_place(words);
            }
        }
    }

    pub(crate) fn reword_decisions(self, decisions: &mut [WhyDecision]) {
        for decision in decisions {
            self.reword_sentence(&mut decision.sentence);
            decision.calculation.iter_mut().flat_map(|row| [&mut row.label, &mut row.sum]).for_each(|words| self.reword_in_place(words));
        }
    }

    fn reword_in_place(self, text: &mut String) {
        *text = self.reword(std::mem::take(text));
    }
}
