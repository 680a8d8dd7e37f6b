/** A pretended device, whose storage and locks several tabs share. */
import type { Classroom } from '#lab';
import { ProgressStore, type Device, type ValueStore } from '#lessons';

export class FakeDevice {
  isFull = false;
  readonly texts = new Map<string, string>();
  readonly values = new Map<string, unknown>();
  readonly oldClusters = new Map<string, unknown>();
  /** Clearing it is what the browser does when the tabs close. */
  readonly locks = new Map<string, { onLost?: () => Promise<void> }>();
  /** Each entry is `PATH: CONTENT`. */
  readonly recovered: string[] = [];

  #demandRoom() {
    if (this.isFull) throw new Error('no room');
  }

  readonly storeOf = (key: string) => ({
    read: () => this.texts.get(key) ?? null,
    write: (text: string) => void (this.#demandRoom(), this.texts.set(key, text)),
  });

  progress() {
    return new ProgressStore(this.storeOf);
  }

  get attemptKeys() {
    return [...this.values.keys()].flatMap((key) => /^head\/(.*)/.exec(key)?.[1] ?? []);
  }

  #valuesIn(map: Map<string, unknown>): ValueStore {
    return {
      read: async (key) => structuredClone(map.get(key)),
      list: async (prefix) => [...map].flatMap(([key, value]) => (key.startsWith(prefix) ? [value] : [])),
      write: async (changes) => {
        if (Object.values(changes).some(Boolean)) this.#demandRoom();
        for (const [key, value] of Object.entries(changes)) void (value ? map.set(key, structuredClone(value)) : map.delete(key));
      },
    };
  }

  /** Returns the options of one tab's course. Without `after`, no timer ever fires. */
  tab(more: Partial<Device> = {}, needsQuestion = false) {
    const { locks } = this;
    const device: Device = {
      keepsAttempts: true,
      values: this.#valuesIn(this.values),
      lateLog: this.storeOf('late-log'),
      runningExam: this.storeOf('running'),
      oldExam: { record: this.storeOf('old'), clusters: this.#valuesIn(this.oldClusters), needsQuestion },
      recover: async (files) =>
        void this.recovered.push(...files.map(({ path, data }) => `${path}: ${Buffer.from(data).toString().trim()}`)),
      after: () => () => undefined,
      async claim(key) {
        const holder: { onLost?: () => Promise<void> } = {};
        if (!locks.has(key)) locks.set(key, holder);
        return {
          get isOwner() {
            return locks.get(key) === holder;
          },
          async takeOver() {
            if (locks.get(key) !== holder) await locks.get(key)?.onLost?.();
            locks.set(key, holder);
          },
          onTakenOver: (listener) => void (holder.onLost = listener),
          release: async () => void (locks.get(key) === holder && locks.delete(key)),
        };
      },
      ...more,
    };
    return { device, storeOf: this.storeOf };
  }
}

export const EMPTY_CLASSROOM: Classroom = {
  show: () => Promise.resolve(),
  giveUpOwn: () => false,
  isOwnUnused: () => Promise.resolve(false),
  emit: () => undefined,
  countMachines: () => Promise.resolve(0),
  closed: new Promise(() => undefined),
};
