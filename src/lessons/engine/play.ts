/** Runs a lesson's actions on the cluster: commands, faults, API requests and fast-forwarded waits. */
import type { Lab, LabFact } from '#lab';
import { lineOnlyReads } from './command-lines/calls.ts';
import type { Play, Template } from './file/lesson.ts';
import { isTrue, textOf, type Values } from './values.ts';

/** The lab time rate while a lesson fast-forwards through a wait. */
const FORWARD_RATE = 60;

/** The lab time rate during a lesson's setup. */
export const PREPARING_RATE = 10;

/** The longest wait that isn't fast-forwarded. Such short waits exist to let events arrive, which takes real time. */
const REAL_TIME_WAIT_MAX_MS = 2_000;

export interface PlayContext {
  readonly lab: Lab;
  readonly values: Values;
  /** The shell session. Its commands share a working directory and variables. */
  readonly session: string;
  /** Resolves when the condition is true or a snapshot is restored. The condition is tested on cluster events. */
  until(isMet: () => boolean): Promise<void>;
}

/** Thrown when a command in a setup, a button, a solution or a wrong solution (a "trick") fails. */
export class PlayError extends Error {
  constructor(
    readonly play: Play,
    message: string,
  ) {
    super(message);
  }
}

function filled(template: Template, values: Values): string {
  const text = textOf(template, values);
  if (text !== undefined) return text;
  const wanted = template.map((part) => (typeof part === 'string' ? part : `{{${part.text}}}`)).join('');
  throw new Error(`the cluster does not tell yet what "${wanted}" is`);
}

async function forward({ lab, values, until }: PlayContext, play: Extract<Play, { do: 'wait' }>): Promise<void> {
  const endMs = lab.time.now + play.ms;
  const { rate } = lab.time;
  const isOver = (): boolean => lab.time.now >= endMs || (play.until !== undefined && isTrue(play.until, values));
  if (isOver()) return;
  await lab.time.setRate(Math.max(rate, play.ms > REAL_TIME_WAIT_MAX_MS ? FORWARD_RATE : 1));
  try {
    await until(isOver);
  } finally {
    await lab.time.setRate(rate === 0 ? 1 : rate);
  }
}

/** Runs setup work at a faster clock rate, and then returns to real speed. */
export async function atPreparingRate({ time }: Lab, work: () => Promise<void>): Promise<void> {
  await time.setRate(PREPARING_RATE);
  try {
    await work();
  } finally {
    await time.setRate(1);
  }
}

/** Whether an action may change the lesson's cluster. A drill works on a copy, and a button's own actions are judged when they run. */
export function changesCluster(play: Play, values: Values): boolean {
  switch (play.do) {
    case 'wait':
    case 'drill':
    case 'guess':
    case 'act':
      return false;
    case 'run':
      return !lineOnlyReads(textOf(play.line, values) ?? '');
    case 'request':
      return play.method !== 'GET';
    default:
      return true;
  }
}

const isRunning = async (lab: Lab, machine: string): Promise<boolean> =>
  (await lab.machines.list()).some(({ name, state }) => name === machine && state === 'running');

/** Runs one action, and rejects if it fails. The session itself handles `guess`, `act`, `cluster` and `drill`. */
export async function doPlay(play: Exclude<Play, { do: 'guess' | 'act' | 'cluster' | 'drill' }>, context: PlayContext): Promise<void> {
  const { lab, values, session } = context;
  switch (play.do) {
    case 'run': {
      const line = filled(play.line, values);
      const { exitCode, stderr, stdout } = await lab.run(line, { session });
      if (exitCode !== 0 && !play.mayFail) throw new PlayError(play, `"${line}" ended with ${exitCode}: ${(stderr || stdout).trim()}`);
      return;
    }
    case 'fault':
    case 'end': {
      const place = {
        machine: filled(play.machine, values),
        ...(play.component && { component: play.component }),
        ...(play.other && { other: filled(play.other, values) }),
        ...(play.latencyMs !== undefined && { latencyMs: play.latencyMs }),
      };
      // Skip powering on a machine that the learner has already switched on, so that the button's remaining actions still run.
      if (play.do === 'end' && play.name === 'power-off' && (await isRunning(lab, place.machine))) return;
      if (play.do === 'fault') return lab.faults.begin(play.name, place);
      return lab.faults.end(play.name, place).catch((error: unknown) => {
        // Ignore a failed thaw of a component that hasn't started yet, as on a machine that was just powered on.
        if (play.name !== 'freeze' || (error as { fact?: LabFact }).fact?.what !== 'no-component') throw error;
      });
    }
    case 'remove': {
      const machine = filled(play.machine, values);
      if ((await lab.machines.list()).some(({ name }) => name === machine)) await lab.machines.remove(machine);
      return;
    }
    case 'wait':
      return forward(context, play);
    case 'request': {
      const headers = { 'x-lab-internal': 'true', 'content-type': play.contentType, ...(play.agent && { 'x-user-agent': play.agent }) };
      const body = play.body === undefined ? {} : { body: JSON.stringify(play.body) };
      const response = await lab.fetch(filled(play.path, values), { method: play.method, headers, ...body });
      await response.text();
      return;
    }
  }
}
