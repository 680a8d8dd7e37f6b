/** A process's exit codes, signals and events. machine.test.ts covers what a kill or a freeze does to its resources. */
import { expect, test } from 'vitest';
import { createPipe, FileError, idleProgram, readAll } from '#host';
import { oneMachine } from '../machines.ts';

test('an exit code keeps its low eight bits', async () => {
  const { settle, start } = await oneMachine();
  const { child, finish } = await start();
  finish(259);
  expect(await settle(child.exit)).toEqual({ code: 3 });
});

test.each([
  ['a bug', new Error('broken'), 2, /^panic: Error: broken\n/],
  ['a missing file', new FileError('ENOENT', '/config'), 1, /^app: \/config: no such file or directory\n$/],
])('%s crashes the program with a message', async (_, error, code, message) => {
  const { machine, settle } = await oneMachine();
  const { reader, writer } = createPipe();
  expect(await settle(machine.spawn(() => Promise.reject(error), { name: 'app', stderr: writer }).exit)).toEqual({ code });
  writer.close();
  expect(await readAll(reader)).toMatch(message);
});

test('a signal ends a process only while it has no handler', async () => {
  const { simulation, settle, start } = await oneMachine();
  const { child, process } = await start();
  let calls = 0;
  process.onSignal('INT', () => calls++);
  child.kill('INT');
  await simulation.run(1);
  expect([child.state, calls]).toEqual(['running', 1]);
  process.onSignal('INT', undefined);
  child.killGroup('INT');
  expect(await settle(child.exit)).toEqual({ code: 130, signal: 'INT' });
});

test('an idle process is listed under its title until its group is signaled', async () => {
  const { machine, simulation, settle, start } = await oneMachine();
  const { child, process } = await start();
  const idle = process.spawn(idleProgram, { name: 'app', title: 'app: worker' });
  await simulation.run(1);
  expect(machine.kernel.process(idle.pid)).toMatchObject({ title: 'app: worker', state: 'running', parentPid: child.pid });
  child.killGroup('TERM');
  expect(await settle(machine.kernel.wait(idle.pid))).toEqual({ code: 143, signal: 'TERM' });
});

test("a child's exit can still be awaited after it has ended", async () => {
  const { simulation, settle, start } = await oneMachine();
  const child = (await start()).process.spawn(async () => 7, { name: 'child' });
  await simulation.run(1);
  expect([child.state, await settle(child.exit)]).toEqual(['dead', { code: 7 }]);
});

test('a component reports each change of its state', async () => {
  const { machine, settle, start } = await oneMachine();
  const events: string[] = [];
  machine.kernel.onComponentEvent(({ type }) => void events.push(type));
  const { child } = await start({ component: 'etcd' });
  for (const signal of ['STOP', 'CONT', 'TERM'] as const) child.kill(signal);
  await settle(child.exit);
  expect(events).toEqual(['started', 'frozen', 'thawed', 'terminating', 'exited']);
});

test('exec changes the name and arguments in the process table', async () => {
  const { machine, start } = await oneMachine();
  const { process } = await start();
  const code = await process.exec(({ argv }) => Promise.resolve(argv.length), { name: 'sleep', argv: ['5'] });
  expect([code, machine.kernel.process(process.pid)]).toMatchObject([1, { name: 'sleep', argv: ['5'] }]);
});
