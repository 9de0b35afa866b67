// The requests and answers of the engine. `src/playground/mod.rs` describes their fields.

export interface File {
  name: string;
  text: string;
}

export type Action =
  | { kind: "check" }
  | { kind: "format" }
  | { kind: "fix-all"; isUnsafe: boolean }
  | { kind: "fix"; problem: number };

export interface Request {
  files: File[];
  action: Action;
}

export interface Problem {
  file: string;
  from: number;
  to: number;
  line: number;
  level: "error" | "warning";
  lint: string | null;
  hasPage: boolean;
  message: string;
  help: string | null;
  fix: { title: string; isUnsafe: boolean } | null;
}

export type Form =
  | { kind: "diff"; diff: string; needsSetting: boolean }
  | { kind: "exempt" }
  | { kind: "failed"; reason: string };

export interface Source {
  name: string;
  form: Form;
  hint: string | null;
}

export interface Answer {
  changes: File[];
  summary: string[];
  problems: Problem[];
  sources: Source[];
  omissions: string[];
}

/** What the worker sends for a request: first that it has started, and then the result. */
export type Reply = { kind: "started" } | { kind: "answered"; answer: Answer } | { kind: "failed"; reason: string };
