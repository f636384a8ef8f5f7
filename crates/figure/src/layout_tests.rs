//! Texts in pictures of all kinds neither overlap nor leave the picture, whichever common font the reader has.

use crate::element::{Element, Node};
use crate::scene::Scene;
use crate::style::Theme;
use crate::text::Font;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::gallery::Example;
use rollscope_playground::view::SimTime;
use rollscope_words::Language;

/// A text with its greatest extent, in pixels.
#[derive(Debug)]
struct Extent {
    text: String,
    left: f64,
    right: f64,
    top: f64,
    bottom: f64,
}

impl Extent {
    fn overlaps(&self, other: &Extent) -> bool {
        self.left < other.right && other.left < self.right && self.top < other.bottom && other.top < self.bottom
    }
}

fn attribute<'a>(element: &'a Element, name: &str) -> &'a str {
    element.attributes.iter().find(|(found, _)| *found == name).map_or("", |(_, value)| value)
}

fn number(element: &Element, name: &str) -> f64 {
    attribute(element, name).parse().unwrap_or(0.0)
}

/// Returns the shift and the scale of an element's `transform`.
fn transform(element: &Element) -> (f64, f64, f64) {
    let numbers: Vec<f64> = attribute(element, "transform").split([' ', '(', ')']).filter_map(|part| part.parse().ok()).collect();
    (numbers.first().copied().unwrap_or(0.0), numbers.get(1).copied().unwrap_or(0.0), numbers.get(2).copied().unwrap_or(1.0))
}

fn font(class: &str, outer: Font) -> Font {
    let size = class.split(' ').find_map(|class| class.strip_prefix('s')?.parse().ok());
    Font { size: size.unwrap_or(outer.size), is_strong: outer.is_strong || class.split(' ').any(|class| class == "b"), class: "" }
}

/// Returns the width of the text in an element, and the text.
fn measure(element: &Element, outer: Font) -> (f64, String) {
    let font = font(attribute(element, "class"), outer);
    let (mut width, mut text) = (number(element, "dx"), String::new());
    for child in &element.children {
        let (wide, part) = match child {
            Node::Text(part) => (font.width(part), part.clone()),
            Node::Element(child) => measure(child, font),
        };
        width += wide;
        text.push_str(&part);
    }
    (width, text)
}

/// Collects the texts of an element, and checks that they stay in the areas where the animation would cut them off.
fn collect(element: &Element, (x, y): (f64, f64), found: &mut Vec<Extent>) {
    if matches!(element.name, "defs" | "title" | "desc" | "style") {
        return;
    }
    let (dx, dy, scale) = transform(element);
    assert!(scale == 1.0 || element.children.iter().all(|child| !matches!(child, Node::Text(_))), "scaled text is not measured");
    let (x, y) = (x + dx, y + dy);
    if element.name == "text" {
        let outer = Font { size: 13.0, is_strong: false, class: "" };
        let (width, text) = measure(element, outer);
        let size = font(attribute(element, "class"), outer).size;
        let (x, baseline) = (x + number(element, "x"), y + number(element, "y"));
        let class = attribute(element, "class");
        let left = if class.contains("end") {
            x - width
        } else if class.contains("mid") {
            x - width / 2.0
        } else {
            x
        };
        // Capitals and descenders; the room above small letters does not matter.
        found.push(Extent { text, left, right: left + width, top: baseline - 0.73 * size, bottom: baseline + 0.2 * size });
        return;
    }
    let before = found.len();
    for child in &element.children {
        if let Node::Element(child) = child {
            collect(child, (x, y), found);
        }
    }
    if let Some(area) = element.area {
        for text in &found[before..] {
            let is_inside = text.left >= x - 0.1 && text.right <= x + area.width + 0.1 && text.top >= y && text.bottom <= y + area.height;
            assert!(is_inside, "{:?} leaves its area {area:?} at {x} {y}: {text:?}", text.text);
        }
    }
}

fn check(scene: &Scene, width: u32, what: &str) {
    let picture = scene.draw(width, Theme::Auto);
    let height = number(&picture, "height");
    let mut texts = Vec::new();
    collect(&picture, (0.0, 0.0), &mut texts);
    assert!(!texts.is_empty(), "{what}: there is no text");
    for (index, text) in texts.iter().enumerate() {
        let is_inside = text.left >= 4.0 && text.right <= f64::from(width) - 4.0 && text.top >= 4.0 && text.bottom <= height - 4.0;
        assert!(is_inside, "{what}, {width} px: {:?} leaves the picture: {text:?}", text.text);
        if let Some(other) = texts[..index].iter().find(|other| other.overlaps(text)) {
            panic!("{what}, {width} px: {:?} and {:?} overlap: {text:?} {other:?}", text.text, other.text);
        }
    }
}

#[test]
fn texts_never_overlap() {
    for example in Example::all() {
        let scenario = example.scenario();
        let end = scenario.until.seconds();
        let mut experiment = Experiment::from_scenario(scenario);
        let branch = experiment.branch_mut();
        branch.seek(SimTime::from_millis(end * 1_000));
        for second in (0..=end).step_by(13) {
            branch.seek(SimTime::from_millis(second * 1_000));
            for language in Language::ALL {
                let scene = Scene::new(branch, "", language);
                for width in [320, 519, 520, 680, 1_000] {
                    check(&scene, width, &format!("{} at {second} s in {}", example.id, language.tag()));
                }
            }
        }
    }
}
