#!/usr/bin/env node
// Starts the command `quorate`, which npm installs from an optional package for each system.

import { spawn } from "node:child_process";
import { createRequire } from "node:module";
import { constants } from "node:os";
import { fileURLToPath } from "node:url";

const { platform, arch } = process;
const name = `quorate-playground-${platform === "win32" ? "windows" : platform}-${arch}${isMusl() ? "-musl" : ""}`;

/** Whether this is a Linux without glibc, such as Alpine. npm may have installed the packages for both. */
function isMusl() {
  if (platform !== "linux") return false;
  // Otherwise the report looks up the host name of each socket.
  process.report.excludeNetwork = true;
  return !process.report.getReport().header.glibcVersionRuntime;
}

function missing() {
  console.error(`quorate: the optional package ${name} is missing or does not run on this platform. Run \`cargo install quorate\` to build the CLI from source.`);
  process.exit(127);
}

function program() {
  try {
    return createRequire(import.meta.url).resolve(`${name}/quorate${platform === "win32" ? ".exe" : ""}`);
  } catch {
    return missing();
  }
}

// `quorate site` and `quorate serve` use the same files as those who copy the folder page/ themselves.
const env = { QUORATE_PAGE: fileURLToPath(new URL("page", import.meta.url)), ...process.env };
const command = spawn(program(), process.argv.slice(2), { stdio: "inherit", env });
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => command.kill(signal));
command.on("error", missing);
command.on("exit", (code, signal) => process.exit(code ?? 128 + constants.signals[signal]));
