//! The JSON format of delay distributions: a number for a constant delay, or an object that names the distribution.

use super::form::*;
use crate::model::Span;
use crate::scenario::{ALPHA_LEAST, ALPHA_MAX, EMPIRICAL_MAX, MIXED_MAX, SIGMA_MAX};
use crate::sim::{DELAY_MAX, Delay};
use serde_json::Value;

const DELAY: Micros = Micros(DELAY_MAX);

variants! {
    /// A distribution with a name.
    struct Named: Delay, |run|
    [Delay::Uniform { least, most }] => {
        /// A uniform distribution between the two values.
        uniform: Ends, get [*least, *most];
        let [least, most] = uniform;
    }
    [Delay::Normal { mean, deviation }] => {
        /// A normal distribution.
        normal {
            /// The mean.
            mean: Parameter;
            /// The standard deviation.
            deviation: Parameter;
        }
    }
    [Delay::LogNormal { median, sigma }] => {
        /// A log-normal distribution.
        lognormal {
            /// The median.
            median: Parameter;
            /// The standard deviation of the logarithm.
            sigma: Decimal(0.0, SIGMA_MAX);
        }
    }
    [Delay::Pareto { least, alpha }] => {
        /// A Pareto distribution.
        pareto {
            /// The minimum duration.
            least: Parameter;
            /// The shape parameter. Smaller values give a heavier tail.
            alpha: Decimal(ALPHA_LEAST, ALPHA_MAX);
        }
    }
    [Delay::Exponential { mean }] => {
        /// An exponential distribution.
        exponential {
            /// The mean.
            mean: Parameter;
        }
    }
    [Delay::Empirical(values)] => {
        /// Measured values, sampled with equal probability.
        empirical: List(DELAY, 1, EMPIRICAL_MAX), get values.to_vec();
        let values = empirical.into();
    }
    [Delay::Mixed(parts)] => {
        /// A mixture of distributions, each with a probability. The probabilities must add up to 1, and
        /// mixtures cannot be nested.
        mixed: List(Part, 1, MIXED_MAX), get parts.to_vec(),
            wrong if mixed.iter().map(|(ppm, _)| ppm).sum::<u32>() != 1_000_000
            => words!("a list of distributions whose probabilities add up to 1");
        let parts = mixed.into();
    }
    else Delay::Constant(us) => DELAY.write(us, run);
}

forms! {
    /// A duration, given as a constant or a probability distribution.
    pub(in crate::scenario) struct Law: Delay as "law" {
        read(place, run) => match cfg!(feature = "story") {
            // The first story of the page has only constants.
            true if place.is(Value::is_number) => DELAY.read(place, run).map(Delay::Constant),
            true => (super::document::needed(place)?.law)(place, run),
            false => read_any(place, run),
        };
        write(law, run) => Named.write(law, run);
        schema(run) => schema::either([DELAY.schema(run), Named.schema(run)]);
    }

    /// A part of a mixture: a share, and any distribution but the last, which is the mixture.
    struct Part: (u32, Delay) {
        read(place, run) => {
            let (part, unmixed) = (place.items(2, 2)?, &Named::TAGS[..Named::TAGS.len() - 1]);
            Ok((Share.read(&part[0], run)?, read_one_of(unmixed, &part[1], run)?))
        };
        write((share, law), run) => Json::List(vec![Share.write(share, run), Law.write(law, run)]);
        schema(run) => json!({
            "type": "array", "prefixItems": [Share.schema(run), schema::reference("law")], "minItems": 2, "maxItems": 2,
        });
    }

    /// The two ends of a range of delays.
    struct Ends: [u64; 2] {
        read(place, _) => place.ends(Span(0), DELAY_MAX).map(|range| [range.least.0, range.most.0]);
        write([least, most], run) => Json::List(vec![DELAY.write(least, run), DELAY.write(most, run)]);
        schema(run) => List(DELAY, 2, 2).schema(run);
    }

    /// A delay that a distribution keeps as a float. Documents give it in whole µs.
    struct Parameter: f64 {
        read(place, run) => DELAY.read(place, run).map(|us| us as f64);
        write(us, run) => DELAY.write(&(us.round() as u64), run);
        schema(run) => DELAY.schema(run);
    }
}

pub(super) fn read_any(place: &Place<'_>, run: &Scenario) -> Result<Delay, Refusal> {
    read_one_of(Named::TAGS, place, run)
}

/// Reads a constant, or one of these distributions.
fn read_one_of(laws: &[&str], place: &Place<'_>, run: &Scenario) -> Result<Delay, Refusal> {
    if place.ms().is_some() {
        return DELAY.read(place, run).map(Delay::Constant);
    }
    if !place.is(Value::is_object) {
        let expected = words!("a time in ms or a distribution, such as {\"uniform\": [8, 14]}");
        return Err(place.refuse(expected));
    }
    let fields = place.fields(laws)?;
    fields.one_of(laws)?;
    Named::read_among(&fields, run)
}
