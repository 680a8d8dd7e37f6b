/** The course page's end of the embedding protocol. Calls are queued until the lab has accepted the page's origin. */
import { mayChange } from '#code-blocks';
import { PROTOCOL, type TerminalRun, type TerminalRunOptions } from '#embedding';

/** The response to a call. It has neither field if the call was abandoned because the frame reloaded. */
export interface Reply {
  readonly result?: unknown;
  readonly error?: string;
}

interface Call {
  readonly method: string;
  readonly params: readonly unknown[];
  onReply(reply: Reply): void;
}

/** `detail` is the error of a failed run, or the placeholder that a paused one is asking for. */
type OnState = (state: TerminalRun['state'], detail?: string) => void;

export const isUnderway = (state?: TerminalRun['state']): boolean => state === 'queued' || state === 'running' || state === 'paused';

export class FrameLink {
  readonly #post: (message: unknown) => void;
  readonly #waiting = new Set<Call>();
  readonly #sent = new Map<unknown, Call>();
  readonly #runs = new Map<string, OnState>();
  /** The commands of the runs that haven't started, by the run's ID. */
  readonly #queued = new Map<string, readonly string[]>();
  #lastId = 0;
  isOpen = false;
  /** Whether the lab has reported a changing command that is running or queued. */
  isBusy = false;

  constructor(post: (message: unknown) => void) {
    this.#post = post;
  }

  /** Whether leaving the page would cut off a changing command, including one that is still waiting for the lab to load. */
  get wouldCutOff(): boolean {
    return this.isBusy || this.notRun.length > 0;
  }

  /** The commands of the runs that haven't started. It's empty unless one of them may change something. */
  get notRun(): string[] {
    const commands = [...this.#queued.values()].flat();
    return commands.some(mayChange) ? commands : [];
  }

  /** Sends a call immediately, bypassing the queue. */
  send(call: Call): void {
    this.#sent.set(++this.#lastId, call);
    this.#post({ tabernetes: PROTOCOL, id: this.#lastId, method: call.method, params: call.params });
  }

  call(method: string, params: readonly unknown[], onReply: Call['onReply'] = ({ error }) => error && reportError(new Error(error))): Call {
    const call = { method, params, onReply };
    if (this.isOpen) this.send(call);
    else this.#waiting.add(call);
    return call;
  }

  /** Runs commands in the lab's terminal, which asks for the placeholders in `asks`. Returns a function that stops them, or removes them from the queue. */
  run(commands: readonly string[], options: Pick<TerminalRunOptions, 'asks' | 'target' | 'page'>, onState: OnState): () => void {
    const id = `block-${++this.#lastId}`;
    const update: OnState = (state, detail) => {
      if (this.#runs.has(id)) onState(state, detail);
      if (state !== 'queued') this.#queued.delete(id);
      if (!isUnderway(state)) this.#runs.delete(id);
    };
    this.#runs.set(id, update);
    this.#queued.set(id, commands);
    update('queued');
    // Use the reply only to detect an error or an abandoned call. The final state comes from events, because the result can't tell a
    // stopped run from one without an exit code.
    const call = this.call(
      'terminal.run',
      [commands, { id, guided: true, ...options }],
      ({ result, error }) => result ?? update(error ? 'failed' : 'stopped', error),
    );
    return () => (this.#waiting.delete(call) ? update('stopped') : this.call('terminal.interrupt', [id]));
  }

  receiveReply(id: unknown, reply: Reply): void {
    const call = this.#sent.get(id);
    this.#sent.delete(id);
    call?.onReply(reply);
  }

  receiveState({ id, state, placeholder }: TerminalRun): void {
    this.#runs.get(id)?.(state, placeholder);
  }

  /** Sends the queued calls, after any calls that `configure` makes. */
  open(configure: () => void): void {
    this.isOpen = true;
    configure();
    for (const call of this.#waiting) this.send(call);
    this.#waiting.clear();
  }

  /** Abandons the calls that were sent before the frame reloaded. They aren't repeated, because they may have run. */
  reset(): void {
    this.isOpen = false;
    this.isBusy = false;
    for (const id of this.#sent.keys()) this.receiveReply(id, {});
  }

  close(): void {
    this.reset();
    for (const call of this.#waiting) call.onReply({});
    this.#waiting.clear();
  }
}
