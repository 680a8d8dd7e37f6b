// @covers src/os/host/snapshot/checkpoint.ts
import { expect, it } from 'vitest';
import { NO_CHECKPOINT, type Checkpoint, type Program } from '#host';
import { ShimTasks } from '../../../../src/node/containerd/shim-tasks.ts';
import { catalogWith, rootProcess, taskRequest } from './app.ts';

type Collection = Iterable<readonly [string, unknown]>;

/** Creates the tasks of a shim from a snapshot. `save` returns the next snapshot. */
async function shimFrom(snapshot = '{}') {
  const { process, kernel, simulation } = await rootProcess();
  const saved = JSON.parse(snapshot) as Record<string, Collection>;
  const lists = new Map<string, () => Collection>();
  const keepEach = (name: string, list: () => Collection) => (lists.set(name, list), new Map(saved[name]));
  const map = (name: string) => {
    const entries: Map<string, unknown> = keepEach(name, () => entries);
    return entries;
  };
  const seen: string[] = [];
  const count: Program = ({ argv: [name], files }) => {
    files.append('/data/runs', 'x');
    seen.push(`${name} ${files.readText('/data/runs')}`);
    return new Promise(() => undefined);
  };
  const checkpoint = { ...NO_CHECKPOINT, keepEach, map } as Checkpoint;
  const catalog = catalogWith({ programs: { '/bin/count': count }, volumes: ['/data'] });
  const tasks = new ShimTasks({ process: { ...process, checkpoint }, kernel, catalog, namespace: 'host', onChange: () => undefined });
  return { tasks, seen, simulation, save: () => JSON.stringify(Object.fromEntries([...lists].map(([name, list]) => [name, [...list()]]))) };
}

it('resumes the running tasks of a snapshot in their order, with their files and limits', async () => {
  const before = await shimFrom();
  for (const id of ['second', 'first', 'created', 'deleted'])
    before.tasks.create(taskRequest({ containerId: id, argv: ['count', id], security: { readOnlyRootFilesystem: id === 'first' } }));
  for (const id of ['first', 'second']) before.tasks.get(id)!.start();
  before.tasks.update(before.tasks.get('first')!, { containerId: 'first', cpuRequestMillis: 0, cpuLimitMillis: 500, memoryLimitBytes: 0 });
  before.tasks.delete('deleted');
  await before.simulation.run(10);
  expect(before.tasks.get('deleted')).toBeUndefined();

  const { tasks, seen, simulation, save } = await shimFrom(before.save());
  expect(save()).toBe(before.save());
  await tasks.resume();
  await simulation.run(10);
  expect(seen).toEqual(['first xx', 'second xx']);
  expect([...tasks.values()].map((task) => [task.request.containerId, task.state().state, task.request.cpuLimitMillis])).toEqual([
    ['created', 'created', undefined],
    ['first', 'running', 500],
    ['second', 'running', undefined],
  ]);
  tasks.delete('created');
  expect(save()).not.toContain('created');
});
