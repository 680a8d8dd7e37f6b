/** A course whose open lesson follows a recording: commands print their recorded output, and the test says when a step passes. */
import type { Lab } from '#lab';
import { Course, stepAt, type Answer, type Lesson, type LessonSession, type OpenLesson, type SessionState, type Template } from '#lessons';
import { COMMAND_MARKS } from '../../../../src/os/shell/command-marks.ts';
import { EMPTY_CLASSROOM, FakeDevice } from '../../../lessons/fake-device.ts';
import type { LessonRecording, RecordedRun } from '../../../recordings/lesson.ts';

const PROMPT = `${COMMAND_MARKS.prompt}\x1b[?2004hstudent@workstation:~$ ${COMMAND_MARKS.edited(false)}`;
const nothing = (): undefined => undefined;

export class RecordedSession {
  readonly firstStep = 0;
  readonly hintsOpened = new Set<string>();
  readonly coach = { hold: nothing, wake: nothing, noteStart: nothing, noteActivity: nothing, isChangeMissing: () => false };
  readonly isReady = () => true;
  readonly collectSnapshots = () => [];
  readonly enterStep = nothing;
  readonly explain = nothing;
  readonly noteCommand = nothing;
  readonly noteRun = nothing;
  readonly runs = [];
  readonly noteDrill = nothing;
  readonly openHint = nothing;
  readonly takeBack = nothing;
  /** The command whose Run button is next. */
  run: RecordedRun | undefined;
  #reached = 0;
  #clickedStep = -1;
  #open: { answer?: Answer; hasActed?: boolean } = {};

  constructor(
    readonly lesson: Lesson,
    readonly recording: LessonRecording,
    private readonly onChange: () => void,
  ) {}

  get state(): SessionState {
    const { steps, yourTurn } = this.lesson;
    const step = Math.min(this.#reached, steps.length);
    const stages = [...steps.map(() => 'closed' as const), 'open', 'passed'] as const;
    return {
      phase: step < steps.length ? 'working' : 'finished',
      problem: '',
      step,
      passed: this.recording.passed.slice(0, step),
      checks: stepAt(this.lesson, step)?.checks.map(({ id }) => ({ id, passed: false, isSpoiled: false, value: 'false' })) ?? [],
      yourTurn: yourTurn ? stages[this.#reached]! : 'none',
      restores: 0,
      isActing: false,
      hasActed: false,
      isDisturbed: false,
      clickedStep: this.#clickedStep,
      ...this.#open,
    };
  }

  textOf(template: Template, step: number): string | undefined {
    const values = { ...this.recording.steps[step]?.values, ...this.run?.values };
    const parts = template.map((part) => (typeof part === 'string' ? part : values[part.text.replace(/\s/g, '')]));
    return parts.includes(undefined) ? undefined : parts.join('');
  }

  guess(answer: Answer): void {
    this.#open.answer = answer;
    this.onChange();
  }

  act(): void {
    this.#open.hasActed = true;
    this.#clickedStep = this.#reached;
    this.onChange();
  }

  /** Passes the open step. */
  next(): void {
    this.#reached++;
    this.#open = {};
    this.run = undefined;
    this.onChange();
  }
}

export class RecordedCourse extends Course {
  session: RecordedSession | undefined;
  readonly #listeners = new Set<() => void>();

  constructor() {
    super({
      ...new FakeDevice().tab({ keepsAttempts: false }),
      classroom: EMPTY_CLASSROOM,
      language: document.documentElement.lang,
      openLab: () => Promise.reject(new Error('a recorded course starts no cluster')),
      schedule: queueMicrotask,
      realWallMs: Date.now,
    });
  }

  override get present(): OpenLesson | undefined {
    return this.session && { lesson: this.session.lesson, session: this.session as unknown as LessonSession, seed: 0, reopenings: 0 };
  }

  override subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  async begin(recording: LessonRecording): Promise<RecordedSession> {
    const onChange = (): void => this.#listeners.forEach((listener) => listener());
    this.session = new RecordedSession(await this.lesson(recording.id), recording, onChange);
    onChange();
    return this.session;
  }

  /** A shell that knows only the next recorded command. */
  readonly terminal: Lab['terminal'] = async (_size, onOutput) => {
    const write = (keys: string): void => {
      if (!keys.endsWith('\r')) return;
      const run = this.session!.run!;
      const line = run.line.trimEnd();
      if (!keys.includes(`~${line}\x1b`)) throw new Error(`Run sent ${JSON.stringify(keys)} instead of ${line}`);
      const text = `${line}\n\x1b[?2004l${COMMAND_MARKS.start(line)}${run.output}${COMMAND_MARKS.end(run.exitCode)}${PROMPT}`;
      void onOutput(text.replace(/\r?\n/g, '\r\n'));
    };
    void onOutput(PROMPT);
    return { write, resize: nothing, close: nothing, directory: async () => undefined };
  };
}
