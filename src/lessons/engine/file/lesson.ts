/** The types of a parsed and validated lesson. A lesson is data, and contains no script or HTML. */
import type { CelProgram } from '#apimachinery';
import type { DrillAction } from '#lab';
import type { ClusterSpec } from '#spec';
import type { Domain } from './curriculum.ts';
import type { Problem } from './lesson-error.ts';
import { readsVariable } from './expression-parts.ts';

/** Literal strings mixed with expressions whose current values are filled in. */
export type Template = readonly (string | CelProgram)[];

export type Style = 'strong' | 'emphasis' | 'del' | 'sub' | 'sup';

/** Inline content. A `see` link points to something in the lab: a component, a machine, `machine/component` or a view. */
export type Inline =
  /** Text or inline code. Code that has a `command` gets a Run button. */
  | { readonly kind: 'text' | 'code'; readonly text: Template; readonly isBreak?: true; readonly command?: string }
  | { readonly kind: Style; readonly parts: readonly Inline[] }
  | { readonly kind: 'see'; readonly target: string; readonly parts: readonly Inline[] }
  | { readonly kind: 'link'; readonly address: string; readonly parts: readonly Inline[] }
  /** A link to another page, a file or a folder. `path` has the same base directory as the lesson's own path. */
  | { readonly kind: 'file'; readonly path: string; readonly parts: readonly Inline[] }
  /** An image. `address` is a `data:` URL or is on the lab's own site, and `parts` is the alternative text. */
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

/** A command's `output` block. */
export interface Output {
  readonly marks?: readonly Mark[];
  /** The short form for a single highlight. Use `marksOf` to read both forms. */
  readonly mark?: { readonly by: 'text' | 'pattern'; readonly text: Template; readonly says: string };
  /** Whether the command is meant to fail. */
  readonly fails: boolean;
  readonly runsUntilStopped: boolean;
  /** Set if the command doesn't need the step's earlier commands. */
  readonly isIndependent?: true;
  /** The Run button waits until `when` is true, and shows `says` in the meantime. */
  readonly ready?: { readonly when: CelProgram; readonly says: string };
}

/** One command, which may have several lines. */
export interface Command {
  readonly kind: 'commands';
  readonly text: Template;
  readonly output?: Output;
  /** The line number in the file at which the command starts, from 1. */
  readonly line: number;
  /** Text that the learner must replace before running the command, such as `<pod-name>`. */
  readonly placeholders?: readonly string[];
}

/** A block of a lesson's text. A command has a Run button, while a `sample` is code that is only displayed. */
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
      /** If the sample contains commands, the blocks to show instead: those commands, and the comments and output between them. */
      readonly shownAs?: readonly Block[];
      /** If the sample is a manifest, the file name under which it opens in the editor. */
      readonly fileName?: string;
    };

/** One action in a lesson's setup, a step's button or a solution. */
export type Play =
  | {
      readonly do: 'run';
      readonly line: Template;
      readonly mayFail: boolean;
      /** Set if it only deletes what an earlier try has left, so that the step can create it again. */
      readonly isCleanup?: true;
    }
  | {
      readonly do: 'fault' | 'end';
      readonly name: string;
      readonly machine: Template;
      readonly component?: string;
      readonly other?: Template;
      readonly latencyMs?: number;
    }
  /** Removes a machine permanently. */
  | { readonly do: 'remove'; readonly machine: Template }
  /** Fast-forwards lab time by `ms`, or until the `until` expression is true. */
  | { readonly do: 'wait'; readonly ms: number; readonly until?: CelProgram }
  | {
      readonly do: 'request';
      readonly method: string;
      readonly path: Template;
      readonly body?: unknown;
      readonly contentType: string;
      readonly agent?: string;
    }
  /** Replaces the cluster with a new one. Fields missing from `spec` keep their values. */
  | { readonly do: 'cluster'; readonly spec: Partial<ClusterSpec> }
  /** Runs Test my cluster with these kinds of trials. */
  | { readonly do: 'drill'; readonly actions: readonly DrillAction[] }
  | { readonly do: 'guess'; readonly answer: string | number | readonly string[] }
  /** Presses the step's button. */
  | { readonly do: 'act' };

/** Something in the picture that a step points at: a component, a machine, `machine/component` or the start of a pod's name. */
export interface Target {
  readonly target: Template;
  /** What it did or what changed there, which is shown with the step's result. */
  readonly note?: Template;
  /** Its line number in the file, from 1. */
  readonly line: number;
}

