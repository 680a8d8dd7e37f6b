/** The `postMessage` protocol between an embedded lab and its parent page. docs/reference/EMBEDDING-API.md documents it. */
import type { LabEvents } from '#lab';
import type { Setup } from '#scenarios';

/** The version of the protocol, which every message carries as `tabernetes`. */
export const PROTOCOL = 1;

/** How far the learner is in the open lesson. */
export interface Progress {
  readonly lesson: string;
  /** The open step's number, from 1. It stays at the last step when all are done. */
  readonly step: number;
  readonly steps: number;
  /** The fraction of steps that the learner has passed, from 0 to 1. Steps that the lab solved for the learner don't count. */
  readonly score: number;
  readonly done: boolean;
}

/** The state of one `terminal.run` call. It's `failed` if any of its commands failed, and `exitCode` is then that of the first failure. */
export interface TerminalRun {
  readonly id: string;
  /** Only a `guided` call can be `paused`. */
  readonly state: 'queued' | 'running' | 'paused' | 'done' | 'failed' | 'stopped';
  /** The placeholder whose value a paused call is asking for. */
  readonly placeholder?: string;
  /** Missing if the commands were stopped, or were typed into a program that doesn't report exit codes. */
  readonly exitCode?: number;
}

export interface TerminalRunOptions {
  /** The terminal to use, and whether to press Ctrl+C first, as in `T2 interrupt`. */
  readonly target?: string | undefined;
  readonly id?: string;
  /** Says that a reader has started the commands, so the lab may pause them to ask, and offer hints. */
  readonly guided?: boolean;
  /** The placeholders in the commands that the lab asks for when it gets to them. */
  readonly asks?: readonly string[];
  /** The course's page that has the commands: its Markdown file's path, or its URL's path, which starts with a slash. */
  readonly page?: string;
}

export interface OpenFileOptions {
  readonly text?: string;
  /** Lets `text` replace a file that the reader hasn't edited. */
  readonly replaces?: boolean;
  /** The course's page that shows the file, as for `terminal.run`. */
  readonly page?: string;
}

/** The setup of a scenario's open page and of the pages before it. */
export type ScenarioSetup = Setup | { readonly state: 'running'; readonly output: '' };

export type DockSize = 'collapsed' | 'normal' | 'tall' | 'closed';

/** The host page's CSS colors and `font-family`. */
export type DockAppearance = Readonly<Partial<Record<'background' | 'text' | 'accent' | 'font', string>>>;

/** The argument of `dock.set`. A missing field keeps its value. */
export interface DockSettings {
  readonly size?: DockSize;
  /** Whether the screen is narrow. The dock then fills the screen unless it's collapsed. */
  readonly isNarrow?: boolean;
  /** Moves the keyboard focus into the dock. */
  readonly focus?: boolean;
  readonly appearance?: DockAppearance;
}

/** Events by name, with their `detail`. */
export interface FrameEvents extends LabEvents {
  /** Sent when the frame starts. `keepsCalls` means that it restarted without a reload, so pending calls will still get their responses. */
  readonly hello: { readonly protocol: number; readonly keepsCalls?: true };
  readonly ready: { readonly version: string; readonly protocol: number };
  /** The height that the frame needs, in CSS pixels. */
  readonly resize: { readonly height: number };
  readonly progress: Progress;
  readonly stepChanged: { readonly lesson: string; readonly step: number };
  readonly needsFocus: { readonly lesson: string; readonly step: number };
  readonly check: { readonly lesson: string; readonly id: string; readonly pass: boolean };
  readonly lessonCompleted: { readonly lesson: string; readonly score: number; readonly seconds: number; readonly hintsUsed: number };
  readonly taskGraded: {
    readonly task: string;
    readonly seed: number;
    readonly points: number;
    readonly of: number;
    readonly hintsUsed: number;
    /** Whether the learner had seen the model solution before this grade. */
    readonly sawSolution: boolean;
  };
  readonly fault: { readonly message: string; readonly over: boolean };
  readonly quorumLost: { readonly members: number; readonly quorum: number; readonly together: number };
  readonly leaderChanged: { readonly machine: string; readonly term: number };
  readonly stateSnapshot: { readonly state: Blob };
  readonly terminal: TerminalRun;
  readonly scenario: ScenarioSetup;
  /** The reader has entered a value that a `terminal.run` call asked for. */
  readonly value: { readonly placeholder: string; readonly value: string };
  /** The dock asks the host page to resize it. `isTemporary` marks a size that is only for a view or dialog, and shouldn't be saved. */
  readonly dock: { readonly size: DockSize; readonly isTemporary?: true };
  /** Whether leaving the page would cut off a changing command in the dock. A frame that was never clicked can't ask by itself. */
  readonly busy: { readonly isBusy: boolean };
  /** The keyboard focus should return to the host page. */
  readonly leave: Record<string, never>;
}

export type Emit = <Name extends keyof FrameEvents>(event: Name, detail: FrameEvents[Name]) => void;

/** A protocol message from another page. Its fields haven't been validated. */
export type Envelope = Readonly<
  Partial<Record<'tabernetes' | 'id' | 'method' | 'params' | 'result' | 'error' | 'event' | 'detail', unknown>>
>;

/** Whether a message belongs to this protocol, rather than to an unrelated script or frame. */
export const isEnvelope = (data: unknown): data is Envelope => typeof data === 'object' && data !== null && 'tabernetes' in data;
