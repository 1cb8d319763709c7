//! Converts a diagram's shapes to virtual DOM elements.

use quorate::draw::Shape;
use yew::prelude::*;
use yew::virtual_dom::{VTag, VText};

/// Renders a shape and all its children.
pub(crate) fn render_shape(shape: Shape) -> Html {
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
    tag.add_children(shape.inside.into_iter().map(render_shape));
    tag.into()
}

pub(crate) fn render_shapes(shapes: Vec<Shape>) -> Html {
    shapes.into_iter().map(render_shape).collect()
}
