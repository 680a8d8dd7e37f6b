/** An API server on an etcd in memory and a clock turned by hand, and ways to ask it things. */
import {
  createCrypto,
  createMetrics,
  NO_CHECKPOINT,
  seededRandom,
  type BodyChunk,
  type Certificate,
  type HttpAnswer,
  type IncomingRequest,
  type Capacity,
  type Checkpoint,
  type Process,
} from '#host';
import type { etcd } from '#contracts';
import { loadRegexps } from '#stdlib';
import { CURRENT, releaseNamed } from '#releases';
import { createApiServer, type ApiServer } from '../../../../../src/control-plane/apiserver/server.ts';
import { defaultConfig, type ApiServerConfig } from '../../../../../src/control-plane/apiserver/config.ts';
import type { ApiServerOptions, KubeletConnector } from '../../../../../src/control-plane/apiserver/core.ts';
import { createManualClock, settle, type ManualClock } from './manual-clock.ts';
import { createMemoryEtcd, type MemoryEtcd } from './memory-etcd.ts';
import { loadingOnce } from '../../../../../src/os/host/machine/lazy-loading.ts';
import { loadChecks } from '../../../../../src/control-plane/apiserver/load-checks.ts';
import { loadEndpoints } from '../../../../../src/control-plane/apiserver/subresources/index.ts';
import { loadProtobuf } from '../../../../../src/control-plane/apiserver/media-types.ts';

export interface ApiRequest {
  method?: string;
  path: string;
  headers?: Record<string, string | string[]>;
  body?: unknown;
  /** Common name and groups of a client certificate; null for none. */
  as?: { name: string; groups: string[] } | null;
}
export interface ApiResponse {
  status: number;
  headers: [string, string][];
  text: string;
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  json: any;
  header(name: string): string | undefined;
}
export interface Watching {
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  events: any[];
  readonly isOver: boolean;
  cancel(): void;
}
export interface Lab {
  server: ApiServer;
  etcd: MemoryEtcd;
  clock: ManualClock;
  logs: string[];
  ask(ask: ApiRequest): Promise<ApiResponse>;
  answer(ask: ApiRequest): Promise<HttpAnswer>;
  watch(ask: ApiRequest): Promise<Watching>;
}

const load = loadingOnce((importer) => importer());

export const admin = { name: 'kubernetes-admin', groups: ['system:masters'] };

function certificateOf(as: { name: string; groups: string[] }): Certificate {
  return {
    der: new TextEncoder().encode(as.name),
    serial: '1',
    subject: { commonName: as.name, organizations: as.groups },
    issuer: { commonName: 'kubernetes', organizations: [] },
    notBeforeMs: 0,
    notAfterMs: Infinity,
    publicKey: new Uint8Array(65),
    isCa: false,
    usages: ['client auth'],
    dnsNames: [],
    ipAddresses: [],
  };
}

export function requestOf(ask: ApiRequest, signal: AbortSignal): IncomingRequest {
  const as = ask.as === undefined ? admin : ask.as;
  const bytes = ask.body instanceof Uint8Array ? ask.body : undefined;
  const body = ask.body === undefined || bytes ? '' : typeof ask.body === 'string' ? ask.body : JSON.stringify(ask.body);
  const headers: [string, string][] = [];
  for (const [name, value] of Object.entries(ask.headers ?? {}))
    for (const each of [value].flat()) headers.push([name.toLowerCase(), each]);
  if (!headers.some(([name]) => name === 'user-agent')) headers.push(['user-agent', 'oracle/1.0']);
  if (body && !headers.some(([name]) => name === 'content-type')) headers.push(['content-type', 'application/json']);
  return {
    method: ask.method ?? 'GET',
    path: ask.path,
    headers,
    signal,
    peer: { address: '10.0.0.1', port: 50000, certificate: as ? certificateOf(as) : undefined },
    async text(maxBytes = Infinity) {
      if (body.length > maxBytes) throw new RangeError(`the body is larger than ${maxBytes} bytes`);
      return body;
    },
    async *chunks(): AsyncGenerator<BodyChunk> {
      yield bytes ?? body;
    },
  };
}

async function textOf(answer: HttpAnswer): Promise<string> {
  if (answer.body === undefined) return '';
  if (typeof answer.body === 'string') return answer.body;
  if (answer.body instanceof Uint8Array) return new TextDecoder().decode(answer.body);
  let text = '';
  for await (const chunk of answer.body) text += typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk);
  return text;
}

interface LabOptions {
  config?: Partial<ApiServerConfig>;
  etcd?: MemoryEtcd;
  clock?: ManualClock;
  kubelets?: KubeletConnector;
  connect?: ApiServerOptions['connect'];
  /** An auditor on the lab's clock. */
  audit?: (nowMs: () => number) => ApiServerOptions['audit'];
  seed?: string;
  started?: boolean;
  readonly capacity?: Capacity;
  readonly load?: Process['load'];
  /** Any other options of the server. */
  readonly server?: Partial<ApiServerOptions>;
}

