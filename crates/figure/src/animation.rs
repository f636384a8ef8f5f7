//! Turns drawings of several moments into one that moves, with CSS alone.
//!
//! Whatever changes is a window on a strip with all contents that it ever has, like a film in a projector. Windows of the same size share
//! one strip, so that a Pod's states are drawn once for all Pods.

use crate::element::{Area, Element, Node, number};
use crate::picture::Block;
use std::borrow::Borrow;
use std::fmt::Write;
use std::time::Duration;

/// How long the first moment is shown, so that readers see from where the rollout starts.
const START: Duration = Duration::from_millis(1_500);
/// How long each other moment is shown, at least.
const FRAME: Duration = Duration::from_millis(400);
/// The shortest time in which the rollout is played.
const SHORTEST: Duration = Duration::from_secs(6);
/// How long the last moment is shown in addition, before the animation begins again.
const REST: Duration = Duration::from_secs(5);

pub(crate) struct Animation {
    /// The index of the moment that is shown without motion.
    still: usize,
    frames: usize,
    strips: Vec<Strip>,
    /// The keyframes of each animation, without their name.
    keyframes: Vec<String>,
}

/// Contents below each other.
struct Strip {
    width: f64,
    height: f64,
    contents: Vec<Vec<Node>>,
}

impl Animation {
    pub(crate) fn new(frames: usize, still: usize) -> Animation {
        Animation { still, frames, strips: Vec::new(), keyframes: Vec::new() }
    }

    /// Merges the blocks of all moments, each with those in the same place.
    pub(crate) fn merge_blocks(&mut self, frames: &[Vec<Block>]) -> Vec<Block> {
        let still = &frames[self.still];
        let merge = |(index, block): (usize, &Block)| {
            let group = |blocks: &Vec<Block>| Element::new("g").with_all(blocks[index].elements.clone());
            Block { height: block.height, elements: vec![self.merge(&frames.iter().map(group).collect::<Vec<_>>())] }
        };
        still.iter().enumerate().map(merge).collect()
    }

    /// Merges drawings of an element at all moments. They may differ in the contents of changing areas, and in places.
    pub(crate) fn merge<E: Borrow<Element>>(&mut self, frames: &[E]) -> Element {
        let frames: Vec<&Element> = frames.iter().map(Borrow::borrow).collect();
        let still = frames[self.still];
        if frames.iter().all(|frame| *frame == still) {
            return still.clone();
        }
        if let Some(area) = still.area {
            return self.window(area, &frames);
        }
        let mut merged = Element { children: Vec::new(), ..still.clone() };
        if frames.iter().any(|frame| frame.attributes != still.attributes) {
            merged = self.moving(merged, &frames);
        }
        for (index, child) in still.children.iter().enumerate() {
            let elements: Vec<&Element> = frames.iter().filter_map(|frame| frame.child(index)).collect();
            merged.children.push(match child {
                Node::Element(_) if elements.len() == frames.len() => Node::Element(self.merge(&elements)),
                other => other.clone(),
            });
        }
        merged
    }

    /// Shows one of the contents at a time.
    fn window(&mut self, area: Area, frames: &[&Element]) -> Element {
        let strip = self.strip(area);
        let place = |contents: &mut Vec<Vec<Node>>, frame: &Element| {
            contents.iter().position(|content| *content == frame.children).unwrap_or_else(|| {
                contents.push(frame.children.clone());
                contents.len() - 1
            })
        };
        let contents = &mut self.strips[strip].contents;
        let offsets: Vec<f64> = frames.iter().map(|frame| place(contents, frame) as f64 * area.height).collect();
        let still = offsets[self.still];
        let steps = offsets.iter().map(|offset| format!("translate:0 {}px", number(still - offset)));
        let class = format!("step {}", self.animate(&steps.collect::<Vec<_>>()));
        let shown = Element::reference(&format!("strip-{strip}")).set("y", -still).class(class);
        let window = Element::new("svg").set("x", area.x).set("y", area.y).set("width", area.width).set("height", area.height);
        window.with(shown)
    }

    /// Returns the index of the strip for areas of this size.
    fn strip(&mut self, Area { width, height, .. }: Area) -> usize {
        self.strips.iter().position(|strip| (strip.width, strip.height) == (width, height)).unwrap_or_else(|| {
            self.strips.push(Strip { width, height, contents: Vec::new() });
            self.strips.len() - 1
        })
    }

    /// Moves an element from place to place.
    fn moving(&mut self, element: Element, frames: &[&Element]) -> Element {
        let places: Vec<(f64, f64)> = frames.iter().map(|frame| frame.translation()).collect();
        let (x, y) = places[self.still];
        let steps = places.iter().map(|place| format!("translate:{}px {}px", number(place.0 - x), number(place.1 - y)));
        let class = format!("step {}", self.animate(&steps.collect::<Vec<_>>()));
        element.class(class)
    }

