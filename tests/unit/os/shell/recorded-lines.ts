/**
 * Lines as real shells and tools answered them: each row of `recorded/` is a line with what it printed and its exit code. The file's
 * name says who answered: `bash-…` bash with coreutils, `busybox-…` busybox.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createWorkbench } from './workbench.ts';

type Row = readonly [line: string, stdout: string, stderr: string, code: number];

/** Rows that share a machine, each in a directory of its own: machines cost more than lines. */
const ROWS_PER_MACHINE = 50;

/** Defines the tests for the files in `folder`'s `recorded` directory. */
export function describeRecordedLines(folder: string): void {
  const directory = join(folder, 'recorded');
  describe.each(readdirSync(directory).sort())('%s', (name) => {
    const rows = readFileSync(join(directory, name), 'utf8')
      .split('\n')
      .filter((row) => row !== '')
      .map((row) => JSON.parse(row) as Row);
    const groups = Array.from({ length: Math.ceil(rows.length / ROWS_PER_MACHINE) }, (_, at) =>
      rows.slice(at * ROWS_PER_MACHINE, (at + 1) * ROWS_PER_MACHINE),
    );
    it.each(groups.map((group, at) => ({ first: at * ROWS_PER_MACHINE + 1, group })))(
      'is answered alike from row $first on',
      async ({ group }) => {
        const bench = await createWorkbench();
        const ours: Row[] = [];
        for (const [line] of group) {
          const { stdout, stderr, code } = await bench.alone(line, name.split('-')[0] as 'bash');
          ours.push([line, stdout, stderr, code]);
        }
        expect(ours).toEqual(group);
      },
    );
  });
}