const DEFAULT_OBJECT_KEYS = /^\/registry\/(\w*role\w*|priority\w+|flowschemas|namespaces|apiregistration\.k8s\.io)\//;
const DEFAULT_OBJECT_HOOKS = [
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'priority-and-fairness-config-producer',
];
const afterDefaultObjects: Checkpoint = {
  ...NO_CHECKPOINT,
  map: <T>() => new Map(DEFAULT_OBJECT_HOOKS.map((hook) => [hook, true as T])),
};
let defaultObjects: Promise<etcd.RequestOp[]> | undefined;

async function recordDefaultObjects(): Promise<etcd.RequestOp[]> {
  const { etcd } = await createLab({ seed: 'default objects' });
  const keys = etcd.keys().filter((key) => DEFAULT_OBJECT_KEYS.test(key));
  return keys.map((key) => ({ put: { key, value: etcd.value(key)! } }));
}

/** Starts a server. Creating the default objects is slow, so they're copied from an earlier server unless the test sets an etcd or a release. */
export async function startLab(options: LabOptions = {}): Promise<Lab> {
  if (options.etcd || options.config?.release || options.started === false) return createLab(options);
  const clock = options.clock ?? createManualClock();
  const etcd = createMemoryEtcd(clock);
  await etcd.txn({ compare: [], success: await (defaultObjects ??= recordDefaultObjects()), failure: [] });
  return createLab({ ...options, clock, etcd, server: { checkpoint: afterDefaultObjects, ...options.server } });
}

/** The fastest server. It runs no post-start hooks or controllers, and has only the namespace `default` with its ServiceAccount. */
export async function startBareLab(options: LabOptions = {}): Promise<Lab> {
  const lab = await createLab({ ...options, started: false });
  await lab.server.core.caches.startAll();
  for (const path of ['/api/v1/namespaces', '/api/v1/namespaces/default/serviceaccounts'])
    await lab.ask({ method: 'POST', path, body: { metadata: { name: 'default' } } });
  return lab;
}

async function createLab(options: LabOptions): Promise<Lab> {
  const clock = options.clock ?? createManualClock();
  const etcd = options.etcd ?? createMemoryEtcd(clock);
  const random = seededRandom(options.seed ?? 'apiserver-test');
  const crypto = createCrypto(random.fork('crypto'));
  const key = crypto.generateKey();
  const logs: string[] = [];
  // The manual clock doesn't wait for code, so all of it is loaded first.
  await Promise.all([load(loadChecks), load(loadEndpoints), load(loadProtobuf), load(loadRegexps)]);
  const server = createApiServer({
    config: {
      ...defaultConfig,
      release: releaseNamed(CURRENT),
      advertiseAddress: '10.0.0.11',
      signingKey: key,
      verificationKeys: [key.publicKey],
      ...options.config,
    },
    etcd,
    clock,
    random,
    crypto,
    metrics: createMetrics(),
    capacity: options.capacity ?? { spendCpu: () => undefined, holdMemory: () => () => undefined },
    load: options.load ?? load,
    ...(options.kubelets ? { kubelets: options.kubelets } : {}),
    ...(options.connect ? { connect: options.connect } : {}),
    ...(options.audit ? { audit: options.audit(() => clock.wallMs()) } : {}),
    log: (level, message) => logs.push(`${level} ${message}`),
    ...options.server,
  });
  if (options.started !== false) await server.start();
  const answer = (ask: ApiRequest): Promise<HttpAnswer> => server.handler(requestOf(ask, new AbortController().signal));
  return {
    server,
    etcd,
    clock,
    logs,
    answer,
    async ask(ask) {
      const got = await answer(ask);
      const text = await textOf(got);
      let json: unknown;
      try {
        json = JSON.parse(text);
      } catch {
        json = undefined;
      }
      const headers = got.headers.map(([name, value]): [string, string] => [name, value]);
      return { status: got.status, headers, text, json, header: (name) => headers.find(([each]) => each === name)?.[1] };
    },
    async watch(ask) {
      const aborter = new AbortController();
      const got = await server.handler(requestOf(ask, aborter.signal));
      const events: unknown[] = [];
      let isOver = false;
      void (async () => {
        const chunks = typeof got.body === 'string' ? [got.body] : (got.body as AsyncIterable<string>);
        for await (const chunk of chunks) for (const line of String(chunk).split('\n')) if (line) events.push(JSON.parse(line));
        isOver = true;
      })();
      await settle();
      return {
        events,
        get isOver() {
          return isOver;
        },
        cancel: () => aborter.abort(),
      };
    },
  };
}

/** Pods need the default ServiceAccount, and no controller runs here to create it. */
export async function startLabWithAccount(options?: Parameters<typeof startLab>[0]): Promise<Lab> {
  const lab = await startLab(options);
  const body = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } };
  const { status, text } = await lab.ask({ method: 'POST', path: '/api/v1/namespaces/default/serviceaccounts', body });
  if (status !== 201) throw new Error(text);
  return lab;
}

export { settle };