    /// Returns the class of an animation with these declarations, one for each moment.
    fn animate(&mut self, steps: &[String]) -> String {
        let mut keyframes = String::new();
        for (index, step) in steps.iter().enumerate() {
            if index == 0 || steps[index - 1] != *step {
                // Writing to a String cannot fail.
                let _ = write!(keyframes, "{}%{{{step}}}", number(self.percent(index)));
            }
        }
        let index = self.keyframes.iter().position(|known| *known == keyframes).unwrap_or_else(|| {
            self.keyframes.push(keyframes);
            self.keyframes.len() - 1
        });
        format!("a{index}")
    }

    /// Returns when a moment begins to be shown.
    fn begin(&self, frame: usize) -> Duration {
        let length = FRAME.max(SHORTEST / self.frames as u32);
        frame.checked_sub(1).map_or(Duration::ZERO, |others| START + length * others as u32)
    }

    fn duration(&self) -> Duration {
        self.begin(self.frames) + REST
    }

    fn percent(&self, frame: usize) -> f64 {
        100.0 * self.begin(frame).as_secs_f64() / self.duration().as_secs_f64()
    }

    /// Returns the strips. Windows refer to them.
    pub(crate) fn definitions(&self) -> Vec<Element> {
        let strip = |(index, strip): (usize, &Strip)| {
            let place = |(place, content): (usize, &Vec<Node>)| {
                let group = Element::group_at(0.0, place as f64 * strip.height);
                Element { children: content.clone(), ..group }
            };
            let filled = strip.contents.iter().enumerate().filter(|(_, content)| !content.is_empty());
            Element::new("g").set("id", format!("strip-{index}")).with_all(filled.map(place))
        };
        self.strips.iter().enumerate().map(strip).collect()
    }

    /// Returns the style sheet. Nothing moves for readers who prefer less motion.
    pub(crate) fn style(&self) -> String {
        let seconds = number(self.duration().as_secs_f64());
        // Everything changes at the same times, because browsers draw the whole picture again for each change.
        let mut style = format!("@media(prefers-reduced-motion:no-preference){{.step{{animation:{seconds}s step-end infinite}}");
        for (index, keyframes) in self.keyframes.iter().enumerate() {
            let _ = write!(style, ".a{index}{{animation-name:a{index}}}@keyframes a{index}{{{keyframes}}}");
        }
        style + "}"
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn attribute<'a>(element: &'a Element, name: &str) -> &'a str {
        element.attributes.iter().find(|(found, _)| *found == name).map_or("", |(_, value)| value)
    }

    /// Returns how far an animation has moved an element at a moment.
    fn moved(animation: &Animation, element: &Element, frame: usize) -> (f64, f64) {
        let index: usize = attribute(element, "class").strip_prefix("step a").expect("it moves").parse().expect("a number");
        let mut keyframes = animation.keyframes[index].split('}').filter_map(|keyframe| keyframe.split_once("%{translate:"));
        let current = keyframes.rfind(|(at, _)| at.parse::<f64>().expect("a number") <= animation.percent(frame) + 0.06);
        let (x, y) = current.expect("there is a keyframe at 0").1.split_once(' ').expect("two lengths");
        let pixels = |length: &str| length.trim_end_matches("px").parse::<f64>().expect("a length");
        (pixels(x), pixels(y))
    }

    #[test]
    fn each_moment_shows_its_own_content() {
        let area = Area { x: 5.0, y: 7.0, width: 20.0, height: 10.0 };
        let texts = ["", "a", "b", "b", "a", "c"];
        let frames: Vec<Element> = texts
            .iter()
            .enumerate()
            .map(|(index, text)| {
                let content = (!text.is_empty()).then(|| Element::new("text").text(text));
                let playhead = Element::group_at(index as f64 * 3.0, 1.0);
                Element::new("g").with(Element::changing(area).with_all(content)).with(playhead)
            })
            .collect();
        for still in [0, 3, 5] {
            let mut animation = Animation::new(frames.len(), still);
            let merged = animation.merge(&frames);
            let (window, playhead) = (merged.child(0).expect("the window"), merged.child(1).expect("the playhead"));
            let strip = window.child(0).expect("the strip");
            let still_at: f64 = attribute(strip, "y").parse().expect("a number");
            for (index, frame) in frames.iter().enumerate() {
                let content = -(still_at + moved(&animation, strip, index).1) / area.height;
                assert_eq!(animation.strips[0].contents[content as usize], frame.child(0).expect("the area").children, "{still} {index}");
                let x = playhead.translation().0 + moved(&animation, playhead, index).0;
                assert_eq!(x, index as f64 * 3.0, "{still} {index}");
            }
            assert_eq!(animation.strips[0].contents.len(), 4, "equal contents are drawn once");
        }
    }

    #[test]
    fn what_stays_the_same_is_not_animated() {
        let frame = || Element::new("g").with(Element::changing(Area::default()).text("a"));
        let mut animation = Animation::new(2, 0);
        assert_eq!(animation.merge(&[frame(), frame()]), frame());
        assert!(animation.keyframes.is_empty());
    }
}
