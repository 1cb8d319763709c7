//! Selection controls: a drop-down list, a segmented control and a toggle switch.

use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PickerProps {
    #[prop_or_default]
    pub(crate) id: Option<AttrValue>,
    pub(crate) label: AttrValue,
    pub(crate) options: Vec<AttrValue>,
    /// The heading above each option, if the options are grouped.
    #[prop_or_default]
    pub(crate) groups: Vec<&'static str>,
    pub(crate) chosen: usize,
    pub(crate) on_pick: Callback<usize>,
    #[prop_or_default]
    pub(crate) class: Classes,
}

/// A native drop-down list.
#[component]
pub(crate) fn Picker(props: &PickerProps) -> Html {
    let node = use_node_ref();
    {
        // The browser tracks its own selection, so overwrite it with the session's value.
        let node = node.clone();
        use_effect_with((props.chosen, props.options.clone()), move |(chosen, _)| {
            if let Some(select) = node.cast::<web_sys::HtmlSelectElement>() {
                select.set_selected_index(*chosen as i32);
            }
        });
    }
    let onchange = {
        let on_pick = props.on_pick.clone();
        Callback::from(move |event: Event| {
            let select = event.target_dyn_into::<web_sys::HtmlSelectElement>();
            if let Some(place) = select.and_then(|select| usize::try_from(select.selected_index()).ok()) {
                on_pick.emit(place);
            }
        })
    };
    let option = |(place, name): (usize, &AttrValue)| {
        html! { <option key={place} value={place.to_string()} selected={place == props.chosen}>{ name.clone() }</option> }
    };
    let mut options = props.options.iter().enumerate().map(option);
    let group = |same: &[&'static str]| html! { <optgroup key={same[0]} label={same[0]}>{ for options.by_ref().take(same.len()) }</optgroup> };
    let groups = Vec::from_iter(props.groups.chunk_by(PartialEq::eq).map(group));
    html! {
        <select ref={node} id={props.id.clone()} class={classes!("picker", props.class.clone())} aria-label={props.label.clone()} {onchange}>
            { for groups.into_iter().chain(options) }
        </select>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct SegmentedControlProps {
    pub(crate) label: AttrValue,
    pub(crate) options: Vec<AttrValue>,
    pub(crate) chosen: Option<usize>,
    pub(crate) on_pick: Callback<usize>,
}

/// A row of buttons for choosing one of a few options.
#[component]
pub(crate) fn SegmentedControl(props: &SegmentedControlProps) -> Html {
    let segment = |(place, name): (usize, &AttrValue)| {
        let pressed = Some(place) == props.chosen;
        html! {
            <button
                key={place}
                type="button"
                aria-pressed={pressed.to_string()}
                onclick={props.on_pick.reform(move |_: MouseEvent| place)}
            >{ name.clone() }</button>
        }
    };
    html! {
        <span class="segments" role="group" aria-label={props.label.clone()}>
            { for props.options.iter().enumerate().map(segment) }
        </span>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ToggleProps {
    /// The text beside the switch.
    pub(crate) label: AttrValue,
    pub(crate) on: bool,
    pub(crate) on_switch: Callback<bool>,
    /// A longer explanation, shown below the label.
    #[prop_or_default]
    pub(crate) help: AttrValue,
    /// Whether to style the switch as an incorrect setting.
    #[prop_or_default]
    pub(crate) wrong: bool,
}

/// A switch with a label.
#[component]
pub(crate) fn Toggle(props: &ToggleProps) -> Html {
    let on = props.on;
    let onchange = props.on_switch.reform(move |_: Event| !on);
    let help = (!props.help.is_empty()).then(|| html! { <small>{ props.help.clone() }</small> });
    html! {
        <label class={classes!("toggle", props.wrong.then_some("wrong"))}>
            <input type="checkbox" role="switch" checked={props.on} {onchange} />
            <span class="toggle-words"><span>{ props.label.clone() }</span>{ help }</span>
        </label>
    }
}
