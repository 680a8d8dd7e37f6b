// @ts-check
/** Finds processes in Linux's /proc, and kills them. */
import { readdirSync, readFileSync } from 'node:fs';

/** Whether processes can be looked up. Elsewhere, the tests that need it skip themselves. */
export const hasProcesses = process.platform === 'linux';

/** @type {(pid: number, file: string) => string | undefined} It's undefined once the process is gone. */
export function readProcessFile(pid, file) {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    if (code === 'ENOENT' || code === 'ESRCH' || code === 'EACCES') return undefined;
    throw error;
  }
}

/** @type {(pid: number) => string[]} The fields of /proc/PID/stat after the name, which may hold spaces itself. */
export function statOf(pid) {
  const text = readProcessFile(pid, 'stat');
  return text === undefined ? [] : text.slice(text.lastIndexOf(')') + 2).split(' ');
}

/** @type {() => number[]} */
export const allPids = () => (hasProcesses ? readdirSync('/proc').map(Number).filter(Number.isInteger) : []);

/** @type {(pids: readonly number[]) => number[]} */
export function withDescendants(pids) {
  const parentOf = new Map(allPids().map((pid) => [pid, Number(statOf(pid)[1])]));
  const found = new Set(pids);
  for (const pid of found) for (const [child, parent] of parentOf) if (parent === pid) found.add(child);
  return [...found];
}

/** @type {(pid: number) => boolean} */
export const hasEnded = (pid) => [undefined, 'Z'].includes(statOf(pid)[0]);

/** @type {(pids: readonly number[]) => void} */
export function killAll(pids) {
  for (const pid of pids) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch (error) {
      // It may have ended with its parent.
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ESRCH') throw error;
    }
  }
}
