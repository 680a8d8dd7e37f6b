/**
 * Vitest runs this before each test file. It appends the file's CPU time to the log that `CPU_LOG` names. On Linux, that includes the
 * browsers and other programs that the file starts.
 */
import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterAll, expect } from 'vitest';
import { familySeconds, hasProcesses } from './page/browser-processes.ts';

const INTERVAL_MS = 500;

const secondsSoFar = (): number =>
  hasProcesses ? familySeconds(process.pid) : (process.cpuUsage().user + process.cpuUsage().system) / 1e6;

const log = process.env['CPU_LOG'];
if (log) {
  const file = relative('.', expect.getState().testPath!);
  let last = secondsSoFar();
  let seconds = 0;
  // A browser's processes outlive their parent and take their time with them, so only increases count.
  const measure = (): void => {
    const now = secondsSoFar();
    seconds += Math.max(0, now - last);
    last = now;
  };
  const timer = setInterval(measure, INTERVAL_MS).unref();
  afterAll(() => {
    clearInterval(timer);
    measure();
    appendFileSync(log, `${seconds.toFixed(1)}\t${file}\n`);
  });
}
