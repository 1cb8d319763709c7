//! A user of the names that this release added to the kit.

use quorate_kit::{ObservedClientEvent, ObservedStep, ProtocolSummary, UnguaranteedProperty};

mod prelude {
    use quorate_kit::prelude::{InspectorField, ObservedStep, PropertySpec, StepContext};
}
