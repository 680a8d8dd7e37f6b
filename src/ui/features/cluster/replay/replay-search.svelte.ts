/** Waits until a recording is complete, and can run an example command if there's no request to replay yet. */
import type { Lab } from '#lab';
import { reasonOf } from '#texts/reason-of.ts';
import type { KubeObject } from '#diagnoses';
import type { Views } from '../../../state/context.ts';
import type { RecordingChoice } from '../../../state/router/route.ts';
import { refusalOf } from '../../../state/lab/refusal.ts';
import { startTicker } from '../../../state/updates/ticker.ts';
import { UpdateScheduler } from '../../../state/updates/update-scheduler.ts';
import { PAGE_USER_AGENT } from '../../../state/lab/watched-list.svelte.ts';
import { findRecording, type Found } from './find-recording.ts';

/** The polling interval, in real time. */
const POLL_MS = 250;
/** Lab milliseconds that a command's span may need to reach the page. */
const SPAN_WAIT_MS = 2_000;
/** Lab milliseconds to wait for an election that is about to begin. */
const ELECTION_WAIT_MS = 30_000;

/** Returns a command that creates a Deployment under a name that is still free. */
async function exampleCommand(lab: Lab): Promise<string> {
  const response = await lab.fetch('/apis/apps/v1/namespaces/default/deployments', { headers: PAGE_USER_AGENT });
  if (!response.ok) throw await refusalOf(response);
  const names = ((await response.json()) as { items: KubeObject[] }).items.map(({ metadata }) => metadata.name);
  let name = 'example';
  for (let number = 2; names.includes(name); number++) name = `example-${number}`;
  return `kubectl create deployment ${name} --image=nginx:1.27 --namespace=default`;
}

export class ReplaySearch {
  status = $state<'waiting' | 'found' | 'none'>('waiting');
  found = $state.raw<Found>();
  example = $state<string>();
  problem = $state<string>();
  readonly #choice: RecordingChoice;
  readonly #views: Views;
  /** The lab wall clock time until which to keep waiting for a recording that doesn't exist yet. */
  #expectedUntilMs = 0;

  constructor(choice: RecordingChoice, views: Views) {
    this.#choice = choice;
    this.#views = views;
    if (choice.afterTerm !== undefined) this.#expectedUntilMs = views.lab.clock.exactMs + ELECTION_WAIT_MS;
    if (choice.mayRunExample && this.canRunExample && !findRecording(choice, views, true)) void this.runExample();
  }

  /** Whether the replay may run an example request. It may not during a lesson, whose cluster the example would disturb. */
  get canRunExample(): boolean {
    const { lab, learning, parameters } = this.#views;
    return this.#choice.of === 'request' && !parameters.readonly && !learning.session && lab.phase === 'ready';
  }

  /** Polls until the returned function is called. */
  watch(): () => void {
    return startTicker(new UpdateScheduler(), () => this.#poll(), POLL_MS);
  }

  async runExample(): Promise<void> {
    const { lab, undo, clock } = this.#views.lab;
    if (!lab) return;
    this.status = 'waiting';
    this.problem = undefined;
    this.#expectedUntilMs = Infinity;
    try {
      const line = (this.example = await exampleCommand(lab));
      const { exitCode, stderr } = await undo.run(line, () => lab.run(line, { session: 'example' }));
      if (exitCode !== 0) this.problem = stderr.trim();
    } catch (error) {
      this.problem = reasonOf(error);
    }
    this.#expectedUntilMs = clock.exactMs + SPAN_WAIT_MS;
  }

  /** Shows what has been recorded so far. */
  stopWaiting(): void {
    this.status = this.found ? 'found' : 'none';
  }

  #poll(): void {
    if (this.status !== 'waiting') return;
    const { clock } = this.#views.lab;
    this.found = findRecording(this.#choice, this.#views, this.#expectedUntilMs > 0);
    const isOver = this.found ? this.found.isSettled || clock.status.rate === 0 : clock.exactMs >= this.#expectedUntilMs;
    if (isOver) this.stopWaiting();
  }
}
