/** Calls the keeper's methods in a seeded random order. A broken invariant throws, and the machines check what they're told. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { TimeKeeper } from '../../../../../src/os/host/browser/time-keeper.ts';
import { realNowMs, type KeeperMessage, type MachineTimeMessage } from '../../../../../src/os/host/browser/time-protocol.ts';
import { seededRandom, type Random } from '../../../../../src/os/host/machine/random.ts';

const SEEDS = 60;
const ACTIONS = 150;
const NAMES = ['a', 'b', 'c'];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pick = <T>(random: Random, choices: readonly T[]): T => choices[random.below(choices.length)]!;

/** A machine and its port. Its messages arrive in order but late, so they cross the keeper's. */
class FakeMachine {
  onmessage: ((event: { data: MachineTimeMessage }) => void) | undefined;
  delayMs = 1;
  balance = 0;
  isStuck = false;
  labMs = 0;
  #mode: KeeperMessage['kind'] = 'paused';
  #round = 0;
  #answeredRound = 0;
  #lastArrivalMs = 0;

  constructor(
    private readonly random: Random,
    private readonly problems: string[],
  ) {}

  postMessage(message: KeeperMessage): void {
    if (message.kind === 'grant') {
      if (this.#mode !== 'granted') this.problems.push(`a grant in ${this.#mode} mode`);
      if (this.#answeredRound !== this.#round) this.problems.push('two open grants');
      if (message.labMs < this.labMs) this.problems.push(`a grant from ${this.labMs} back to ${message.labMs}`);
      this.#round = message.round;
    } else if ('labMs' in message) this.#mode = message.kind;
    if ('labMs' in message) this.labMs = message.labMs;
    if (this.#mode !== 'granted' || this.isStuck) return;
    const deadlineMs = this.labMs + pick(this.random, [-5, 10, 10, 200, Infinity]);
    this.send({ kind: 'idle', round: this.#round, balance: this.balance, deadlineMs });
  }

  send(data: MachineTimeMessage): void {
    this.#lastArrivalMs = Math.max(this.#lastArrivalMs, performance.now() + this.delayMs);
    // eslint-disable-next-line no-restricted-globals -- the timers are fake
    setTimeout(() => {
      if (data.kind === 'idle') this.#answeredRound = data.round;
      this.onmessage?.({ data });
    }, this.#lastArrivalMs - performance.now());
  }

  close(): void {
    this.onmessage = undefined;
  }
}

async function play(seed: number): Promise<string[]> {
  const random = seededRandom(`keeper/${seed}`);
  const keeper = new TimeKeeper();
  const machines = new Map<string, FakeMachine>();
  const problems: string[] = [];
  let isHeld = false;
  let openSteps = 0;
  const leave = (name: string): void => {
    machines.delete(name);
    keeper.detach(name);
  };
  const join = (name: string): void => {
    if (machines.has(name)) leave(name);
    machines.set(name, new FakeMachine(random, problems));
    keeper.attach(name, machines.get(name) as unknown as MessagePort);
  };
  const step = async (): Promise<void> => {
    const ms = pick(random, [0.5, 1, 50, 120.25, 700]);
    const { labMs, rate } = keeper.status();
    if (rate !== 0 || openSteps > 0) return expect(keeper.step(ms)).rejects.toThrow('time must be paused to step');
    openSteps++;
    void keeper.step(ms).then((status) => {
      openSteps--;
      if (status.labMs !== Math.ceil(labMs + ms)) problems.push(`a step of ${ms} from ${labMs} ended at ${status.labMs}`);
    });
  };
  const change = (name: string, fields: Partial<FakeMachine>): unknown => Object.assign(machines.get(name) ?? {}, fields);
  const actions: ((name: string) => unknown)[] = [
    join,
    join,
    leave,
    step,
    step,
    (name) => random.below(3) === 0 && keeper.expect(name),
    (name) => keeper.setSilent(name, random.below(4) === 0),
    () => keeper.setRate(pick(random, [0, 0, 0, 0.05, 1, 1, 2, 60])),
    () => keeper.setFastForward(random.below(5) === 0),
    () => keeper.setHeld((isHeld = random.below(4) === 0)),
    (name) => machines.get(name)?.send({ kind: 'late' }),
    (name) => machines.get(name)?.send({ kind: 'slept', labMs: machines.get(name)!.labMs, realMs: realNowMs() }),
    (name) => change(name, { delayMs: pick(random, [5, 20, 300]) }),
    (name) => change(name, { balance: pick(random, [0, 0, 0, 0, 1, -1]) }),
    (name) => change(name, { isStuck: random.below(6) === 0 }),
  ];
  for (let count = 0; count < ACTIONS; count++) {
    await pick(random, actions)(pick(random, NAMES));
    const before = keeper.status();
    if (isHeld && openSteps === 0 && before.mode !== 'paused') problems.push(`held time is ${before.mode}`);
    vi.advanceTimersByTime(pick(random, [0, 0, 1, 7, 60, 400, 2_500]));
    await Promise.resolve();
    if (before.mode === 'paused' && keeper.status().labMs !== before.labMs) problems.push('paused time has moved');
  }
  // Whatever has happened, time goes on with healthy machines.
  for (const name of NAMES) join(name);
  keeper.setHeld(false);
  keeper.setFastForward(false);
  keeper.setRate(2);
  const { labMs } = keeper.status();
  vi.advanceTimersByTime(10_000);
  await Promise.resolve();
  if (openSteps > 0) problems.push('a step has not ended');
  if (keeper.status().labMs < labMs + 1_000) problems.push('time has stalled');
  keeper.close();
  vi.clearAllTimers();
  return problems;
}

it('keeps its invariants and its promises, whatever is called in whichever order', async () => {
  for (let seed = 0; seed < SEEDS; seed++) expect(await play(seed), `seed ${seed}`).toEqual([]);
});
