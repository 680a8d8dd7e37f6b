/** kubeadm's membership operations on a stacked etcd cluster: list, check, add, promote and remove. */
import type { Pod } from '#api';
import { resources, type RestClient } from '#client';
import type { etcd } from '#contracts';
import { isEtcdError } from '#etcd/errors';
import { createRpcClient, NetworkError, resolvingNetwork, RpcError, type DialOptions, type Process } from '#host';
import { CommandError } from '../command-error.ts';
import { PKI_DIRECTORY } from '../pki.ts';

/** The retry interval and the overall timeout (kubeadm's etcdAPICall). */
const RETRY_MS = 500;
const RETRY_TIMEOUT_MS = 120_000;
const CALL_TIMEOUT_MS = 10_000;

const ENDPOINT_ANNOTATION = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';

/** Returns the etcd members' client URLs, from the annotations of their mirror pods. */
export async function etcdEndpoints(client: RestClient): Promise<string[]> {
  const { items } = await client.list(resources.pods, { namespace: 'kube-system', labelSelector: 'component=etcd,tier=control-plane' });
  return (items as Pod[]).flatMap(({ metadata }) => metadata.annotations?.[ENDPOINT_ANNOTATION]?.split(',') ?? []);
}

/** A client for etcd's membership API. Each call tries the endpoints in order until one responds. */
export interface EtcdMembers {
  list(): Promise<readonly etcd.Member[]>;
  /** Waits until every voting member answers, except the one named `exempt`. Rejects with CommandError after two minutes. */
  checkHealth(exempt: string | undefined): Promise<void>;
  /** Adds a learner, or returns the existing member with this peer URL. */
  addLearner(peerUrl: string): Promise<{ readonly member: etcd.Member; readonly members: readonly etcd.Member[] }>;
  /** Retries until the learner has caught up and etcd makes it a voting member. */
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

/** Creates a client for the `endpoints` URLs that authenticates with this machine's healthcheck-client certificate. */
export function etcdMembers(process: Process, endpoints: readonly string[], timeoutMs = RETRY_TIMEOUT_MS): EtcdMembers {
  const { clock, telemetry } = process;
  const options = dialOptions(process);
  const once = <Response>(method: string, request: unknown): Promise<Response> => callAny(process, options, endpoints, method, request);
  const requireAnswer = async ({ clientUrls }: etcd.Member): Promise<void> => {
    try {
      await callAny(process, options, clientUrls, 'Maintenance/Status', {});
    } catch (error) {
      if (!(error instanceof RpcError) && !(error instanceof NetworkError)) throw error;
      throw new CommandError(`failed to dial endpoint ${clientUrls.join(',')} with maintenance client: context deadline exceeded`);
    }
  };
  /** Retries until the timeout. `isDone` recognizes errors that mean the work is already done. */
  const withRetries = async <Response>(
    what: string,
    act: () => Promise<Response>,
    isDone: (error: Error) => boolean = () => false,
  ): Promise<Response | undefined> => {
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    for (;;) {
      try {
        return await act();
      } catch (error) {
        if (!(error instanceof Error)) throw error;
        if (isDone(error)) return undefined;
        if (clock.monotonicMs() >= deadlineMs) throw new CommandError(`${what}: ${error.message}`);
        telemetry.log('info', `[etcd] ${what}: ${error.message}. Will retry`);
      }
      await clock.sleep(RETRY_MS);
    }
  };
  const list = async (): Promise<readonly etcd.Member[]> =>
    (await once<etcd.MemberListResponse>('Cluster/MemberList', { linearizable: true })).members;
  return {
    list,
    async checkHealth(exempt) {
      await withRetries('etcd cluster is not healthy', async () => {
        // Skip members without a name: they have never started, so they have no client address yet.
        for (const member of await list())
          if (!member.isLearner && member.name !== '' && member.name !== exempt) await requireAnswer(member);
      });
    },
    async addLearner(peerUrl) {
      const present = (await withRetries('list members', list))!.find(({ peerUrls }) => peerUrls.includes(peerUrl));
      if (present) return { member: present, members: await list() };
      const added = await withRetries('add learner', () =>
        once<etcd.MemberListResponse & { member: etcd.Member }>('Cluster/MemberAdd', { peerUrls: [peerUrl], isLearner: true }),
      );
      return { member: added!.member, members: added!.members };
    },
    async promote(id) {
      const isVoter = async (): Promise<boolean> => (await list()).some((member) => member.id === id && !member.isLearner);
      if (await isVoter()) return;
      await withRetries(
        'promote learner',
        () => once('Cluster/MemberPromote', { id }),
        (error) => isEtcdError(error, 'notLearner'),
      );
    },
    async remove(id) {
      await withRetries(
        'remove member',
        () => once('Cluster/MemberRemove', { id }),
        (error) => isEtcdError(error, 'memberNotFound'),
      );
    },
  };
}
