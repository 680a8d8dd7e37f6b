/** The types of `lab.practice`, the practice task API for scripts and course pages. */
import type { CheckResult } from './lessons.ts';

interface TaskListed {
  readonly id: string;
  readonly title: string;
  readonly domain: string;
  readonly competencies: string[];
  readonly minutes: number;
  readonly isIncident?: true;
}

/** Something that happened during an incident. */
export interface TimelineEntry {
  /** `change` marks an action by the learner. */
  readonly kind: 'cause' | 'consequence' | 'change' | 'recovery';
  /** A sentence that describes the entry, with object names in backticks. */
  readonly text: string;
  /** How often the event happened, between `wallMs` and `lastWallMs` on the lab's clock. */
  readonly count: number;
  readonly wallMs: number;
  readonly lastWallMs: number;
}

/** Something that existed or worked when a task began, and no longer does. */
export interface Damage {
  readonly what: 'deleted' | 'unavailable' | 'stopped';
  /**
   * The damaged thing: `plural/namespace/name`, `plural/name`, `machines/name` or `machines/name/component`. `plural` may end in `.group`.
   */
  readonly name: string;
}

/** What a check lacked: a working API server, or objects that weren't recorded when the attempt began. */
export type Unchecked = 'no-api' | 'no-baseline';

export interface TaskGrade {
  readonly points: number;
  readonly of: number;
  /** The result of each check. A check that only penalizes damage has `of: 0`, and negative points if it fails. */
  readonly checks: readonly (CheckResult & {
    readonly text: string;
    readonly points: number;
    readonly of: number;
    /** Set if the check counts as passed, although it couldn't be tested in full. */
    readonly unchecked?: Unchecked;
  })[];
  readonly damage: readonly Damage[];
}

/** The type of `lab.practice`. `grade` and `solve` reject if no task is open, and wait if the task is still being prepared. */
export interface Tasks {
  list(): Promise<TaskListed[]>;
  /**
   * Opens a task, and resolves when its cluster is ready. The whole API then acts on that cluster. Without a seed, it picks the next
   * variant.
   */
  open(id: string, seed?: number | string): Promise<{ readonly text: string }>;
  grade(): Promise<TaskGrade>;
  /** Returns the timeline of the open incident task. Rejects until the task has full points or its solution has been shown. */
  timeline(): Promise<TimelineEntry[]>;
  /** Runs the task's model solution. */
  solve(): Promise<void>;
  /** Returns to the learner's own cluster. */
  close(): Promise<void>;
}
