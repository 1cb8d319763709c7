// The types with which the exercises are checked. The book describes the whole interface.

export type Body = Record<string, any>;

export type Op =
  | { f: "read"; key: string }
  | { f: "write"; key: string; value: string }
  | { f: "cas"; key: string; from: string; to: string };

export interface Node {
  me: string;
  nodes: string[];
  others: string[];
  state: Record<string, any>;
  disk: Record<string, any>;
  isQuorum(names: Iterable<string>): boolean;
  send(to: string, body: Body): void;
  broadcast(body: Body): void;
  setTimer(name: string, least: number, most?: number): void;
  cancelTimer(name: string): void;
  reply(id: string, answer: { value?: string | null; refused?: boolean; redirect?: string | null }): void;
  show(facts: Record<string, unknown>): void;
}
