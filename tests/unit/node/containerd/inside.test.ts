import { expect, it } from 'vitest';
import { appBench } from './app.ts';

it("compares containerd's records with the processes, also while containerd is down", async () => {
  const { sandbox, run, create, inspect, processes, machine, simulation } = await appBench();
  const { kernel } = machine;
  const states = () =>
    inspect().map(({ name, isRunning, containers }) => [name, isRunning, ...containers.map(({ state }) => state)].join(' '));
  expect(inspect()).toEqual([]);
  const web = await sandbox('web');
  await run(web, { command: ['exit', '3'] });
  for (let count = 0; count < 3; count++) await run(web);
  await create(web);
  await simulation.run(10);
  await create(await sandbox('db'));
  machine.signal('containerd', 'KILL');
  kernel.signal(processes('wait')[0]!.pid, 'STOP');
  kernel.signal(processes('wait')[1]!.pid, 'KILL');
  kernel.signal(processes('containerd-shim-runc-v2')[1]!.pid, 'KILL');
  await simulation.run(10);
  expect(states()).toEqual(['web true exited frozen exited running created', 'db false exited']);
  expect(inspect()[0]).toMatchObject({ ip: '10.244.1.2', containers: { 0: { exit: { code: 3, reason: 'Error' } } } });
});
