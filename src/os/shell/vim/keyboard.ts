/** The keyboard supplies the next key: from a macro, a mapping or `.` if one is running, and otherwise from the terminal. */
import type { Input } from '../terminal/keys.ts';
import { fail, LimitError, PasteInterruption } from './errors.ts';
import { characterOf, isCancel } from './key-names.ts';

/** Normal, Visual, Operator-pending, Insert and Command-line mode, by the letters of their `:map` commands. */
export type MapMode = 'n' | 'v' | 'o' | 'i' | 'c';

export interface Mapping {
  readonly mode: string;
  readonly from: readonly Input[];
  readonly to: readonly Input[];
  readonly canRemap: boolean;
}

interface Replay {
  readonly keys: readonly Input[];
  readonly canRemap: boolean;
  at: number;
  count: number;
}

interface KeySource {
  read(): Promise<Input>;
  /** Returns whether a key arrives before a mapping times out. */
  waitForKey(): Promise<boolean>;
  /** Called for each replayed key, so that a long macro can yield and be interrupted. */
  pace(): Promise<void> | undefined;
}

const REPLAYS_MAX = 100_000;
const MAP_DEPTH_MAX = 1_000;

export class Keyboard {
  mappings: Mapping[] = [];
  leader = '\\';
  recording: { readonly register: string; readonly keys: Input[] } | undefined;
  /** The keys of the current command so far. */
  commandKeys: string[] = [];
  /** Whether keys come from `:normal`. The terminal then isn't read, and Escape ends an incomplete command. */
  isIsolated = false;
  #replays: Replay[] = [];

  constructor(private readonly source: KeySource) {}

  get isReplaying(): boolean {
    return this.#replays.length > 0;
  }

  /** Queues keys to be read before all other input. */
  replay(keys: readonly Input[], { count = 1, canRemap = false } = {}): void {
    if (this.#replays.length >= REPLAYS_MAX) throw new LimitError('E169: Command too recursive');
    if (keys.length > 0 && count > 0) this.#replays.push({ keys, count, canRemap, at: 0 });
  }

  cancelReplays(): void {
    this.#replays = [];
  }

  async isolated(work: () => Promise<void>): Promise<void> {
    const saved = [this.#replays, this.isIsolated] as const;
    [this.#replays, this.isIsolated] = [[], true];
    try {
      await work();
    } finally {
      [this.#replays, this.isIsolated] = saved;
    }
  }

  /** Returns a key or a paste, after the mode's mappings. */
  async input(mode?: MapMode): Promise<Input> {
    for (let depth = 0; depth < MAP_DEPTH_MAX; depth++) {
      const canRemap = this.#replays.at(-1)?.canRemap ?? true;
      const input = await this.#next();
      if (!mode || !canRemap || this.mappings.length === 0 || !(await this.#expand(input, mode))) return input;
    }
    throw new LimitError('E223: Recursive mapping');
  }

  /** Returns the next key of a command. A paste cancels the command. */
  async key(mode?: MapMode): Promise<string> {
    const input = await this.input(mode);
    if (typeof input === 'object') throw new PasteInterruption(input.paste);
    this.commandKeys.push(input);
    return input;
  }

  /** Returns the argument of a command such as `f`. */
  async character(): Promise<string> {
    const key = await this.key();
    return isCancel(key) ? fail() : (characterOf(key) ?? fail());
  }

  async #next(): Promise<Input> {
    const replay = this.#replays.at(-1);
    if (!replay) {
      if (this.isIsolated) return 'escape';
      const input = await this.source.read();
      this.recording?.keys.push(input);
      return input;
    }
    const input = replay.keys[replay.at]!;
    replay.at = (replay.at + 1) % replay.keys.length;
    if (replay.at === 0 && --replay.count === 0) this.#replays.pop();
    await this.source.pace();
    return input;
  }

  /** Replays the longest mapping that starts with this key. Returns false if there is none. */
  async #expand(first: Input, mode: MapMode): Promise<boolean> {
    const keys = [first];
    let candidates = this.mappings.filter((mapping) => mapping.mode === mode);
    let found: Mapping | undefined;
    for (;;) {
      candidates = candidates.filter(({ from }) => from[keys.length - 1] === keys.at(-1));
      found = candidates.find(({ from }) => from.length === keys.length) ?? found;
      if (candidates.every(({ from }) => from.length === keys.length)) break;
      if (!this.isReplaying && (this.isIsolated || !(await this.source.waitForKey()))) break;
      keys.push(await this.#next());
    }
    this.replay(keys.slice(found?.from.length ?? 1), { canRemap: true });
    if (!found) return false;
    const { from, to, canRemap } = found;
    // If a mapping's result starts with its own keys, as in `vmap > >gv`, don't remap the first key, or it would recurse forever.
    const literal = from.every((key, at) => key === to[at]) ? 1 : 0;
    this.replay(to.slice(literal), { canRemap });
    this.replay(to.slice(0, literal));
    return true;
  }
}
