/** Declares a test for each way to play each task. */
import { taskHeads, type Domain } from '#lessons';
import { describe, expect, it } from 'vitest';
import { trialsOf } from './attempts.ts';

export async function testTasks(...domains: Domain[]): Promise<void> {
  for (const { id } of (await taskHeads()).filter(({ domain }) => domains.includes(domain))) {
    const trials = await trialsOf(id);
    describe(id, () => {
      for (const { name, run } of trials) it(`gives ${name}`, async () => expect(await run()).toEqual([]));
    });
  }
}
