//! Texts of the dialog for many runs.

super::words! {
    SWEEP: "Many runs";
    LEAD: "Runs this scenario again and again, with other values or just other random seeds, and shows the outcomes. Every result opens its run.";
    OWN: "This scenario brings its own runs. The page carries out up to 1,000 of each kind.";
    OTHER: "Vary something else";
    VARY: "Vary";
    AND: "and";
    VALUES: "Field and values";
    ONLY_SEEDS: "only the seed";
    WHEN: "When: {what}";
    SEEDS: "Runs each";
    MEASURE: "Measure";
    FROM: "From this claim on";
    TO: "Until this claim";
    ONLY_OUTCOME: "only the outcome";
    UNTIL_ROLE: "time until there is a new {role}";
    UNTIL_ANSWER: "time until a client is answered";
    UNTIL_DECIDED: "time until something is decided everywhere";
    START: "Start";
    AGAIN: "Run again";
    RUNNING: "Running…";
    GOING: "Running… about {n} s left";
    DONE: "Runs: {n}";
    RAN: "All runs done";
    CHART: "Share of the runs that took no longer. Click a curve to open a run.";
    THEIRS: "Diamonds are published figures.";
    BARS: "Bars";
    MEAN_OF: "{what}, mean per run";
    INTERVAL: "95 % interval: {from}–{to}";
    SAME_FIELD: "Both rows vary the same field: choose two different ones.";
    OPEN_RUN: "Open a run: {what}";
    ONLY: "in {n} of {m} runs only";
    COL_OUTCOME: "Outcome";
    COL_MEDIAN: "Median";
    COL_NINETY: "90 % within";
    COL_THEIRS: "Ours (published)";
    GRID: "Down: {down}. Across: {across}. A percentage is the share of the runs that were fine.";
    GRID_TIME: "Down: {down}. Across: {across}. Each cell has the median time.";
    ELSEWHERE: "The command “quorate sweep” runs this file on all cores, or on several machines.";
    PUBLISHED: "Published experiments";
    PUBLISHED_LEAD: "Each opens a scenario that repeats an experiment of a paper. Start its runs, and compare the figures.";
    SAVE: "Save it";
}
