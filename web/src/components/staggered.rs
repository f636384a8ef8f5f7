//! Updates a part of the page a few frames late while time runs fast. A slow device cannot lay out and paint all parts in one frame.

use crate::browser::frames::Frames;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct StaggeredProps {
    pub is_fast: bool,
    /// Differs for each part, so that they are updated in different frames.
    pub delay_frames: u32,
    pub children: Html,
}

#[derive(Default)]
pub(crate) struct Staggered {
    /// Runs while an update is pending.
    waiting: Option<Frames>,
    frames_waited: u32,
}

impl Component for Staggered {
    /// A frame has passed.
    type Message = ();
    type Properties = StaggeredProps;

    fn create(_: &Context<Staggered>) -> Staggered {
        Staggered::default()
    }

    fn changed(&mut self, ctx: &Context<Staggered>, old: &StaggeredProps) -> bool {
        // The update that stops time changes as much as those before it.
        if ctx.props().is_fast || old.is_fast {
            self.waiting.get_or_insert_with(|| Frames::start(ctx.link().callback(drop)));
        }
        self.waiting.is_none()
    }

    fn update(&mut self, ctx: &Context<Staggered>, (): ()) -> bool {
        self.frames_waited += 1;
        if self.frames_waited >= ctx.props().delay_frames {
            *self = Staggered::default();
        }
        self.waiting.is_none()
    }

    fn view(&self, ctx: &Context<Staggered>) -> Html {
        ctx.props().children.clone()
    }
}
