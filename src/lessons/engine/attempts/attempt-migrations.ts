/**
 * The migrations of the state that is stored with an attempt, numbered by the version of the attempts' database. Its cluster is
 * migrated like any snapshot.
 */
import { formatOf, migrate, type Migration } from '#stdlib';
import { NO_CONDUCT } from '../coach/conduct.ts';
import type { CommandLog } from '../command-log.ts';
import { isRecord } from '../progress/records.ts';

/** What the coach kept before lessons had a command log. */
interface CoachWithoutLog {
  readonly path: { readonly step: number };
  readonly ran: ReadonlySet<string>;
  readonly namespace?: string;
}

/** Gives a lesson's state a command log. That lacks the commands of passed steps, and maybe the open step's last. */
function addCommandLog(state: unknown): unknown {
  if (!isRecord(state) || !state.coach || state.log) return state;
  const { path, ran, namespace = 'default' } = state.coach as CoachWithoutLog;
  const coach: CommandLog['coach'] = {
    lines: [],
    ran: [[path.step, [...ran]]],
    firstStep: path.step + 1,
    namespace,
    restart: undefined,
    conduct: NO_CONDUCT,
    held: undefined,
  };
  return { ...state, log: { runs: [], coach } satisfies CommandLog };
}

const MIGRATIONS: readonly Migration<unknown>[] = [{ format: 4, convert: addCommandLog }];

/** The IndexedDB version of the attempts' database. Raising it locks out earlier builds, including their open tabs. */
export const ATTEMPTS_VERSION = formatOf(MIGRATIONS);

export const migrateAttemptState = <State>(state: State): State => migrate(MIGRATIONS, state) as State;
