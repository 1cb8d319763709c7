// Prints figures beside their budgets.

import { quantile } from "./trace.mjs";

/** Every figure so far, as a line of JSON. */
export const lines = [];

/** Prints a figure. Its budget is the most that it may be, or with `isLeast` the least. */
export function say(figure, value, unit, budget, isLeast = false) {
  const digits = { ms: 1, MB: 1, CLS: 3 }[unit];
  const shown = (number) => (digits ? number.toFixed(digits) : Math.round(number).toLocaleString("en"));
  const limit = budget === undefined ? "" : `budget ${shown(budget)} ${unit}`;
  const over = isLeast ? budget - value : value - budget;
  const missed = over > 0 ? `, missed by ${shown(over)} ${unit}` : "";
  console.log(`${figure.padEnd(76)} ${shown(value).padStart(9)} ${unit}  ${limit}${missed}`);
  lines.push(JSON.stringify({ figure, value: Math.round(value * 1000) / 1000, unit, [isLeast ? "least" : "most"]: budget }));
}

/** Prints the median, and the 95th percentile with its budget. */
export function saySpread(name, values, budget) {
  say(`${name}, p50`, quantile(values, 0.5), "ms");
  say(`${name}, p95`, quantile(values, 0.95), "ms", budget);
}

/** The name of a figure, with the speed of the processor if that is not the usual one. */
export const slowed = (name, times) => (times > 1 ? `${name}, ${times} × slower` : name);
