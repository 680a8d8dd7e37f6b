/** The machine: what kill and freeze mean for a process, its timers, promises, connections and disk work. */
// @covers src/os/host/index.ts
import { describe, expect, it } from 'vitest';
import { createHttpClient, createRpcClient, listenHttp, serveRpc, type Program } from '#host';
import { boot, captive, newSimulation } from '../machines.ts';

describe('a killed process', () => {
  it('never continues an await, not even in catch or finally', async () => {
    const simulation = newSimulation();
    const machine = await boot(simulation, 'a', 1);
    const trail: string[] = [];
    const child = machine.spawn(
      async (process) => {
        try {
          trail.push('before');
          await process.clock.sleep(100);
          trail.push('after');
        } catch {
          trail.push('catch');
        } finally {
          trail.push('finally');
        }
        return 0;
      },
      { name: 'sleeper' },
    );
    await simulation.run(50);
    child.kill('KILL');
    await simulation.run(500);
    expect(trail).toEqual(['before']);
    expect(await child.exit).toEqual({ code: 137, signal: 'KILL' });
  });

  it('killed between a disk write and its completion sends nothing, though the write may be durable', async () => {
    const simulation = newSimulation();
    const machine = await boot(simulation, 'a', 1);
    let acknowledged = false;
    const child = machine.spawn(
      async (process) => {
        await process.disk.log('wal').append(1, ['entry'], 'meta');
        acknowledged = true;
        return 0;
      },
      { name: 'etcd' },
    );
    await simulation.until(() => machine.counts().pendingPromises === 1, 10, 'the write is under way');
    child.kill('KILL');
    await simulation.run(1_000);
    expect(acknowledged).toBe(false);
    expect(machine.counts()).toEqual({ processes: 0, timers: 0, listeners: 0, connections: 0, pendingPromises: 0 });
  });

  it('leaves no timer, port, connection or promise behind, a hundred times over', async () => {
    const simulation = newSimulation();
    const a = await boot(simulation, 'a', 1);
    const b = await boot(simulation, 'b', 2);
    b.spawn(
      async (process) => {
        await listenHttp(
          process.network,
          80,
          {},
          () => new Promise(() => undefined),
          () => undefined,
        );
        return new Promise(() => undefined);
      },
      { name: 'server' },
    );
    await simulation.run(10);
    for (let round = 0; round < 100; round++) {
      const child = a.spawn(
        async (process) => {
          process.clock.every(10, () => undefined);
          await process.network.listen(8080, {}, () => undefined);
          const client = createHttpClient(process.network, process.clock, { address: '10.0.0.2', port: 80 });
          await Promise.all([
            client.request({ method: 'GET', path: '/', headers: [] }),
            process.disk.records('r').put({ a: 'b' }),
            process.files.sync(),
          ]);
          return 0;
        },
        { name: 'busy' },
      );
      await simulation.run(round % 7);
      child.kill('KILL');
      await simulation.run(5);
    }
    expect(a.counts()).toEqual({ processes: 0, timers: 0, listeners: 0, connections: 0, pendingPromises: 0 });
    await simulation.run(10);
    expect(b.counts().connections).toBe(0);
  });

  it('resets its connections at once, and new dials are refused', async () => {
    const simulation = newSimulation();
    const a = await boot(simulation, 'a', 1);
    const b = await boot(simulation, 'b', 2);
    const server = b.spawn(
      async (process) => {
        await process.network.listen(80, {}, () => undefined);
        return new Promise(() => undefined);
      },
      { name: 'server' },
    );
    const { program, process } = captive();
    a.spawn(program, { name: 'client' });
    await simulation.run(1);
    const client = await process;
    const connection = await simulation.settle(client.network.dial('10.0.0.2', 80), 1_000, 'dial');
    const received = connection.receive();
    server.kill('KILL');
    await expect(simulation.settle(received, 100, 'reset')).rejects.toThrow('connection reset by peer');
    await expect(simulation.settle(client.network.dial('10.0.0.2', 80), 100, 'refusal')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });
});

describe('a frozen process', () => {
  it('gets everything it missed, in order, when it thaws', async () => {
    const simulation = newSimulation();
    const machine = await boot(simulation, 'a', 1);
    const trail: string[] = [];
    const child = machine.spawn(
      async (process) => {
        for (const ms of [30, 10, 20]) process.clock.after(ms, () => trail.push(`${ms}`));
        await process.clock.sleep(40);
        trail.push('slept');
        return 0;
      },
      { name: 'sleeper' },
    );
    await simulation.run(5);
    child.kill('STOP');
    await simulation.run(1_000);
    expect(trail).toEqual([]);
    child.kill('CONT');
    await simulation.run(1);
    expect(trail).toEqual(['10', '20', '30', 'slept']);
  });
});

describe('a dead machine', () => {
  it('tells nobody: dials time out and an established call ends at its deadline', async () => {
    const simulation = newSimulation();
    const a = await boot(simulation, 'a', 1);
    const b = await boot(simulation, 'b', 2);
    b.spawn(
      async (process) => {
        await process.network.listen(2379, {}, (connection) =>
          serveRpc(connection, { unary: { 'Echo/Echo': async (request: unknown) => request } }),
        );
        return new Promise(() => undefined);
      },
      { name: 'server' },
    );
    const { program, process } = captive();
    a.spawn(program, { name: 'client' });
    await simulation.run(1);
    const client = await process;
    const rpc = createRpcClient(client.network, client.clock, '10.0.0.2', 2379);
    expect(await simulation.settle(rpc.call('Echo/Echo', { hello: 1 }), 100, 'echo')).toEqual({ hello: 1 });
    simulation.powerOff('b');
    const before = simulation.nowMs;
    await expect(simulation.settle(rpc.call('Echo/Echo', {}, { timeoutMs: 5_000 }), 10_000, 'deadline')).rejects.toMatchObject({
      code: 'DeadlineExceeded',
    });
    expect(simulation.nowMs - before).toBe(5_000);
    await expect(simulation.settle(client.network.dial('10.0.0.2', 2379, { timeoutMs: 3_000 }), 10_000, 'dial')).rejects.toMatchObject({
      code: 'ETIMEDOUT',
    });
  });

  it('keeps what was synced and loses what was not', async () => {
    const simulation = newSimulation();
    const machine = await boot(simulation, 'a', 1);
    machine.files.write('/etc/kept', 'kept');
    await simulation.settle(machine.files.sync(), 100, 'sync');
    machine.files.write('/etc/lost', 'lost');
    simulation.powerOff('a');
    const again = await boot(simulation, 'a', 1);
    expect(again.files.readText('/etc/kept')).toBe('kept');
    expect(again.files.stat('/etc/lost')).toBeUndefined();
  });
});

it('a machine that runs as many processes as it can starts no more of them, and goes on', async () => {
  const simulation = newSimulation('many');
  const machine = await boot(simulation, 'a', 1);
  const { program, process } = captive();
  machine.spawn(() => new Promise(() => undefined), { name: 'init' });
  machine.spawn(program, { name: 'shell' });
  const shell = await process;
  const sleeper: Program = () => new Promise(() => undefined);
  const startAll = (): void => {
    for (let started = 0; started < 3_000; started++) shell.spawn(sleeper, { name: 'sleeper' });
  };
  expect(startAll).toThrow('Resource temporarily unavailable');
  expect(machine.counts().processes).toBe(2_048);
  machine.spawn(() => Promise.resolve(0), { name: 'of the system' });
});