/** A choice, or a table row, in a prediction question. */
export interface Choice {
  readonly id: string;
  readonly says: readonly Inline[];
  /** What the learner can click in the picture to pick this choice. */
  readonly targets?: readonly Target[];
}

/**
 * A prediction that the learner makes before acting. `truth` is the correct answer.
 * - `one`: a single choice.
 * - `rows`: a choice for each row.
 * - `order`: the choices in the right order.
 * - `number`: correct within the relative tolerance `within`.
 * - `text`: free text, compared after normalizing case and whitespace.
 */
export type Guess = {
  readonly id: string;
  readonly ask: readonly Inline[];
  /** Hides the rest of the step until the learner has answered, because it would give the answer away. */
  readonly hidesRest?: true;
} & (
  | { readonly kind: 'one'; readonly choices: readonly Choice[]; readonly isOrdered?: true; readonly truth: Template }
  | {
      readonly kind: 'rows';
      readonly choices: readonly Choice[];
      readonly rows: readonly (Choice & { readonly truth: Template })[];
      /** Each row's ID is a machine, which the learner marks to give it the first choice. The others get the second. */
      readonly isChecklist?: true;
    }
  | { readonly kind: 'order'; readonly choices: readonly Choice[]; readonly truth: readonly string[] }
  | { readonly kind: 'number'; readonly unit: string; readonly within: number; readonly truth: Template }
  | { readonly kind: 'text'; readonly truth: Template }
);

/** A condition that the cluster must meet for the step to pass. */
export interface Check {
  readonly id: string;
  readonly says: readonly Inline[];
  readonly when: CelProgram;
  /** If this is ever true, the check can't pass until the step is reset. */
  readonly never?: CelProgram;
  /** The ID of a check that must pass first. */
  readonly after?: string;
  /** How long the condition must stay true, in lab time. */
  readonly holdsMs: number;
  /** Whether the check opens again if its condition becomes false before the step has passed. */
  readonly stays?: true;
  /** A read-only command whose result the expressions see as `printed`. */
  readonly probe?: Template;
  /** The author's texts for what was found and expected, shown instead of the generated ones when the check fails. */
  readonly found?: Template;
  readonly expected?: Template;
  /**
   * While this expression is false, the failure explanation is derived from it instead of `when`. It doesn't affect whether the check
   * passes.
   */
  readonly explain?: CelProgram;
}

/** A step's prediction question, reworded to make sense without the lesson, for the spaced repetition in Review. */
export interface ReviewQuestion {
  readonly ask: readonly Inline[];
  readonly right: readonly Inline[];
  readonly wrong: readonly (readonly Inline[])[];
  readonly why: readonly Inline[];
}

export interface Hint {
  readonly title: readonly Inline[];
  readonly text: readonly Block[];
}

export const SCENES = ['cluster', 'node', 'service', 'access', 'scheduling', 'workloads', 'load', 'output', 'dashboard', 'etcd'] as const;
export const REPLAYS = ['election', 'request', 'beats'] as const;
export const SCENE_DETAILS = ['addresses', 'terms', 'leases', 'suffixes', 'logs', 'quorum'] as const;
export type SceneDetail = (typeof SCENE_DETAILS)[number];

/** The visualization beside a step. */
export interface Scene {
  readonly show: (typeof SCENES)[number];
  /** The pane that gets most of the height. */
  readonly large?: 'terminal' | 'scene';
  readonly node?: Template;
  /** A pod's name, or the start of one. */
  readonly pod?: Template;
  readonly service?: Template;
  readonly workload?: Template;
  /** What the step is about. The rest of the picture is quiet. */
  readonly focus?: readonly Target[];
  /** The components and pods that the Cluster scene draws. These targets have no values. */
  readonly parts?: readonly Target[] | 'all';
  /** The `parts` and `details` that are left out until the step's answer is locked. */
  readonly reveals?: readonly string[];
  /** What the Cluster scene adds to its tiles. */
  readonly details?: readonly SceneDetail[];
  /** The Service that gets visitors from this step on. */
  readonly visitors?: { readonly namespace: string; readonly name: string };
  /** Hides what the visitors measure, during the whole step or until its question is answered. They keep measuring. */
  readonly availability?: 'hidden' | 'after-guess';
  /** A file on the workstation to open in the editor, on top of the visualization. */
  readonly file?: Template;
  /** The kind of recording, if any, whose latest replay opens when the step passes. `beats` is the step's command on the map. */
  readonly replay?: (typeof REPLAYS)[number];
  /** For `replay: beats`, a part of the command to replay. */
  readonly command?: Template;
  /** A key that opens in the etcd view when the step passes, and the path of the field to show first, such as `spec.podCIDR`. */
  readonly etcd?: { readonly key: string; readonly field: string | undefined };
  /** The plural of the resource whose list opens in the dashboard when the step passes. */
  readonly list?: string;
}

