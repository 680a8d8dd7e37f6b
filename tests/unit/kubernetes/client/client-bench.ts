/** A REST client and an API in memory, over the simulated network. */
import { readKubeconfig, restClient, type RestClient } from '#client';
import type { Process } from '#host';
import { fakeCluster } from './fake-api.ts';

/** A process on the second machine and a client in it. */
export async function clientCluster(seed: string) {
  const fake = await fakeCluster(seed);
  let process: Process | undefined;
  fake.start((given) => {
    process = given;
    return new Promise(() => undefined);
  }, 'client');
  await fake.simulation.until(() => process !== undefined, 1_000, 'the client runs');
  const given = process!;
  const client: RestClient = restClient({
    network: given.network,
    clock: given.clock,
    files: given.files,
    config: readKubeconfig(given, '/kubeconfig'),
    userAgent: 'test/1',
  });
  const settled = <T>(promise: Promise<T>, limitMs = 120_000): Promise<T> => fake.simulation.settle(promise, limitMs, 'the answer');
  return { ...fake, process: given, client, settled };
}
