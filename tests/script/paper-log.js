// exercise: log
// Raft with the names of Figure 2. Indexes start at 1.
let r;
class Server {
  constructor(node) {
    this.node = node;
    const d = node.disk;
    d.currentTerm ??= 0;
    d.votedFor ??= null;
    d.log ??= [];
    this.role = "follower";
    this.leaderId = null;
    this.commitIndex = 0;
    this.lastApplied = 0;
    this.kv = {};
    this.pending = new Set();
    this.nextIndex = {};
    this.matchIndex = {};
    this.resetElection();
  }
  get d() { return this.node.disk; }
  get lastIndex() { return this.d.log.length; }
  termOf(i) { return i === 0 ? 0 : this.d.log[i - 1].term; }
  resetElection() { this.node.setTimer("election", 150, 300); }
  stepDown(term) {
    this.d.currentTerm = term;
    this.d.votedFor = null;
    this.leaderId = null;
    if (this.role === "leader") this.resetElection();
    this.role = "follower";
  }
  startElection() {
    this.d.currentTerm += 1;
    this.d.votedFor = this.node.me;
    this.role = "candidate";
    this.leaderId = null;
    this.votes = new Set([this.node.me]);
    this.resetElection();
    this.node.broadcast({ type: "RequestVote", term: this.d.currentTerm, lastLogIndex: this.lastIndex, lastLogTerm: this.termOf(this.lastIndex) });
    if (this.node.isQuorum(this.votes)) this.becomeLeader();
  }
  becomeLeader() {
    this.role = "leader";
    this.leaderId = this.node.me;
    this.node.cancelTimer("election");
    for (const p of this.node.others) {
      this.nextIndex[p] = this.lastIndex + 1;
      this.matchIndex[p] = 0;
    }
    this.d.log.push({ term: this.d.currentTerm });
    this.broadcastEntries();
  }
  broadcastEntries() {
    for (const p of this.node.others) this.sendEntries(p);
    this.node.setTimer("beat", 50);
    this.advanceCommit();
  }
  sendEntries(p) {
    const prevLogIndex = this.nextIndex[p] - 1;
    this.node.send(p, { type: "AppendEntries", term: this.d.currentTerm, prevLogIndex, prevLogTerm: this.termOf(prevLogIndex),
      entries: this.d.log.slice(prevLogIndex, prevLogIndex + 20), leaderCommit: this.commitIndex });
  }
  RequestVote(from, m) {
    const myTerm = this.termOf(this.lastIndex);
    const upToDate = m.lastLogTerm > myTerm || (m.lastLogTerm === myTerm && m.lastLogIndex >= this.lastIndex);
    const voteGranted = m.term === this.d.currentTerm && (this.d.votedFor === null || this.d.votedFor === from) && upToDate;
    if (voteGranted) {
      this.d.votedFor = from;
      this.resetElection();
    }
    this.node.send(from, { type: "RequestVoteReply", term: this.d.currentTerm, voteGranted });
  }
  RequestVoteReply(from, m) {
    if (this.role !== "candidate" || m.term !== this.d.currentTerm || !m.voteGranted) return;
    this.votes.add(from);
    if (this.node.isQuorum(this.votes)) this.becomeLeader();
  }
  AppendEntries(from, m) {
    const reply = (success, index) => this.node.send(from, { type: "AppendEntriesReply", term: this.d.currentTerm, asked: m.term, success, index });
    if (m.term < this.d.currentTerm) return reply(false, 0);
    this.role = "follower";
    this.leaderId = from;
    this.resetElection();
    if (m.prevLogIndex > this.lastIndex) return reply(false, this.lastIndex + 1);
    if (this.termOf(m.prevLogIndex) !== m.prevLogTerm) {
      let first = m.prevLogIndex;
      while (first > 1 && this.termOf(first - 1) === this.termOf(m.prevLogIndex)) first--;
      return reply(false, first);
    }
    let index = m.prevLogIndex;
    for (const entry of m.entries) {
      index++;
      if (index <= this.lastIndex && this.termOf(index) !== entry.term) this.d.log.length = index - 1;
      if (index > this.lastIndex) this.d.log.push(entry);
    }
    if (m.leaderCommit > this.commitIndex) this.commitIndex = Math.max(this.commitIndex, Math.min(m.leaderCommit, index));
    this.apply();
    reply(true, index);
  }
  AppendEntriesReply(from, m) {
    if (this.role !== "leader" || m.asked !== this.d.currentTerm) return;
    if (m.success) {
      if (m.index <= this.matchIndex[from]) return;
      this.matchIndex[from] = m.index;
      this.nextIndex[from] = m.index + 1;
      this.advanceCommit();
      if (this.lastIndex - m.index >= 20) this.sendEntries(from);
    } else if (m.index < this.nextIndex[from] && m.index > this.matchIndex[from]) {
      this.nextIndex[from] = m.index;
      this.sendEntries(from);
    }
  }
  advanceCommit() {
    for (let n = this.lastIndex; n > this.commitIndex; n--) {
      if (this.termOf(n) !== this.d.currentTerm) break;
      const have = this.node.others.filter((p) => this.matchIndex[p] >= n);
      if (this.node.isQuorum([this.node.me, ...have])) {
        this.commitIndex = n;
        break;
      }
    }
    this.apply();
  }
  apply() {
    while (this.lastApplied < this.commitIndex) {
      const { id, op } = this.d.log[this.lastApplied++];
      if (!op) continue;
      const old = this.kv[op.key] ?? null;
      let answer = {};
      if (op.f === "read") answer = { value: old };
      else if (op.f === "write") this.kv[op.key] = op.value;
      else if (old === op.from) this.kv[op.key] = op.to;
      else answer = { refused: true };
      if (this.pending.delete(id)) this.node.reply(id, answer);
    }
  }
  show() { this.node.show({ role: this.role, term: this.d.currentTerm, log: this.d.log, commit: this.commitIndex }); }
}
export function start(node) { r = new Server(node); r.show(); }
export function timer(node, name) {
  if (name === "election" && r.role !== "leader") r.startElection();
  if (name === "beat" && r.role === "leader") r.broadcastEntries();
  r.show();
}
export function message(node, from, m) {
  if (m.term > r.d.currentTerm) r.stepDown(m.term);
  r[m.type](from, m);
  r.show();
}
export function request(node, id, op) {
  if (r.role !== "leader") return node.reply(id, { redirect: r.leaderId });
  r.d.log.push({ term: r.d.currentTerm, id, op });
  r.pending.add(id);
  r.broadcastEntries();
  r.show();
}