export interface Step {
  readonly title: string;
  readonly text: readonly Block[];
  /** How many text blocks come before the prediction, and before the button. */
  readonly before: { readonly guess: number; readonly act: number };
  readonly guess?: Guess;
  readonly review?: ReviewQuestion;
  readonly act?: { readonly says: readonly Inline[]; readonly plays: readonly Play[] };
  readonly checks: readonly Check[];
  readonly hints: readonly Hint[];
  readonly why: readonly Block[];
  /** The ways to pass the step. The answer key shows the first. */
  readonly solutions: readonly (readonly Play[])[];
  /** Plausible but wrong solutions, which must not pass. */
  readonly tricks: readonly (readonly Play[])[];
  /** The step's own scene, or else the lesson's. It's missing if neither names one. */
  readonly scene?: Scene;
}

/** The exercise at the end of a lesson, which the learner solves without being shown the commands. */
export interface YourTurn extends Step {
  readonly setup: readonly Play[];
}

/** A lesson's introduction and recap. Every list may be empty. */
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

/** The sections of the course, in order. */
export const PARTS = ['first-chapter', 'control-plane', 'availability', 'nodes', 'basics', 'operate'] as const;
export type Part = (typeof PARTS)[number];

/** The metadata that the lesson list shows. */
export interface LessonHead {
  /** The lesson's ID, which is the name of its folder. */
  readonly id: string;
  readonly number: number;
  readonly title: string;
  /** The question that the lesson answers, in a few words. */
  readonly question: string;
  readonly minutes: number;
  readonly part: Part;
  /** The author's own name for the course section, such as `week-1`. The `part` field always holds a built-in section. */
  readonly ownPart?: string;
  /** The language tag of the lesson's text. */
  readonly lang?: string;
  /** The lesson's position among the core lessons of its section, from 1. It's undefined for an advanced lesson. */
  readonly core?: number;
  /** The components that the lesson is about. Its thumbnail map shows them, and their panels link to it. */
  readonly about: readonly string[];
  /** Set in a list's entry if the lesson ends with "Your turn". A whole lesson has `yourTurn` instead. */
  readonly hasYourTurn?: true;
}

/** The variant of a file that a seed chose. */
export interface Variant {
  readonly id: string;
  /** The IDs of all the file's variants, in the order that seeds 0, 1, … select them. */
  readonly ids: readonly string[];
  readonly values: Readonly<Record<string, unknown>>;
}

export interface Lesson extends LessonHead, Frame {
  readonly cluster: Partial<ClusterSpec>;
  /** The actions that run before the first step. */
  readonly setup: readonly Play[];
  /** The IDs of the statements in the handbook that this lesson demonstrates. */
  readonly covers: readonly string[];
  /** What the learner has to find, and in how many steps, from the first, the page must not name it. */
  readonly hides?: { readonly fault?: number; readonly client?: number };
  /** The guided steps. */
  readonly steps: readonly Step[];
  readonly yourTurn?: YourTurn;
  /** The plurals of the custom resources that its expressions may name. */
  readonly resources: readonly string[];
  /** Likely mistakes that don't keep the lesson from opening. */
  readonly warnings: readonly Problem[];
  /** Set if the file uses syntax that an earlier release parsed differently. See `matchesFingerprint`. */
  readonly hasLaterSyntax?: true;
  /** Set if the file is ordinary Markdown, without any lesson syntax. */
  readonly isPage?: true;
  /** The variant that the seed selected. Never show it to the learner, because it can give the answer away. */
  readonly variant?: Variant;
}

/** The guided steps, followed by "Your turn". */
export const allSteps = ({ steps, yourTurn }: Lesson): readonly Step[] => (yourTurn ? [...steps, yourTurn] : steps);

export const stepAt = (lesson: Lesson, index: number): Step | undefined => allSteps(lesson)[index];

/** Whether one of a check's conditions depends on the learner's answer. */
export const readsGuess = (condition: CelProgram | undefined): boolean => condition !== undefined && readsVariable(condition, 'guess');
