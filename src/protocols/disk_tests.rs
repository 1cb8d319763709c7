//! Every protocol over slow disks, while an operator edits weights: crashes and edits fall between what leaves
//! at once and what waits for a write.

use super::rig::{RandomEventMix, Rig};
use crate::model::{Protocol, SettingValue, Settings, Span};

/// Checks in some storms the properties that a protocol promises without assumptions.
pub(crate) fn holds<P: Protocol>() {
    let mut happened = 0;
    for seed in 0..60 {
        let nodes = 3 + 2 * (seed as usize % 2);
        let mut rig = Rig::<P>::with_settings(nodes, |settings: &mut Settings| {
            // Time passes here, and no timer runs out for that.
            if P::SPEC.settings.iter().any(|setting| setting.id == "lease") {
                settings.set("lease", SettingValue::Span(Span::ms(60_000)));
            }
        })
        .watch_guaranteed();
        let mut weights = vec![1; nodes];
        for part in 0..4 {
            rig.run_random_steps(
                4 * seed + part,
                400,
                RandomEventMix { request: 80, ..RandomEventMix::over_slow_disks() },
            );
            // One node counts double, or no more, and then as before: old majorities meet the new ones.
            let odd = seed as usize / 4 % nodes;
            weights[odd] = if part % 2 == 0 { 2 * (seed as u8 / 2 % 2) } else { 1 };
            let total: u32 = weights.iter().copied().map(u32::from).sum();
            rig.set_weights(&weights, &vec![total / 2 + 1; P::SPEC.phases.len()]);
        }
        assert_eq!(rig.violations(), [], "{}, seed {seed}", P::SPEC.id);
        happened += rig.replies().len();
    }
    assert!(happened > 60, "{}: storms in which nobody is answered prove little", P::SPEC.id);
}

/// Writes a test for each protocol. The catalogue calls it with its list.
macro_rules! storms {
    ($($folder:ident::$protocol:ident),*) => {
        #[allow(non_snake_case, reason = "the tests are named after the types of the protocols")]
        mod disk_tests {
            $(
                #[test]
                fn $protocol() {
                    $crate::disk_tests::holds::<$crate::$folder::$protocol>();
                }
            )*
        }
    };
}
pub(crate) use storms;
