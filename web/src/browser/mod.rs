//! All calls into the browser.

pub(crate) mod address;
mod assets;
pub(crate) mod chart;
pub(crate) mod checker;
pub(crate) mod clock;
pub(crate) mod documentation;
pub(crate) mod dom;
pub(crate) mod editor;
pub(crate) mod files;
mod fingerprint;
pub(crate) mod frames;
pub(crate) mod keys;
pub(crate) mod lessons;
pub(crate) mod plan_worker;
pub(crate) mod room;
pub(crate) mod slide;
pub(crate) mod storage;
pub(crate) mod translations;
