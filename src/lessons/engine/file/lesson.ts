/** A lesson as data: what its file says, read and checked. None of it is code or HTML. */
import type { CelProgram } from '#apimachinery';
import type { ClusterSpec } from '#lab';
import type { Domain } from './curriculum.ts';
import type { Problem } from './lesson-error.ts';

/** Text with live values in it: letters as they stand, and expressions whose value is shown. */
export type Template = readonly (string | CelProgram)[];

export type Style = 'strong' | 'emphasis' | 'del' | 'sub' | 'sup';

/** A piece of a line. `see` leads to a thing of the lab: a component, a machine, `machine/component`, a view. */
export type Inline =
  /** Code with a `command` has a Run button. */
  | { readonly kind: 'text' | 'code'; readonly text: Template; readonly isBreak?: true; readonly command?: string }
  | { readonly kind: Style; readonly parts: readonly Inline[] }
  | { readonly kind: 'see'; readonly target: string; readonly parts: readonly Inline[] }
  | { readonly kind: 'link'; readonly address: string; readonly parts: readonly Inline[] }
  /** A link to another page, a file or a folder. `path` starts where the lesson's own path does. */
  | { readonly kind: 'file'; readonly path: string; readonly parts: readonly Inline[] }
  /** `address` is a `data:` URL or is on the lab's own site, and `parts` is the alternative text. */
  | { readonly kind: 'image'; readonly address: string; readonly parts: readonly Inline[] };

/** Words that the terminal highlights in a command's output, and the sentence that explains them. */
export interface Mark {
  /** Whether `text` is literal or an RE2 pattern. */
  readonly by: 'text' | 'pattern';
  readonly text: Template;
  /** The search starts after the first line that contains this text. */
  readonly below?: string;
  readonly isOnEveryLine: boolean;
  readonly says: readonly Inline[];
}

/** What a lesson says about the output of one command. */
export interface Output {
  readonly marks?: readonly Mark[];
  /** The short form for a single mark. `marksOf` returns both forms alike. */
  readonly mark?: { readonly by: 'text' | 'pattern'; readonly text: Template; readonly says: string };
  /** The command is meant to fail. */
  readonly fails: boolean;
  readonly runsUntilStopped: boolean;
  /** Run waits until the expression is true, and shows `says` meanwhile. */
  readonly ready?: { readonly when: CelProgram; readonly says: string };
}

/** One command, which may have several lines. */
export interface Command {
  readonly kind: 'commands';
  readonly text: Template;
  readonly output?: Output;
  /** Where it starts in its file, from 1. */
  readonly line: number;
  /** What the learner has to replace before it can run, such as `<pod-name>`. */
  readonly placeholders?: readonly string[];
}

/** A block of text. A command has a Run button, and a `sample` is only read. */
export type Block =
  | { readonly kind: 'paragraph'; readonly parts: readonly Inline[] }
  | {
      readonly kind: 'list';
      readonly isOrdered: boolean;
      readonly items: readonly (readonly Inline[])[];
      /** For each item, what follows its first paragraph, such as a nested list. It's missing if no item has more. */
      readonly nested?: readonly (readonly Block[])[];
      readonly start?: number;
      /** In a task list, whether each item is checked. It's null for an item without a box. */
      readonly checked?: readonly (boolean | null)[];
    }
  | { readonly kind: 'heading'; readonly depth: number; readonly parts: readonly Inline[] }
  | { readonly kind: 'details'; readonly summary: readonly Inline[]; readonly isOpen: boolean; readonly blocks: readonly Block[] }
  | { readonly kind: 'quote'; readonly blocks: readonly Block[] }
  | { readonly kind: 'rule' }
  | {
      readonly kind: 'table';
      readonly head: readonly (readonly Inline[])[];
      readonly rows: readonly (readonly (readonly Inline[])[])[];
      readonly align?: readonly string[];
    }
  | Command
  | {
      readonly kind: 'sample';
      readonly text: string;
      /** If it holds commands, these blocks are shown in its place: the commands, and the comments and outputs between them. */
      readonly shownAs?: readonly Block[];
      /** If it's a manifest, it opens in the editor under this name. */
      readonly fileName?: string;
    };

