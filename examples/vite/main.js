import { compare, run } from "quorate-playground";

const [votes, answer, figures] = ["votes", "answer", "figures"].map((id) => document.getElementById(id));

async function show() {
  const weights = votes.value.trim().split(/\s+/).map(Number);
  const scenario = { version: 1, protocol: "raft", weights, faults: [{ crash: "S1", from: 100 }] };
  try {
    const { trace } = await run(scenario);
    const leader = trace.findLast((event) => event.kind === "role" && event.leads);
    answer.textContent = leader ? `${leader.node}, from ${Math.round(leader.at)} ms onwards.` : "Nobody.";
    const rows = await compare(scenario, { protocols: ["raft", "multi-paxos", "zab"] });
    figures.replaceChildren(...rows.map(({ protocol, answered, asked }) => {
      const row = document.createElement("tr");
      row.append(...[protocol, `${answered} of ${asked} requests answered`].map((text) =>
        Object.assign(document.createElement("td"), { textContent: text })));
      return row;
    }));
  } catch (error) {
    // For example: `weights[1]` should be a whole number from 0 to 100, not null.
    answer.textContent = error.message;
  }
}

votes.addEventListener("change", show);
show();
