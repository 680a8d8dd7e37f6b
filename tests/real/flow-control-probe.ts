/** Observes an API server's flow control from outside. The same code drives the real server and the lab's. */
import {
  AUTO_UPDATE,
  BURSTS,
  CONFIG_MAPS,
  LEVELS,
  LISTS,
  OBJECTS,
  PATHS,
  PLAIN_BURSTS,
  SCHEMAS,
  USERS,
  type Burst,
} from './flow-control-cases.ts';
import { fetchBody, isSuccess, mapOn, PATCH_TYPES, poll, type ApiRequest, type ApiResponse, type Server } from './server.ts';

const DUMP = '/debug/api_priority_and_fairness/dump_';
const SETTLE_MS = 2_000;
const STORED = { count: 220, bytes: 2_200 };

/** A number is a percentage of rejected requests, and may differ a little. A text has to be equal. */
export type Observations = Record<string, string | number>;

interface Stored {
  readonly metadata: { readonly name: string; readonly uid: string; readonly annotations?: Record<string, string> };
  readonly spec: { readonly matchingPrecedence?: number };
}

function sendAs(server: Server, user: string, request: ApiRequest): Promise<ApiResponse> {
  const [name = '', group] = user.split(' ');
  return server.send({ ...request, headers: { 'impersonate-user': name, ...(group ? { 'impersonate-group': group } : {}) } });
}

const textAt = async (server: Server, path: string): Promise<string> => String((await server.send({ path })).body.message);
const itemsAt = async (server: Server, path: string): Promise<Stored[]> => (await fetchBody<{ items: Stored[] }>(server, { path })).items;
const patchOf = (path: string, body: object): ApiRequest => ({ method: 'PATCH', contentType: PATCH_TYPES.merge, path, body });

/** Returns the flow control samples that match, without their common prefix. */
async function samples(server: Server, pattern: RegExp): Promise<Record<string, string>> {
  const all = [...(await textAt(server, '/metrics')).matchAll(/^apiserver_flowcontrol_(\S+) (\S+)$/gm)];
  return Object.fromEntries(
    all.map(([, name, value]) => [name!.replaceAll('"', ''), value!] as const).filter(([name]) => pattern.test(name)),
  );
}

async function setUp(server: Server, clientConfig: object, objects: readonly ApiRequest[]): Promise<void> {
  const create = (path: string, body: object): Promise<unknown> =>
    fetchBody(server, { method: 'POST', path, body: { metadata: { name: 'load' }, ...body } });
  await create('/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: ['noisy', 'quiet'].map((name) => ({ kind: 'User', name })),
  });
  const webhook = {
    name: 'slow.example.com',
    clientConfig,
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
    objectSelector: { matchExpressions: [{ key: 'hold', operator: 'Exists' }] },
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    timeoutSeconds: 30,
  };
  await create('/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', { webhooks: [webhook] });
  for (const request of objects) await fetchBody(server, request);
  await server.wait(SETTLE_MS);
}

async function classify(server: Server): Promise<Observations> {
  const objects = [...(await itemsAt(server, SCHEMAS)), ...(await itemsAt(server, LEVELS))];
  const nameOf = (uid: unknown): string => objects.find(({ metadata }) => metadata.uid === uid)?.metadata.name ?? 'none';
  const seen: Observations = {};
  for (const user of USERS) {
    for (const path of PATHS) {
      const { headers = {} } = await sendAs(server, user, { path });
      seen[`${user} gets ${path}`] = ['flowschema', 'prioritylevel']
        .map((kind) => nameOf(headers[`x-kubernetes-pf-${kind}-uid`]))
        .join(' ');
    }
  }
  return seen;
}

async function estimateLists(server: Server): Promise<Observations> {
  const body = { metadata: { generateName: 'stored-' }, data: { text: 'x'.repeat(STORED.bytes) } };
  await mapOn(server, 4, Array.from({ length: STORED.count }), () => fetchBody(server, { method: 'POST', path: CONFIG_MAPS, body }));
  await server.wait(3 * SETTLE_MS);
  const seen: Observations = {};
  let before = 0;
  for (const [level, query] of LISTS) {
    await sendAs(server, `quiet ${level}`, { path: `${CONFIG_MAPS}?${query}` });
    const sums = Object.values(await samples(server, /^work_estimated_seats_sum.*(listing|narrow)/));
    const total = sums.reduce((sum, value) => sum + Number(value), 0);
    seen[`seats at ${level} for ?${query}`] = String(total - before);
    before = total;
  }
  return seen;
}