/** One thing that is done to the cluster: by the step's button, before the lesson begins, or by whoever plays a solution. */
export type Play =
  | { readonly do: 'run'; readonly line: Template; readonly mayFail: boolean }
  | {
      readonly do: 'fault' | 'end';
      readonly name: string;
      readonly machine: Template;
      readonly component?: string;
      readonly other?: Template;
      readonly latencyMs?: number;
    }
  /** Takes a machine away for good. */
  | { readonly do: 'remove'; readonly machine: Template }
  /** Lets lab time pass, fast: until the expression is true where there is one, at most `ms`. */
  | { readonly do: 'wait'; readonly ms: number; readonly until?: CelProgram }
  | {
      readonly do: 'request';
      readonly method: string;
      readonly path: Template;
      readonly body?: unknown;
      readonly contentType: string;
      readonly agent?: string;
    }
  /** Deletes the cluster and boots another; what `spec` leaves out stays as it was. */
  | { readonly do: 'cluster'; readonly spec: Partial<ClusterSpec> }
  | { readonly do: 'guess'; readonly answer: string | number | readonly string[] }
  /** Presses the step's button. */
  | { readonly do: 'act' };

/** A choice, or a row of a table, by its id. */
export interface Choice {
  readonly id: string;
  readonly says: readonly Inline[];
}

/**
 * What the learner says before acting. `one`: one of the choices; `rows`: a choice for each row; `order`: the choices in their order;
 * `number`: right within a share of the truth; `text`: letters, compared without regard to blanks and case.
 */
export type Guess = {
  readonly id: string;
  readonly ask: readonly Inline[];
  /** The rest of the step would give the answer away, so it appears after the prediction. */
  readonly hidesRest?: true;
} & (
  | { readonly kind: 'one'; readonly choices: readonly Choice[]; readonly isOrdered?: true; readonly truth: Template }
  | { readonly kind: 'rows'; readonly choices: readonly Choice[]; readonly rows: readonly (Choice & { readonly truth: Template })[] }
  | { readonly kind: 'order'; readonly choices: readonly Choice[]; readonly truth: readonly string[] }
  | { readonly kind: 'number'; readonly unit: string; readonly within: number; readonly truth: Template }
  | { readonly kind: 'text'; readonly truth: Template }
);

/** What has to become true of the cluster. */
export interface Check {
  readonly id: string;
  readonly says: readonly Inline[];
  readonly when: CelProgram;
  /** Once this was true, the check cannot pass until the step is begun again. */
  readonly never?: CelProgram;
  /** Counts only after that check has passed. */
  readonly after?: string;
  /** Has to stay true for so long, lab milliseconds. */
  readonly holdsMs: number;
  /** A line that only looks; what it prints is `printed` in the expressions. */
  readonly probe?: Template;
  /** These replace the derived Found and Expected. */
  readonly found?: Template;
  readonly expected?: Template;
  /** While this is false, it's explained in place of `when`. It doesn't decide whether the check passes. */
  readonly explain?: CelProgram;
}

/** A step's prediction as a question that stands on its own, for Review. */
export interface ReviewQuestion {
  readonly ask: readonly Inline[];
  readonly right: readonly Inline[];
  readonly wrong: readonly (readonly Inline[])[];
  readonly why: readonly Inline[];
}

/** A question to open when stuck. */
export interface Hint {
  readonly title: readonly Inline[];
  readonly text: readonly Block[];
}

export const SCENES = ['cluster', 'node', 'service', 'access', 'scheduling', 'workloads', 'load', 'output', 'dashboard', 'etcd'] as const;
export const REPLAYS = ['election', 'request'] as const;

/** What the page shows beside a step. */
export interface Scene {
  readonly show: (typeof SCENES)[number];
  /** Which of the two gets most of the height. */
  readonly large?: 'terminal' | 'scene';
  readonly node?: Template;
  /** A pod's name, or the start of one. */
  readonly pod?: Template;
  readonly service?: Template;
  readonly workload?: Template;
  /** This file of the workstation opens in the editor, in front of the scene. */
  readonly file?: Template;
  /** The latest recorded one opens when the step passes. */
  readonly replay?: (typeof REPLAYS)[number];
}

