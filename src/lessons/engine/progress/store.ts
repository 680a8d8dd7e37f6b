/**
 * Holds all of a learner's progress. Each change reads, merges and writes in one synchronous step, so a reload can't interrupt it. If two
 * tabs write at once, the overwritten tab is notified and merges its records in again.
 */
import { fnv1a, formatOf, migrate, type Migration } from '#stdlib';
import { isExamRecord, withoutLeniency, type ExamRecord } from '../exam/exam-record.ts';
import { CARDS } from './cards.ts';
import { IDENTITIES } from './identities.ts';
import { LESSONS } from './lessons.ts';
import { QUIZZES, SITTINGS } from './quizzes.ts';
import { isRecord, problemOf, type RecordKind, type TextStore } from './records.ts';
import { SCENARIOS } from './scenarios.ts';
import { FAULTS, HELP, TASKS } from './tasks.ts';

const EXAMS: RecordKind<ExamRecord> = {
  key: 'tabernetes-exams',
  isValid: isExamRecord,
  combine: (stored) => stored,
  limit: { count: 20, timeOf: ({ startedMs }) => startedMs },
};

export const RECORD_KINDS = {
  lessons: LESSONS,
  quizzes: QUIZZES,
  tasks: TASKS,
  faults: FAULTS,
  cards: CARDS,
  exams: EXAMS,
  help: HELP,
  sittings: SITTINGS,
  scenarios: SCENARIOS,
  identities: IDENTITIES,
};

type Name = keyof typeof RECORD_KINDS;
type RecordOf<N extends Name> = (typeof RECORD_KINDS)[N] extends RecordKind<infer T> ? T : never;
type Entries<T = unknown> = Iterable<readonly [key: string, record: T]>;
type Records = ReadonlyMap<string, unknown>;
export type Progress = { readonly [N in Name]: ReadonlyMap<string, RecordOf<N>> };

const NAMES = Object.keys(RECORD_KINDS) as Name[];
const EMPTY = Object.fromEntries(NAMES.map((name) => [name, new Map()])) as unknown as Progress;

/** One kind of record, as it was last read from or written to storage. */
interface Stored {
  readonly text: string | null;
  /** Set if the text is in format 1. It's then rewritten even if no record has changed. */
  readonly isOld?: boolean;
  /** The number of progress resets when the text was written. Its records are ignored if there has been a reset since. */
  readonly resets: number;
  readonly records: Records;
  /**
   * Hashes of the format 1 records that existed at the latest reset, so that they aren't imported again. Earlier releases drop this field.
   */
  readonly oldAtReset?: readonly unknown[] | undefined;
}

const hashOf = (entry: unknown): number => fnv1a(JSON.stringify(entry));

const isSame = (one: Records, other: Records): boolean => one === other || JSON.stringify([...one]) === JSON.stringify([...other]);

/** Merges entries into the records, and returns the same map if nothing changes. A kind with a size limit is sorted newest first. */
function merged(name: Name, records: Records, entries: Entries): Records {
  if (entries === records) return records;
  const { combine, limit } = RECORD_KINDS[name] as RecordKind<unknown>;
  let all = new Map(records);
  for (const [key, record] of entries) all.set(key, combine(all.get(key) ?? record, record));
  if (limit) all = new Map([...all].sort(([, a], [, b]) => limit.timeOf(b) - limit.timeOf(a)).slice(0, limit.count));
  return isSame(all, records) ? records : all;
}

export const examEntries = (exams: readonly ExamRecord[]): [string, ExamRecord][] => exams.map((exam) => [`${exam.startedMs}`, exam]);

/** Each step gets the valid records of the kind that its context names. */
const MIGRATIONS: readonly Migration<object, Name>[] = [
  // Format 1 kept the exams in a list.
  { format: 2, convert: (records) => (Array.isArray(records) ? Object.fromEntries(examEntries(records)) : records) },
  // The number stays, because an older build can read the result.
  {
    format: 2,
    convert: (records, name) =>
      name === 'exams' ? Object.fromEntries(examEntries((Object.values(records) as ExamRecord[]).map(withoutLeniency))) : records,
  },
];
const FORMAT = formatOf(MIGRATIONS);

function parse(name: Name, text: string | null): Stored {
  if (text === null) return { text, resets: 0, records: EMPTY[name] };
  const parsed: unknown = JSON.parse(text);
  const { format, resets = 0, oldAtReset, [name]: records } = isRecord(parsed) ? parsed : {};
  if ((format !== 1 && format !== FORMAT) || !isRecord(records) || typeof resets !== 'number')
    throw new Error(`the saved ${name} don't have format ${FORMAT}`);
  for (const [key, record] of Object.entries(records))
    if (!RECORD_KINDS[name].isValid(record)) throw new Error(`the saved record "${key}" of the ${name} is damaged`);
  return {
    text,
    isOld: format === 1,
    resets,
    oldAtReset: Array.isArray(oldAtReset) ? oldAtReset : undefined,
    records: merged(name, EMPTY[name], Object.entries(migrate(MIGRATIONS, records, name))),
  };
}

