import { expect, it } from 'vitest';
import { createRpcClient, NO_CHECKPOINT, type Checkpoint, type Program } from '#host';
import { shim } from '../../../../src/node/containerd/shim.ts';
import { appBench, catalogWith, rootProcess, taskRequest } from './app.ts';

/** Greets each client on port 80, and echoes what it sends. */
const echo: Program = async ({ network }) => {
  await network.listen(80, { address: '127.0.0.1' }, async (connection) => {
    await connection.send('hello ');
    for (let message = await connection.receive(); message; message = await connection.receive()) await connection.send(message);
    connection.close();
  });
  return new Promise(() => undefined);
};

it("forwards a connection to a port on the pod's loopback address", async () => {
  const { sandbox, run, open, processes, simulation } = await appBench({ programs: { '/bin/wait': echo } });
  const podSandboxId = await sandbox();
  await run(podSandboxId);
  const { stream, received, done } = await open<{ data: Uint8Array }>(
    'Runtime/PortForward',
    { podSandboxId, port: 80 },
    { data: new TextEncoder().encode('world') },
  );
  stream.end();
  expect([await done(), received.map(({ data }) => new TextDecoder().decode(data)).join('')]).toEqual(['ended', 'hello world']);
  expect(await (await open('Runtime/PortForward', { podSandboxId, port: 81 })).done()).toContain(
    'failed to connect to localhost:81 inside namespace',
  );
  await simulation.run(10);
  expect(processes('socat')).toEqual([]);
});

it.each(['TERM', 'HUP'] as const)('ignores SIG%s', async (signal) => {
  const { sandbox, sandboxStatus, processes, machine, simulation } = await appBench();
  const podSandboxId = await sandbox();
  machine.kernel.signal(processes('containerd-shim-runc-v2')[0]!.pid, signal);
  await simulation.run(10);
  expect((await sandboxStatus(podSandboxId)).state).toBe('SANDBOX_READY');
});

it('tells a restarted containerd about a container that exited in the meantime', async () => {
  const { sandbox, run, status, processes, machine, restart } = await appBench();
  const containerId = await run(await sandbox());
  machine.signal('containerd', 'KILL');
  machine.kernel.signal(processes('wait')[0]!.pid, 'KILL');
  await restart();
  expect(await status(containerId)).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 137 });
});

it('resumes from a snapshot with its old arguments, port and tasks', async () => {
  const { machine, process, kernel, simulation, settle } = await rootProcess();
  const socket = { argv: ['-id', 's', '-netns', 'host'], port: 40_123 };
  const state = { containerId: 'c', pid: 5, state: 'running', exitCode: 0, startedAt: 1, exitedAt: 0 };
  const saved: Record<string, [string, unknown][]> = { requests: [['c', taskRequest()]], states: [['c', state]] };
  const entriesOf = (name: string) => new Map(saved[name]);
  const checkpoint = { ...NO_CHECKPOINT, isResumed: true, keep: () => socket, map: entriesOf, keepEach: entriesOf } as Checkpoint;
  machine.spawn((own) => shim(catalogWith())({ ...own, checkpoint }), { name: 'shim', privileged: true });
  await simulation.run(10);
  expect(kernel.processes().map(({ name, argv }) => [name, ...argv].join(' '))).toEqual(['test', 'shim -id s -netns host', 'wait']);
  const client = createRpcClient(process.network, process.clock, '127.0.0.1', socket.port);
  expect(await settle(client.call('Task/State', {}))).toMatchObject({ tasks: [{ containerId: 'c', state: 'running', startedAt: 1 }] });
});