/** One step: text, guess, act, checks, why. */
export interface Step {
  readonly title: string;
  readonly text: readonly Block[];
  /** How many blocks of the text stand before the guess, and how many before the button. */
  readonly before: { readonly guess: number; readonly act: number };
  readonly guess?: Guess;
  readonly review?: ReviewQuestion;
  readonly act?: { readonly says: readonly Inline[]; readonly plays: readonly Play[] };
  readonly checks: readonly Check[];
  readonly hints: readonly Hint[];
  readonly why: readonly Block[];
  /** Ways to pass it; the first is the answer key's. */
  readonly solutions: readonly (readonly Play[])[];
  /** What looks like a solution and must not pass. */
  readonly tricks: readonly (readonly Play[])[];
  /** The step's own scene, or else the lesson's. It's missing if neither names one. */
  readonly scene?: Scene;
}

/** The task at the end of a lesson, which gives no command. */
export interface YourTurn extends Step {
  readonly setup: readonly Play[];
}

/** What a lesson says before its first step and after its last. Every list may be empty. */
export interface Frame {
  readonly introduction: readonly Block[];
  readonly objectives: readonly (readonly Inline[])[];
  readonly remember: readonly { readonly point: readonly Inline[]; readonly detail: readonly Inline[] }[];
  readonly terms: readonly { readonly idea: readonly Inline[]; readonly term: readonly Inline[] }[];
  readonly domain?: Domain;
  readonly competencies: readonly string[];
  readonly docs: readonly { readonly title: string; readonly address: string }[];
  readonly author?: string;
}

/** The parts of the path, in order. */
export const PARTS = ['control-plane', 'availability', 'nodes', 'basics', 'operate'] as const;
/** One of them. */
export type Part = (typeof PARTS)[number];

/** What the path shows of a lesson. */
export interface LessonHead {
  /** The name of its folder. */
  readonly id: string;
  readonly number: number;
  readonly title: string;
  /** The question it answers, in a few words. */
  readonly question: string;
  readonly minutes: number;
  readonly part: Part;
  /** The file's `part` as it's written, such as `week-1`. `part` is always a built-in one. */
  readonly ownPart?: string;
  /** The language tag of its text. */
  readonly lang?: string;
  /** Its place among the core lessons of its part, from 1; undefined: deeper. */
  readonly core?: number;
  /** The components it is about: drawn in its small map, and their panels lead to it. */
  readonly about: readonly string[];
}

/** The variant of a file that a seed chose. */
export interface Variant {
  readonly id: string;
  /** All of the file, in the order of the seeds from 0. */
  readonly ids: readonly string[];
  readonly values: Readonly<Record<string, unknown>>;
}

/** A whole lesson. */
export interface Lesson extends LessonHead, Frame {
  readonly cluster: Partial<ClusterSpec>;
  /** What is there before the first step. */
  readonly setup: readonly Play[];
  /** Statements of the chapter that it shows, by their ids. */
  readonly covers: readonly string[];
  /** The guided steps. */
  readonly steps: readonly Step[];
  readonly yourTurn?: YourTurn;
  /** The plurals of the custom resources that its expressions may name. */
  readonly resources: readonly string[];
  /** What is probably a mistake, but doesn't keep the lesson from opening. */
  readonly warnings: readonly Problem[];
  /** An earlier release parsed its text differently. See `matchesFingerprint`. */
  readonly hasLaterSyntax?: true;
  /** Its file is ordinary Markdown. */
  readonly isPage?: true;
  /** Not for the learner's eyes: it may be the answer. */
  readonly variant?: Variant;
}

/** The guided steps, followed by "Your turn". */
export const allSteps = ({ steps, yourTurn }: Lesson): readonly Step[] => (yourTurn ? [...steps, yourTurn] : steps);

export const stepAt = (lesson: Lesson, index: number): Step | undefined => allSteps(lesson)[index];

/** Whether one of a check's conditions depends on the learner's answer. */
export const readsGuess = (condition: CelProgram | undefined): boolean => /\bguess\b/.test(condition?.text ?? '');
