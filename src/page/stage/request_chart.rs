//! The request chart, which compares the outcomes of requests in two runs over time: answered, rejected, stale or lost.

use super::run_diagrams::run_name;
use crate::host::{Host, PanelProps};
use crate::words::{LARGE_LEFT_OUT, compare as texts, format_span, localize};
use quorate::compare::{OutcomeCounts, RequestOutcomes};
use quorate::draw::round;
use quorate::model::{Lang, Span, Text, Time};
use quorate::session::{DisplayedRun, Session, Side};
use yew::prelude::*;

/// The maximum number of bars in the chart.
const BARS_MAX: u64 = 60;
/// The durations that one bar can cover.
const BUCKET_DURATIONS_MS: [u64; 12] =
    [10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 60_000];
/// The height of the tallest bar, in SVG user units.
const BAR_HEIGHT: f64 = 24.0;

/// A series of the chart: the outcome's name, its CSS class and a function that reads its count from a bucket.
type OutcomeSeries = (Text, &'static str, fn(&OutcomeCounts) -> u32);

const OUTCOME_SERIES: [OutcomeSeries; 4] = [
    (texts::COL_ANSWERED, "answered", |bucket| bucket.answered),
    (texts::COL_REFUSED, "refused", |bucket| bucket.refused),
    (texts::COL_STALE, "stale", |bucket| bucket.stale),
    (texts::COL_LOST, "lost", |bucket| bucket.lost),
];

/// The outcomes of a complete run's client requests, and their counts for each bar of the chart.
struct RequestChartData {
    outcomes: RequestOutcomes,
    bars: Vec<OutcomeCounts>,
}

#[component]
pub(crate) fn RequestChart(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (now, end) = host.read(|session| (session.frame().at, session.seekable_end().max(Time(1))));
    let length = bucket_duration(end);
    let known = use_mut_ref(|| [None::<RequestChartData>, None]);
    // While new runs are being computed, the old runs and their outcomes stay on screen.
    let counted = use_mut_ref(|| [None::<u64>, None]);
    host.read(|session| {
        for side in [Side::First, Side::Second].into_iter().filter(|_| session.computing().is_none()) {
            let run = session.lab(side).filter(|_| !session.is_large()).map(DisplayedRun::run);
            let digest = run.map(|run| run.trace().digest());
            if std::mem::replace(&mut counted.borrow_mut()[side as usize], digest) != digest {
                known.borrow_mut()[side as usize] = run
                    .map(RequestOutcomes::of)
                    .map(|outcomes| RequestChartData { bars: outcomes.buckets(length, end), outcomes });
            }
        }
    });
    let known = known.borrow();
    let most =
        known.iter().flatten().flat_map(|counted| counted.bars.iter()).map(largest_count).max().unwrap_or(0);
    let row = |side: Side, counted: &Option<RequestChartData>| {
        render_row(host, side, counted.as_ref(), (now, end), most, lang)
    };
    let per = localize(texts::STRIP_PER, lang, &[("length", &format_span(length.0))]);
    html! {
        <>
            <p class="deeds-keys">
                <b>{ texts::STRIP.get(lang) }</b>
                { for OUTCOME_SERIES.iter().map(|(name, class, _)| html! { <span key={*class}><i class={classes!("deed-key", *class)} />{ name.get(lang) }</span> }) }
                <span class="faint">{ per }</span>
            </p>
            { row(Side::First, &known[0]) }
            { row(Side::Second, &known[1]) }
        </>
    }
}

/// Returns the shortest bucket duration that keeps the number of bars within the limit.
fn bucket_duration(end: Time) -> Span {
    let fits = |ms: &&u64| end.0.div_ceil(**ms * 1_000) <= BARS_MAX;
    Span::ms(BUCKET_DURATIONS_MS.iter().find(fits).copied().unwrap_or(60_000))
}

fn largest_count(bucket: &OutcomeCounts) -> u32 {
    bucket.answered.max(bucket.refused)
}

fn render_row(
    host: &Host,
    side: Side,
    counted: Option<&RequestChartData>,
    (now, end): (Time, Time),
    most: u32,
    lang: Lang,
) -> Html {
    let name = host.read(|session| run_name(session, side, lang));
    let is_large = host.read(Session::is_large);
    let Some(RequestChartData { outcomes, bars }) = counted.filter(|_| !is_large) else {
        let why = if is_large { LARGE_LEFT_OUT } else { texts::STRIP_WAITS };
        return html! { <div class="deeds-row"><b>{ name }</b><span class="faint">{ why.get(lang) }</span></div> };
    };
    let sums = outcomes.until(now);
    let shown = |count: fn(&OutcomeCounts) -> u32, class: &str| {
        // If lost writes cannot be detected, a dash is shown instead of zero.
        if class == "lost" && !outcomes.knows_lost { "–".to_owned() } else { count(&sums).to_string() }
    };
    let mut values = vec![("protocol", name.clone())];
    values.extend(OUTCOME_SERIES.iter().map(|(_, class, count)| (*class, shown(*count, class))));
    let values: Vec<(&str, &str)> = values.iter().map(|(name, value)| (*name, value.as_str())).collect();
    let label = localize(texts::STRIP_NAME, lang, &values);
    let wide = bars.len() as f64;
    let high = |n: u32| f64::from(n) * BAR_HEIGHT / f64::from(most.max(1));
    // Answered requests are drawn above the axis, with stale and lost ones in a darker shade. Rejected requests are
    // drawn below it.
    let path = |of: fn(&OutcomeCounts) -> u32, down: bool| {
        let mut path = String::new();
        for (place, bucket) in bars.iter().enumerate().filter(|(_, bucket)| of(bucket) > 0) {
            let tall = if down { high(of(bucket)) } else { -high(of(bucket)) };
            path.push_str(&format!(
                "M{} {BAR_HEIGHT}v{}h.8v{}z",
                place as f64 + 0.1,
                round(tall),
                round(-tall)
            ));
        }
        path
    };
    let x = now.0 as f64 / end.0 as f64 * wide;
    html! {
        <div class="deeds-row">
            <b>{ name }</b>
            <span class="deeds-sums" aria-hidden="true">
                { for OUTCOME_SERIES.iter().map(|(name, class, count)| html! { <span key={*class} title={name.get(lang)}><i class={classes!("deed-key", *class)} />{ shown(*count, class) }</span> }) }
            </span>
            <svg role="img" aria-label={label} viewBox={format!("0 0 {wide} {}", 2.0 * BAR_HEIGHT)} preserveAspectRatio="none">
                { for OUTCOME_SERIES.iter().map(|(_, class, count)| html! { <path key={*class} class={classes!("deed", *class)} d={path(*count, *class == "refused")} /> }) }
                <path key="line" class="deed-line" d={format!("M0 {BAR_HEIGHT}H{wide}")} />
                <path key="now" class="deed-now" d={format!("M{} 0V{}", round(x), 2.0 * BAR_HEIGHT)} />
            </svg>
        </div>
    }
}
