/** kubeadm's membership operations on a stacked etcd cluster: list, check, add, promote and remove. */
import type { Pod } from '#api';
import { aggregateText, resources, type RestClient } from '#client';
import type { etcd } from '#contracts';
import { createRpcClient, NetworkError, resolvingNetwork, RpcError, type DialOptions, type Process } from '#host';
import { CommandError } from '../command-error.ts';
import { PKI_DIRECTORY } from '../pki.ts';
import { NotYet, withContext, type Waiter } from '../waiter.ts';

const CALL_TIMEOUT_MS = 2_000;

const ENDPOINT_ANNOTATION = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';

/** Waits until the API server lists an etcd mirror pod, and returns the members' client URLs from the pods' annotations. */
export const awaitEtcdEndpoints = (waiter: Waiter, client: RestClient): Promise<string[]> =>
  waiter.until({ limit: 'kubernetesAPICall', failure: 'could not retrieve the list of etcd endpoints', level: 4 }, async () => {
    const { items } = await client.list(resources.pods, { namespace: 'kube-system', labelSelector: 'component=etcd,tier=control-plane' });
    const endpoints = (items as Pod[]).flatMap(({ metadata }) => metadata.annotations?.[ENDPOINT_ANNOTATION]?.split(',') ?? []);
    if (endpoints.length === 0) throw new NotYet('found no etcd pods');
    return endpoints;
  });

/** A client for etcd's membership API. Each call tries the endpoints in order until one responds. */
export interface EtcdMembers {
  list(): Promise<readonly etcd.Member[]>;
  /** Returns the client URLs of the voting members that have started, except the one named `exempt`. */
  voterEndpoints(exempt?: string): Promise<string[]>;
  /** Rejects with CommandError unless a majority of `voters` is healthy, or all. Each one that doesn't answer takes the whole timeout. */
  checkHealth(voters: readonly string[], needsAll?: boolean): Promise<void>;
  /** Repeats that check until it passes. */
  awaitAvailable(voters: readonly string[], attempts: number, intervalMs: number): Promise<void>;
  /** Adds a learner, or returns the existing member with this peer URL. */
  addLearner(peerUrl: string): Promise<{ readonly member: etcd.Member; readonly members: readonly etcd.Member[] }>;
  /** Waits until the learner has started, and then until it has caught up and etcd makes it a voting member. */
  promote(id: string): Promise<void>;
  remove(id: string): Promise<void>;
}

function dialOptions({ files, crypto }: Process): DialOptions {
  const read = (name: string): string => files.readText(`${PKI_DIRECTORY}/etcd/${name}`);
  return {
    rootCas: crypto.certificatesFromPem(read('ca.crt')),
    identity: { chain: crypto.certificatesFromPem(read('healthcheck-client.crt')), key: crypto.keyFromPem(read('healthcheck-client.key')) },
    timeoutMs: CALL_TIMEOUT_MS,
  };
}

/** Calls the first of `endpoints` that can be reached. */
async function callAny<Response>(
  process: Process,
  options: DialOptions,
  endpoints: readonly string[],
  method: string,
  request: unknown,
): Promise<Response> {
  let failure: unknown = new CommandError('could not retrieve the list of etcd endpoints');
  for (const endpoint of endpoints) {
    const [, address = '', port = '2379'] = /^https?:\/\/([^:/]+):?(\d*)/.exec(endpoint) ?? [];
    const client = createRpcClient(resolvingNetwork(process), process.clock, address, Number(port), options);
    try {
      return await client.call<Response>(method, request, { timeoutMs: CALL_TIMEOUT_MS });
    } catch (error) {
      if (!(error instanceof RpcError) && !(error instanceof NetworkError)) throw error;
      failure = error;
      // Try the next endpoint only if this one was unavailable or timed out.
      if (error instanceof RpcError && error.code !== 'Unavailable' && error.code !== 'DeadlineExceeded') break;
    } finally {
      client.close();
    }
  }
  throw failure;
}

