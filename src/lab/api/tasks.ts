/** The practice tasks as scripts and course pages see them. Types only. */
import type { CheckResult } from './lessons.ts';

interface TaskListed {
  readonly id: string;
  readonly title: string;
  readonly domain: string;
  readonly competencies: string[];
  readonly minutes: number;
}

export interface TaskGrade {
  readonly points: number;
  readonly of: number;
  /** A guard against damage has `of: 0`, and negative points if it fails. */
  readonly checks: readonly (CheckResult & { readonly text: string; readonly points: number; readonly of: number })[];
}

/** `lab.practice`. `grade` and `solve` reject without an open task, and wait for one that is being prepared. */
export interface Tasks {
  list(): Promise<TaskListed[]>;
  /** Resolves when the task's cluster is ready. From then on, all of the lab acts on that cluster. Without a seed, it takes the next variant. */
  open(id: string, seed?: number | string): Promise<{ readonly text: string }>;
  grade(): Promise<TaskGrade>;
  /** Plays the model solution. */
  solve(): Promise<void>;
  /** Returns to the learner's own cluster. */
  close(): Promise<void>;
}
