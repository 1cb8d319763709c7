//! The JSON format of delay distributions: a number for a constant delay, or an object that names the distribution.

use super::form::*;
use crate::model::Span;
use crate::scenario::{EMPIRICAL_MAX, MIXTURE_COMPONENTS_MAX, PARETO_ALPHA_MAX, PARETO_ALPHA_MIN, SIGMA_MAX};
use crate::sim::{DELAY_MAX, Delay};
use serde_json::Value;

const DELAY_FORM: MicrosForm = MicrosForm(DELAY_MAX);

variants! {
    /// A distribution with a name.
    struct NamedDistributionForm: Delay, |run|
    [Delay::Uniform { least, most }] => {
        /// A uniform distribution between the two values.
        uniform: UniformBoundsForm, get [*least, *most];
        let [least, most] = uniform;
    }
    [Delay::Normal { mean, deviation }] => {
        /// A normal distribution.
        normal {
            /// The mean.
            mean: DistributionParameterForm;
            /// The standard deviation.
            deviation: DistributionParameterForm;
        }
    }
    [Delay::LogNormal { median, sigma }] => {
        /// A log-normal distribution.
        lognormal {
            /// The median.
            median: DistributionParameterForm;
            /// The standard deviation of the logarithm.
            sigma: DecimalForm(0.0, SIGMA_MAX);
        }
    }
    [Delay::Pareto { least, alpha }] => {
        /// A Pareto distribution.
        pareto {
            /// The minimum duration.
            least: DistributionParameterForm;
            /// The shape parameter. Smaller values give a heavier tail.
            alpha: DecimalForm(PARETO_ALPHA_MIN, PARETO_ALPHA_MAX);
        }
    }
    [Delay::Exponential { mean }] => {
        /// An exponential distribution.
        exponential {
            /// The mean.
            mean: DistributionParameterForm;
        }
    }
    [Delay::Empirical(values)] => {
        /// Measured values, sampled with equal probability.
        empirical: ListForm(DELAY_FORM, 1, EMPIRICAL_MAX), get values.to_vec();
        let values = empirical.into();
    }
    [Delay::Mixed(parts)] => {
        /// A mixture of distributions, each with a probability. The probabilities must add up to 1, and
        /// mixtures cannot be nested.
        mixed: ListForm(MixtureComponentForm, 1, MIXTURE_COMPONENTS_MAX), get parts.to_vec(),
            wrong if mixed.iter().map(|(ppm, _)| ppm).sum::<u32>() != 1_000_000
            => words!("a list of distributions whose probabilities add up to 1");
        let parts = mixed.into();
    }
    else Delay::Constant(us) => DELAY_FORM.write(us, run);
}

forms! {
    /// A duration, given as a constant or a probability distribution.
    pub(in crate::scenario) struct DistributionForm: Delay as "law" {
        read(place, run) => match cfg!(feature = "story") {
            // The first story of the page has only constants.
            true if place.satisfies(Value::is_number) => DELAY_FORM.read(place, run).map(Delay::Constant),
            true => (super::document::require_readers(place)?.read_distribution)(place, run),
            false => read_distribution(place, run),
        };
        write(law, run) => NamedDistributionForm.write(law, run);
        schema(run) => schema::one_of([DELAY_FORM.schema(run), NamedDistributionForm.schema(run)]);
    }

    /// A part of a mixture: a share, and any distribution but the last, which is the mixture.
    struct MixtureComponentForm: (u32, Delay) {
        read(place, run) => {
            let (part, unmixed) = (place.read_list(2, 2)?, &NamedDistributionForm::TAGS[..NamedDistributionForm::TAGS.len() - 1]);
            Ok((ProbabilityForm.read(&part[0], run)?, read_one_of(unmixed, &part[1], run)?))
        };
        write((share, law), run) => Json::List(vec![ProbabilityForm.write(share, run), DistributionForm.write(law, run)]);
        schema(run) => json!({
            "type": "array", "prefixItems": [ProbabilityForm.schema(run), schema::reference("law")], "minItems": 2, "maxItems": 2,
        });
    }

    /// The two ends of a range of delays.
    struct UniformBoundsForm: [u64; 2] {
        read(place, _) => place.read_min_max(Span(0), DELAY_MAX).map(|range| [range.least.0, range.most.0]);
        write([least, most], run) => Json::List(vec![DELAY_FORM.write(least, run), DELAY_FORM.write(most, run)]);
        schema(run) => ListForm(DELAY_FORM, 2, 2).schema(run);
    }

    /// A delay that a distribution keeps as a float. Documents give it in whole µs.
    struct DistributionParameterForm: f64 {
        read(place, run) => DELAY_FORM.read(place, run).map(|us| us as f64);
        write(us, run) => DELAY_FORM.write(&(us.round() as u64), run);
        schema(run) => DELAY_FORM.schema(run);
    }
}

pub(super) fn read_distribution(place: &JsonCursor<'_>, run: &Scenario) -> Result<Delay, InputError> {
    read_one_of(NamedDistributionForm::TAGS, place, run)
}

/// Reads a constant, or one of these distributions.
fn read_one_of(distributions: &[&str], place: &JsonCursor<'_>, run: &Scenario) -> Result<Delay, InputError> {
    if place.as_ms().is_some() {
        return DELAY_FORM.read(place, run).map(Delay::Constant);
    }
    if !place.satisfies(Value::is_object) {
        let expected = words!("a time in ms or a distribution, such as {\"uniform\": [8, 14]}");
        return Err(place.error(expected));
    }
    let fields = place.read_fields(distributions)?;
    fields.one_of(distributions)?;
    NamedDistributionForm::read_among(&fields, run)
}
