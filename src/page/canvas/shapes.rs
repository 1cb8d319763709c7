//! Converts a diagram's shapes to virtual DOM elements.

use quorate::draw::Shape;
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::{VTag, VText};

/// The number of children from which a memoised group memoises each child too.
const LARGE_GROUP_MIN: usize = 24;

/// Renders a shape and all its children.
pub(crate) fn render_shape(shape: Shape) -> Html {
    render_element(shape, render_shape)
}

/// Like [`render_shape`], but skips the work while the shape stays the same. `use_memo` alone is not enough, because
/// Yew still compares the cached elements with the page, which is much slower than comparing shapes.
pub(crate) fn render_memoised(shape: Shape) -> Html {
    html! { <MemoisedShape shape={Rc::new(shape)} /> }
}

/// Renders a group whose children each have a `data-key`. A child that stays the same is skipped, even if earlier
/// ones are removed.
pub(crate) fn render_keyed(group: Shape) -> Html {
    let child = |shape: Shape| {
        let key = shape.attributes.iter().find(|(name, _)| *name == "data-key").map(|(_, key)| key.clone());
        html! { <MemoisedShape key={key.unwrap_or_default()} shape={Rc::new(shape)} /> }
    };
    html! { <g>{ for group.inside.into_iter().map(child) }</g> }
}

#[derive(PartialEq, Properties)]
struct MemoisedShapeProps {
    shape: Rc<Shape>,
}

#[component]
fn MemoisedShape(MemoisedShapeProps { shape }: &MemoisedShapeProps) -> Html {
    let render_child = if shape.inside.len() >= LARGE_GROUP_MIN { render_memoised } else { render_shape };
    render_element(Shape::clone(shape), render_child)
}

fn render_element(shape: Shape, render_child: fn(Shape) -> Html) -> Html {
    let mut tag = VTag::new(shape.tag);
    if !shape.class.is_empty() {
        tag.add_attribute("class", shape.class);
    }
    for (name, value) in shape.attributes {
        tag.add_attribute(name, value);
    }
    if !shape.text.is_empty() {
        tag.add_child(VText::new(shape.text).into());
    }
    tag.add_children(shape.inside.into_iter().map(render_child));
    tag.into()
}

pub(crate) fn render_shapes(shapes: Vec<Shape>) -> Html {
    shapes.into_iter().map(render_shape).collect()
}
