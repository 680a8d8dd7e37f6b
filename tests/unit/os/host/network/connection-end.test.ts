import { describe, expect, it } from 'vitest';
import { createHttpClient, listenHttp } from '#host';
import { boot, captive, newSimulation } from '../machines.ts';

describe('back-pressure', () => {
  it('makes the sender wait for a slow reader instead of growing a queue', async () => {
    const simulation = newSimulation();
    const a = await boot(simulation, 'a', 1);
    const b = await boot(simulation, 'b', 2);
    let produced = 0;
    b.spawn(
      async (process) => {
        async function* endless(): AsyncGenerator<string> {
          for (;;) {
            produced++;
            yield `line ${produced}\n`;
          }
        }
        await listenHttp(
          process.network,
          80,
          {},
          async () => ({ status: 200, headers: [], body: endless() }),
          () => undefined,
        );
        return new Promise(() => undefined);
      },
      { name: 'server' },
    );
    const { program, process } = captive();
    a.spawn(program, { name: 'client' });
    await simulation.run(1);
    const client = await process;
    const response = await simulation.settle(
      createHttpClient(client.network, client.clock, { address: '10.0.0.2', port: 80 }).request({ method: 'GET', path: '/', headers: [] }),
      100,
      'head',
    );
    await simulation.run(1_000);
    expect(produced).toBeLessThan(200);
    const iterator = response.chunks()[Symbol.asyncIterator]();
    for (let count = 0; count < 500; count++) await simulation.settle(iterator.next(), 100, 'chunk');
    await simulation.run(10);
    expect(produced).toBeGreaterThan(500);
    expect(produced).toBeLessThan(700);
  });
});
