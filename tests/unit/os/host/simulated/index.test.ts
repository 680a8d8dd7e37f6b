/** The simulation's faults, and that a seed makes it repeatable. */
// @covers src/os/host/network/network-card.ts
import { describe, expect, it } from 'vitest';
import { DiskError, NetworkError } from '#host';
import { boot, captive, newSimulation } from '../machines.ts';

describe('a partition', () => {
  it('stalls connections and delivers in order once healed', async () => {
    const simulation = newSimulation();
    const a = await boot(simulation, 'a', 1);
    const b = await boot(simulation, 'b', 2);
    const got: unknown[] = [];
    b.spawn(
      async (process) => {
        await process.network.listen(80, {}, (connection) => {
          const read = async (): Promise<void> => {
            for (let message = await connection.receive(); message !== undefined; message = await connection.receive()) got.push(message);
          };
          void read();
        });
        return new Promise(() => undefined);
      },
      { name: 'server' },
    );
    const { program, process } = captive();
    a.spawn(program, { name: 'client' });
    await simulation.run(1);
    const connection = await simulation.settle((await process).network.dial('10.0.0.2', 80), 100, 'dial');
    simulation.partition(['a'], ['b']);
    for (const text of ['1', '2', '3']) await connection.send(text);
    await simulation.run(5_000);
    expect(got).toEqual([]);
    simulation.heal();
    await simulation.run(1);
    expect(got).toEqual(['1', '2', '3']);
  });
});

describe('a full disk', () => {
  it('refuses writes with a named error and takes them again afterwards', async () => {
    const simulation = newSimulation();
    const machine = await boot(simulation, 'a', 1);
    simulation.disk('a').setFault('full');
    machine.files.write('/etc/x', '1');
    await expect(simulation.settle(machine.files.sync(), 100, 'sync')).rejects.toBeInstanceOf(DiskError);
    simulation.disk('a').setFault('none');
    await simulation.settle(machine.files.sync(), 100, 'sync');
  });
});

it('gives the same trace hash for the same seed', async () => {
  const run = async (): Promise<string> => {
    const simulation = newSimulation('trace');
    const a = await boot(simulation, 'a', 1);
    await boot(simulation, 'b', 2);
    a.spawn(
      async (process) => {
        process.clock.every(10, () => void process.disk.log('l').append(1, [String(process.random.next())], ''));
        await process.network.dial('10.0.0.2', 80).catch((error: unknown) => expect(error).toBeInstanceOf(NetworkError));
        return new Promise(() => undefined);
      },
      { name: 'x' },
    );
    await simulation.run(500);
    return simulation.trace.value;
  };
  expect(await run()).toBe(await run());
});
