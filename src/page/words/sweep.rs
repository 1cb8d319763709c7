//! Interface text for the parameter sweep dialog.

super::words! {
    SWEEP: "Parameter sweep";
    LEAD: "Runs this scenario many times with different parameter values or random seeds and shows the outcomes. Click a result to open that run.";
    OWN: "This scenario defines its own sweep. In the browser, it is limited to 1,000 runs per configuration.";
    OTHER: "Vary something else";
    VARY: "Vary";
    AND: "and";
    VALUES: "Field and values";
    ONLY_SEEDS: "only the seed";
    WHEN: "Fault start time ({what})";
    SEEDS: "Runs per value";
    MEASURE: "Measure";
    FROM: "Start condition";
    TO: "End condition";
    ONLY_OUTCOME: "only the outcome";
    UNTIL_ROLE: "time until there is a new {role}";
    UNTIL_ANSWER: "time until a client receives a reply";
    UNTIL_DECIDED: "time until all nodes decide a value";
    START: "Start";
    AGAIN: "Run again";
    RUNNING: "Running…";
    GOING: "Running… about {n} s left";
    DONE: "Runs: {n}";
    RAN: "All runs done";
    CHART: "Cumulative distribution of the measured times. Click a curve to open a run.";
    THEIRS: "Diamonds mark published results.";
    BARS: "Bar chart";
    MEAN_OF: "{what}, mean per run";
    INTERVAL: "95 % confidence interval: {from}–{to}";
    SAME_FIELD: "Both rows vary the same field. Choose two different fields.";
    OPEN_RUN: "Open a run: {what}";
    ONLY: "in only {n} of {m} runs";
    COL_OUTCOME: "Outcome";
    COL_MEDIAN: "Median";
    COL_NINETY: "p90";
    COL_THEIRS: "Simulated (published)";
    GRID: "Rows: {down}. Columns: {across}. Percentages show the share of runs with no problems.";
    GRID_TIME: "Rows: {down}. Columns: {across}. Each cell shows the median time.";
    ELSEWHERE: "The “quorate sweep” command can run this sweep on all CPU cores or across several machines.";
    PUBLISHED: "Published experiments";
    PUBLISHED_LEAD: "Each of these scenarios reproduces an experiment from a paper. Run one to compare its results with the published results.";
    SAVE: "Save as a file";
}
