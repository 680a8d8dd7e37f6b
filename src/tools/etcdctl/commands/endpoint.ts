/** `etcdctl endpoint`: status, health and hashkv of each endpoint, or with --cluster of every member. */
import type { EtcdClient } from '#etcd/client';
import { isEtcdError } from '#etcd/errors';
import { formatDuration } from '#stdlib';
import { EXIT, RequestError, type Command, type Context } from '../command.ts';
import { failureOf } from '../failure.ts';
import type { FlagSpec } from '../flags.ts';
import type { EndpointHash, EndpointHealth, EndpointStatus } from '../printers/index.ts';

const CLUSTER_FLAG: FlagSpec = {
  name: 'cluster',
  initial: 'false',
  type: 'bool',
  usage: 'contact every member, not just those in --endpoints',
};

/** Returns --endpoints or, with --cluster, every member's client URLs. Rejects if the members can't be listed. */
export async function selectedEndpoints({ flags, client, timeoutMs, endpoints }: Context): Promise<readonly string[]> {
  if (!flags.on('cluster')) return endpoints;
  const { members } = await client().memberList({ linearizable: true }, { timeoutMs });
  return members.flatMap(({ clientUrls }) => clientUrls);
}

/** Runs `act` and returns a description of its failure, or an empty string if it succeeds. */
async function failureMessageOf(act: () => Promise<unknown>, describeFailure: (failure: unknown) => Promise<string>): Promise<string> {
  try {
    await act();
    return '';
  } catch (failure) {
    return describeFailure(failure);
  }
}

/** Returns the health error for active alarms, or an empty string if there are none. */
async function alarmsAt(client: EtcdClient, timeoutMs: number): Promise<string> {
  let names = '';
  const failure = await failureMessageOf(
    async () => {
      const { alarms } = await client.alarm({ action: 'GET' }, { timeoutMs });
      names = alarms.map(({ alarm }) => `${alarm} `).join('');
    },
    () => Promise.resolve('Unable to fetch the alarm list'),
  );
  return failure || (names === '' ? '' : `Active Alarm(s): ${names}`);
}

async function healthOf({ client, timeoutMs, process }: Context, endpoint: string): Promise<EndpointHealth> {
  const startedMs = process.clock.monotonicMs();
  const own = client(endpoint);
  const error =
    (await failureMessageOf(
      () => own.range({ key: 'health' }, { timeoutMs }),
      // "Permission denied" counts as healthy, because this linearizable read needs a quorum before its permissions are checked.
      async (failure) => (isEtcdError(failure, 'permissionDenied') ? '' : failureOf(process, failure, endpoint)),
    )) || (await alarmsAt(own, timeoutMs));
  return { endpoint, isHealthy: error === '', took: formatDuration(process.clock.monotonicMs() - startedMs), error };
}

const health: Command = {
  name: 'endpoint health',
  usage: '[options]',
  summary: 'Test whether each endpoint can serve a request that needs a quorum',
  flags: [CLUSTER_FLAG],
  async run(context) {
    const { process, printer } = context;
    const list = await Promise.all((await selectedEndpoints(context)).map((endpoint) => healthOf(context, endpoint)));
    await process.stdout.write(printer.endpointHealth(list));
    const unhealthy = list.filter(({ isHealthy }) => !isHealthy);
    if (printer.format === 'simple')
      for (const { endpoint, error } of unhealthy)
        await process.stderr.write(`${endpoint} is unhealthy: failed to commit proposal: ${error}\n`);
    if (unhealthy.length > 0) throw new RequestError('unhealthy cluster');
  },
};

/** Queries each endpoint, and prints failures to standard error. */
async function queryEach<Answer>(
  context: Context,
  what: string,
  request: (endpoint: string) => Promise<Answer>,
): Promise<{ answers: Answer[]; hasFailed: boolean }> {
  const answers: Answer[] = [];
  let hasFailed = false;
  for (const endpoint of await selectedEndpoints(context)) {
    try {
      answers.push(await request(endpoint));
    } catch (failure) {
      hasFailed = true;
      await context.process.stderr.write(
        `Failed to get the ${what} of endpoint ${endpoint} (${await failureOf(context.process, failure, endpoint)})\n`,
      );
    }
  }
  return { answers, hasFailed };
}

const status: Command = {
  name: 'endpoint status',
  usage: '[options]',
  summary: "Show each endpoint's database size, Raft term and index, and whether it leads",
  flags: [CLUSTER_FLAG],
  async run(context) {
    const { process, printer, client, timeoutMs } = context;
    const { answers, hasFailed } = await queryEach(context, 'status', async (endpoint): Promise<EndpointStatus> => ({
      endpoint,
      status: await client(endpoint).status({}, { timeoutMs }),
    }));
    await process.stdout.write(printer.endpointStatus(answers));
    return hasFailed ? EXIT.error : 0;
  },
};

const hashKv: Command = {
  name: 'endpoint hashkv',
  usage: '[options]',
  summary: "Compute a checksum of each endpoint's data, to see whether the members agree",
  flags: [CLUSTER_FLAG, { name: 'rev', initial: '0', type: 'int', usage: 'stop at this revision instead of the latest' }],
  async run(context) {
    const { process, printer, client, timeoutMs, flags } = context;
    const revision = flags.number('rev');
    const { answers, hasFailed } = await queryEach(context, 'hash', async (endpoint): Promise<EndpointHash> => ({
      endpoint,
      hash: await client(endpoint).hashKv({ revision }, { timeoutMs }),
    }));
    await process.stdout.write(printer.endpointHash(answers));
    return hasFailed ? EXIT.error : 0;
  },
};

export const endpointCommands: readonly Command[] = [health, status, hashKv];
