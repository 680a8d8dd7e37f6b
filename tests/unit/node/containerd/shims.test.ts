import { expect, it } from 'vitest';
import type { Kernel } from '#host';
import type { SandboxRecord } from '../../../../src/node/containerd/records.ts';
import { createShims, hasLiveShim } from '../../../../src/node/containerd/shims.ts';
import { catalogWith, rootProcess, taskRequest } from './app.ts';

it.each([
  [{}, true],
  [{ bootId: 'earlier' }, false],
  [{ pid: 9_999 }, false],
])("a shim's address with %j is live: %s", (change, isLive) => {
  const kernel = {
    facts: { bootId: 'now' },
    process: (pid: number) => ({ name: pid === 7 ? 'containerd-shim-runc-v2' : 'other' }),
  } as Kernel;
  expect(hasLiveShim(kernel, { shim: { pid: 7, port: 1, bootId: 'now', ...change } } as SandboxRecord)).toBe(isLive);
});

it('starts a shim that manages tasks, and kills them when it ends', async () => {
  const { process, kernel, settle, simulation } = await rootProcess();
  const shims = createShims(process, kernel, catalogWith());
  const sandbox = { id: 's', shim: await settle(shims.start('s', 'host')) } as SandboxRecord;
  const call = (method: string, request: object) => settle(shims.client(sandbox)!.call(`Task/${method}`, request));
  const seen: string[] = [];
  for (const containerId of ['kept', 'deleted']) await call('Create', taskRequest({ containerId }));
  await call('Delete', { containerId: 'deleted' });
  await expect(call('Start', { containerId: 'deleted' })).rejects.toThrow('task deleted: not found');
  shims.follow(
    sandbox,
    ({ state }) => seen.push(state),
    () => seen.push('lost'),
  );
  await simulation.run(10);
  await call('Start', { containerId: 'kept' });
  expect(shims.client(sandbox)).toBe(shims.client(sandbox));
  await settle(shims.end(sandbox));
  expect([shims.client(sandbox), kernel.processes().map(({ name }) => name)]).toEqual([undefined, ['test']]);
  await simulation.run(10);
  expect([...seen.slice(0, 2), seen.at(-1)]).toEqual(['created', 'running', 'lost']);
});