/** Returns why a member isn't healthy, or undefined if it is. */
async function problemOf(waiter: Waiter, options: DialOptions, endpoint: string): Promise<string | undefined> {
  try {
    const { errors } = await waiter.until({ limit: 'etcdAPICall', note: `Failed to get etcd status for ${endpoint}` }, () =>
      callAny<etcd.StatusResponse>(waiter.process, options, [endpoint], 'Maintenance/Status', {}),
    );
    return errors.length === 0 ? undefined : `member ${endpoint} is not healthy: ${errors.join(',')}`;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return `the status of member ${endpoint} is not available: ${error.message}`;
  }
}

async function requireQuorum(waiter: Waiter, options: DialOptions, voters: readonly string[], needsAll = false): Promise<void> {
  const problems: string[] = [];
  for (const endpoint of voters) {
    const problem = await problemOf(waiter, options, endpoint);
    if (problem !== undefined) problems.push(problem);
  }
  if (problems.length === 0) return;
  const hasQuorum = problems.length < voters.length / 2;
  await waiter.log(1, `[etcd] cluster has quorum: ${hasQuorum}; some members are not healthy: ${aggregateText(problems)}`);
  if (!hasQuorum || needsAll) throw new NotYet(aggregateText(problems));
}

/** Creates a client for the `endpoints` URLs that authenticates with this machine's healthcheck-client certificate. */
export function etcdMembers(waiter: Waiter, endpoints: readonly string[]): EtcdMembers {
  const options = dialOptions(waiter.process);
  const call = <Response>(method: string, request: unknown): Promise<Response> =>
    callAny(waiter.process, options, endpoints, method, request);
  const list = async (): Promise<readonly etcd.Member[]> =>
    (await call<etcd.MemberListResponse>('Cluster/MemberList', { linearizable: true })).members;
  const sync = (): Promise<readonly etcd.Member[]> =>
    waiter.until({ limit: 'etcdAPICall', note: 'Failed to sync etcd endpoints', failure: 'error syncing endpoints with etcd' }, list);
  // Each attempt at a change lists the members first, because an earlier attempt may have succeeded without a response.
  return {
    list: sync,
    async voterEndpoints(exempt) {
      const voters = (await sync()).filter(({ isLearner, name }) => !isLearner && name !== exempt);
      return voters.flatMap(({ clientUrls }) => clientUrls);
    },
    checkHealth: (voters, needsAll) => withContext('etcd cluster is not healthy', requireQuorum(waiter, options, voters, needsAll)),
    async awaitAvailable(voters, attempts, intervalMs) {
      try {
        await waiter.until({ limit: { attempts }, intervalMs }, () => requireQuorum(waiter, options, voters));
      } catch (error) {
        throw error instanceof CommandError ? new CommandError('timeout waiting for etcd cluster to be available') : error;
      }
    },
    addLearner: (peerUrl) =>
      waiter.until({ limit: 'etcdAPICall', note: 'Failed to add etcd member' }, async () => {
        const members = await list();
        const member = members.find(({ peerUrls }) => peerUrls.includes(peerUrl));
        return member ? { member, members } : call('Cluster/MemberAdd', { peerUrls: [peerUrl], isLearner: true });
      }),
    async promote(id) {
      const find = async (): Promise<etcd.Member | undefined> => (await list()).find((member) => member.id === id);
      await waiter.until({ limit: 'etcdAPICall', note: '[etcd] Waiting for a learner to start', level: 1 }, async () => {
        // A member gets its name when it first starts.
        if (!(await find())?.name) throw new NotYet(`the etcd member ${id} is not started`);
      });
      await waiter.until({ limit: 'etcdAPICall', note: `[etcd] Promoting the learner ${id} failed` }, async () => {
        if ((await find())?.isLearner !== false) await call('Cluster/MemberPromote', { id });
      });
    },
    remove: (id) =>
      waiter.until({ limit: 'etcdAPICall', note: 'Failed to remove etcd member' }, async () => {
        if ((await list()).some((member) => member.id === id)) await call('Cluster/MemberRemove', { id });
      }),
  };
}