async function sendBursts(server: Server, title: string, bursts: readonly Burst[]): Promise<Observations> {
  const results = bursts.map(async ({ user, count, holdMs }, index): Promise<Observations> => {
    await server.wait(index * 1_000);
    const body = { metadata: { name: 'held', labels: { hold: String(holdMs) } } };
    const request: ApiRequest = { method: 'POST', path: `${CONFIG_MAPS}?dryRun=All`, body };
    const responses = await Promise.all(Array.from({ length: count }, () => sendAs(server, user, request)));
    const refusals = responses
      .filter((response) => !isSuccess(response))
      .map(
        ({ code, headers = {}, body }) =>
          `${code} ${headers['content-type']}, retry after ${Number(headers['retry-after']) >= 1}: ${body.message}`,
      );
    return {
      [`${title} of ${user}: percent rejected`]: Math.round((100 * refusals.length) / count),
      [`${title} of ${user}: refusals`]: [...new Set(refusals)].join(),
    };
  });
  return Object.assign({}, ...(await Promise.all(results))) as Observations;
}

async function readDumps(server: Server): Promise<Observations> {
  const seen: Observations = {};
  for (const name of ['priority_levels', 'queues', 'requests', 'requests?includeRequestDetails=1']) {
    const lines = (await textAt(server, DUMP + name)).replace(/ +/g, ' ').split('\n');
    seen[`dump_${name}`] = lines[0]!;
    if (name === 'priority_levels') seen['dumped levels'] = lines.filter((line) => /^(no-seats|patient|queuing),/.test(line)).join('\n');
  }
  return seen;
}

/** Edits the default objects, and returns a function that waits for the server to correct them. */
async function editDefaults(server: Server): Promise<() => Promise<Observations>> {
  const seen: Observations = {};
  const spec = { matchingPrecedence: 950 };
  for (const [name, request] of Object.entries({
    'schema catch-all': patchOf(`${SCHEMAS}/catch-all`, { spec }),
    'schema exempt': patchOf(`${SCHEMAS}/exempt`, { spec }),
    'level catch-all': patchOf(`${LEVELS}/catch-all`, { spec: { limited: { lendablePercent: 5 } } }),
    'level exempt': patchOf(`${LEVELS}/exempt`, { spec: { exempt: { lendablePercent: 5 } } }),
  })) {
    const { code, body } = await server.send(request);
    seen[`editing the ${name}`] = `${code} ${String(body.message ?? '')
      .split(': ')
      .at(-1)}`;
  }
  const edits = { probes: 'true', 'system-nodes': 'false', 'system-node-high': null, 'tie-a': 'true', exempt: 'false' };
  for (const [name, value] of Object.entries(edits))
    await fetchBody(
      server,
      patchOf(`${SCHEMAS}/${name}`, { metadata: { annotations: { [AUTO_UPDATE]: value } }, ...(name === 'exempt' ? {} : { spec }) }),
    );
  await fetchBody(server, { method: 'DELETE', path: `${SCHEMAS}/kube-scheduler` });
  return async () => {
    await poll(server, async () => isSuccess(await server.send({ path: `${SCHEMAS}/kube-scheduler` })));
    await server.wait(SETTLE_MS);
    for (const { metadata, spec: kept } of await itemsAt(server, SCHEMAS))
      seen[`schema ${metadata.name} after the upkeep`] = `${kept.matchingPrecedence} ${metadata.annotations?.[AUTO_UPDATE] ?? 'unset'}`;
    return { ...seen, 'level exempt after the upkeep': JSON.stringify((await fetchBody(server, { path: `${LEVELS}/exempt` })).spec) };
  };
}

export async function probeFlowControl(server: Server, clientConfig: object): Promise<Observations> {
  await setUp(server, clientConfig, OBJECTS);
  // The exempt level's current limit follows the real server's requests to itself.
  const limits = await samples(server, /^(nominal|lower|upper|current(?!.*exempt))_limit_seats/);
  const classes = await classify(server);
  const awaitUpkeep = await editDefaults(server);
  const [bursts, lists] = await Promise.all([sendBursts(server, 'burst', BURSTS), server.wait(10_000).then(() => estimateLists(server))]);
  return {
    ...limits,
    ...classes,
    ...bursts,
    ...lists,
    'seats after borrowing': Object.values(await samples(server, /^current_limit_seats.*borrowing/)).join(),
    'reasons for rejections': Object.keys(await samples(server, /^rejected_requests_total/))
      .sort()
      .join('\n'),
    ...(await readDumps(server)),
    ...(await awaitUpkeep()),
  };
}

/** Probes a server that runs with --enable-priority-and-fairness=false. */
export async function probePlainLimits(server: Server, clientConfig: object): Promise<Observations> {
  await setUp(server, clientConfig, []);
  const { code, headers = {} } = await server.send({ path: `${DUMP}queues` });
  return {
    ...(await sendBursts(server, 'plain burst', PLAIN_BURSTS)),
    'plain dump': `${code} ${headers['x-kubernetes-pf-flowschema-uid'] ?? 'unclassified'}`,
    'plain default levels': String((await itemsAt(server, LEVELS)).length),
  };
}
