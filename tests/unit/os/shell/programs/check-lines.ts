/** Defines a test for each line, with what it prints. */
import { expect, it } from 'vitest';
import { createWorkbench } from '../workbench.ts';

type Case = readonly [title: string, line: string, stdout: string, code?: number, stderr?: string];
export const check = (cases: readonly Case[]): void => {
  it.each(cases.map((given) => ({ title: given[0], given })))('$title', async ({ given: [, line, stdout, code = 0, stderr = ''] }) => {
    const bench = await createWorkbench();
    expect(await bench.run(line)).toEqual({ stdout, stderr, code });
  });
};