export class ProgressStore {
  /** All records, by kind. A change replaces the affected maps instead of mutating them. */
  all = EMPTY;
  /** Counts how often the learner has reset their progress, in any tab. */
  resets = 0;
  /** The error that keeps progress from being stored. It's empty while everything is saved. */
  problem = '';
  /** Whether a reload would lose a record. */
  isUnsaved = false;
  /**
   * What was last read from or written to storage. A kind whose text can't be parsed is missing, so that a later version's data isn't
   * overwritten.
   */
  readonly #stored = new Map<Name, Stored>();
  /** The records that tabs of older releases have stored. A kind is missing if its store has no `readOld`. */
  readonly #old = new Map<Name, Stored>();

  /** Creates the store. `onChange` gets true if the change is a progress reset in another tab. */
  constructor(
    private readonly storeOf: (key: string) => TextStore,
    private readonly onChange: (wasReset: boolean) => void = () => undefined,
  ) {
    this.#read();
  }

  get hasResults(): boolean {
    const { lessons, quizzes, tasks, exams, scenarios } = this.all;
    return lessons.size + quizzes.size + tasks.size + exams.size + scenarios.size > 0;
  }

  /** Loads changes that other tabs have saved. */
  refresh(): void {
    this.merge({});
  }

  /** Combines the record that `change` returns with the stored one. */
  update<N extends Name>(name: N, key: string, change: (stored: RecordOf<N> | undefined) => RecordOf<N>): void {
    this.#transact(() => this.#add(name, [[key, change(this.all[name].get(key))]]));
  }

  merge(entries: { readonly [N in Name]?: Entries<RecordOf<N>> }): void {
    this.#transact(() => NAMES.forEach((name) => entries[name] && this.#add(name, entries[name])));
  }

  /** Deletes every record in every tab, including data that couldn't be read. */
  reset(): void {
    this.refresh();
    this.#transact(() => {
      [this.all, this.problem] = [EMPTY, ''];
      this.resets++;
      for (const name of NAMES) this.#stored.set(name, parse(name, null));
    });
  }

  #add(name: Name, entries: Entries, records: Records = this.all[name]): void {
    this.all = { ...this.all, [name]: merged(name, records, entries) };
  }

  #transact(change: () => void): void {
    const { all, resets, problem } = this;
    this.#read();
    // Drop this change if another tab has just reset the progress, because the change predates that reset.
    const wasReset = this.resets > resets;
    if (!wasReset) change();
    for (const name of NAMES) this.#trying(() => this.#write(name));
    this.isUnsaved = NAMES.some((name) => this.all[name] !== (this.#stored.get(name)?.records ?? EMPTY[name]));
    if (wasReset || problem !== this.problem || NAMES.some((name) => !isSame(all[name], this.all[name]))) this.onChange(wasReset);
  }

  #trying(work: () => void): void {
    this.problem = problemOf(work) || this.problem;
  }

  #read(): void {
    this.problem = '';
    for (const name of NAMES)
      this.#trying(() => {
        const known = this.#stored.get(name);
        this.#stored.delete(name);
        const text = this.storeOf(RECORD_KINDS[name].key).read();
        this.#stored.set(name, known?.text === text ? known : parse(name, text));
      });
    for (const { resets } of this.#stored.values()) if (resets > this.resets) [this.all, this.resets] = [EMPTY, resets];
    for (const [name, { resets, records }] of this.#stored) if (resets === this.resets) this.#add(name, this.all[name], records);
    for (const name of this.#stored.keys()) this.#mergeOld(name);
  }

  /**
   * Imports the records that older releases stored in format 1. Some lack a timestamp, so a record counts as newer than the latest
   * progress reset if its content has changed since that reset.
   */
  #mergeOld(name: Name): void {
    // Ignore errors, so that an older release's damaged data can't keep this release from saving.
    problemOf(() => {
      const text = this.storeOf(RECORD_KINDS[name].key).readOld?.();
      if (text !== undefined && text !== this.#old.get(name)?.text) this.#old.set(name, parse(name, text));
    });
    const obsolete = this.#oldAtReset(name);
    const entries = [...(this.#old.get(name)?.records ?? [])].filter((entry) => !obsolete?.includes(hashOf(entry)));
    if (entries.length > 0) this.#add(name, entries);
  }

  /** Returns the hashes of the format 1 records that predate the latest reset. If that reset saved no hashes, every record counts. */
  #oldAtReset(name: Name): Stored['oldAtReset'] {
    const [stored, old] = [this.#stored.get(name), this.#old.get(name)];
    if (stored?.resets === this.resets && stored.oldAtReset) return stored.oldAtReset;
    return old && this.resets > 0 ? [...old.records].map(hashOf) : undefined;
  }

  #write(name: Name): void {
    const { resets } = this;
    const [stored, records] = [this.#stored.get(name), this.all[name] as Records];
    const oldAtReset = this.#oldAtReset(name);
    if (!stored || (stored.records === records && stored.resets === resets && stored.oldAtReset === oldAtReset && !stored.isOld)) return;
    const text = JSON.stringify({ format: FORMAT, resets, oldAtReset, [name]: Object.fromEntries(records) });
    this.storeOf(RECORD_KINDS[name].key).write(text);
    this.#stored.set(name, { text, resets, records, oldAtReset });
  }
}
