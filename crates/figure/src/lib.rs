//! Draws a rollout as a tree of SVG elements: for pictures, and for figures in other pages.
//!
//! [`scene::Scene`] is a Deployment at one moment, and [`film::Film`] is its last rollout. A drawing depends on nothing but them, the width and
//! the theme. `scene.draw(680, Theme::Auto).to_string()` is the text of a file.

mod animation;
pub mod bars;
mod canvas;
mod chart;
pub mod comparison;
pub mod element;
pub mod film;
pub mod glyphs;
mod lanes;
mod legend;
pub mod parts;
pub mod picture;
mod plan;
mod rows;
mod ruler;
pub mod scale;
pub mod scene;
mod still;
pub mod style;
mod text;
pub mod verdict;
mod words;

#[cfg(test)]
mod layout_tests;
