// @ts-check
/** Runs inside the tests. `MUTATION` names the mutation to turn on. `REACHED_LOG` names a file that lists which test file reaches which site. */
import { appendFileSync } from 'node:fs';
import { expect } from 'vitest';

const { MUTATION, REACHED_LOG } = process.env;
const active = Number(MUTATION);
/** @type {Map<number, string | undefined>} */
const lastReachedBy = new Map();

/** @type {(id: number) => boolean} */
export function isMutated(id) {
  if (!REACHED_LOG) return id === active;
  const { testPath } = expect.getState();
  if (lastReachedBy.get(id) !== testPath) appendFileSync(REACHED_LOG, `${JSON.stringify([id, testPath])}\n`);
  lastReachedBy.set(id, testPath);
  return false;
}
