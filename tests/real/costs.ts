/**
 * Measures what requests cost a real API server and etcd, and compares that with the lab's tables. Pods give the cost of an object, and
 * large ConfigMaps that of a byte. CPU time depends on the processor, so only a large difference fails.
 */
import { API_COSTS, MIB } from '../../src/control-plane/apiserver/costs/constants.ts';
import { ETCD_COSTS } from '../../src/control-plane/etcd/costs.ts';
import { CostMeter, per, type Usage } from './cost-meter.ts';
import type { RealServer } from './real-server.ts';
import type { Report } from './report.ts';
import type { ApiRequest } from './server.ts';

/** The lab's figure may be this many times higher or lower. */
const TOLERANCE = 4;
const PODS = '/api/v1/namespaces/default/pods';
const MAPS = '/api/v1/namespaces/default/configmaps';
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/default/leases';
const POD_COUNT = 400;
const MAP_COUNT = 32;
const MAP_BYTES = MIB / 4;
const MAPS_MIB = (MAP_COUNT * MAP_BYTES) / MIB;
const WATCH_COUNT = 80;
const PARALLEL_LISTS = 12;
/** Before 1.34, a list at an exact revision is read from etcd. */
const fromEtcd = (revision: string): string => `resourceVersion=${revision}&resourceVersionMatch=Exact`;

/** These are small differences of large numbers, or depend on when Go collects garbage. They're shown but not judged. */
const NOISY = /scanMs|keyMs|sentBytesPerByte|api\.writeMs$|etcdReadMs/;

type Figures = Record<string, number>;

function newPod(index: number): ApiRequest {
  const amounts = { cpu: '100m', memory: '64Mi' };
  const container = {
    name: 'web',
    image: 'nginx:1.27',
    ports: [{ containerPort: 80 }],
    env: ['MODE', 'REGION', 'LEVEL'].map((name) => ({ name, value: 'example' })),
    resources: { requests: amounts, limits: amounts },
    readinessProbe: { httpGet: { path: '/', port: 80 } },
  };
  return {
    method: 'POST',
    path: PODS,
    body: { metadata: { name: `web-${index}`, labels: { app: 'web' } }, spec: { containers: [container] } },
  };
}

const newMap = (index: number): ApiRequest => ({
  method: 'POST',
  path: MAPS,
  body: { metadata: { name: `large-${index}` }, data: { text: 'x'.repeat(MAP_BYTES) } },
});

const newLease = (): ApiRequest => ({ method: 'POST', path: LEASES, body: { metadata: { generateName: 'lease-' } } });

async function measureWrites(meter: CostMeter, request: Usage): Promise<Figures> {
  const empty = await meter.liveBytes();
  const pod = await meter.cpuOf(POD_COUNT, newPod);
  const withPods = await meter.liveBytes();
  const large = per(MAP_BYTES / MIB, await meter.cpuOf(MAP_COUNT, newMap, 2), pod);
  const withMaps = await meter.liveBytes();
  const lease = await meter.cpuOf(600, newLease);
  const revision = await meter.revision();
  const watches = await Promise.all(
    Array.from({ length: WATCH_COUNT }, async () => (await meter.open({ path: `${LEASES}?watch=1&resourceVersion=${revision}` })).resume()),
  );
  const watched = await meter.cpuOf(300, newLease);
  const withWatches = await meter.liveBytes();
  for (const watch of watches) watch.close();
  return {
    'api.writeMs': lease.api - request.api,
    'api.podWriteMs': pod.api - request.api,
    'api.writeMsPerMiB': large.api,
    'api.eventMs': per(WATCH_COUNT, watched, lease).api,
    'api.watchBytes': (withWatches - (await meter.liveBytes())) / WATCH_COUNT,
    'api.storedObjectBytes': (withPods - empty) / POD_COUNT,
    'api.storedBytesPerByte': (withMaps - withPods) / MAPS_MIB / MIB,
    'etcd.writeMs': lease.etcd,
    'etcd.writeMsPerMiB': large.etcd,
  };
}

async function measureReads(meter: CostMeter, request: Usage): Promise<Figures> {
  const revision = await meter.revision();
  const read = (count: number, path: string, parallel?: number): Promise<Usage> => meter.cpuOf(count, () => ({ path }), parallel);
  const peak = async (path: string): Promise<Usage> =>
    per(PARALLEL_LISTS * MAPS_MIB * MIB, await meter.peakOf(() => read(2 * PARALLEL_LISTS, path, PARALLEL_LISTS)));
  const get = per(1, await read(1_000, `${PODS}/web-0`), request);
  const cachedPods = await read(40, `${PODS}?resourceVersion=0`, 2);
  const cachedMaps = await read(16, `${MAPS}?resourceVersion=0`, 1);
  const scanned = per(POD_COUNT, await read(1_000, `${PODS}?resourceVersion=0&labelSelector=app%3Dnone`), request);
  const cachedPeak = await peak(`${MAPS}?resourceVersion=0`);
  const storedPods = per(POD_COUNT, await read(40, `${PODS}?${fromEtcd(revision)}&labelSelector=app%3Dnone`, 2), request);
  const storedMaps = per(MAPS_MIB, await read(16, `${MAPS}?${fromEtcd(revision)}&labelSelector=app%3Dnone`, 1), request);
  const storedPeak = await peak(`${MAPS}?${fromEtcd(revision)}`);
  const initial = await read(20, `${PODS}?watch=1&resourceVersion=0&timeoutSeconds=2`, 20);
  return {
    podBytes: await meter.send({ path: `${PODS}/web-0` }),
    'api.etcdReadMs': get.api,
    'api.scanMs': scanned.api,
    'api.encodeMs': per(POD_COUNT, cachedPods, request).api,
    'api.encodeMsPerMiB': per(MAPS_MIB, cachedMaps, request).api,
    'api.decodeMs': storedPods.api,
    'api.decodeMsPerMiB': storedMaps.api,
    'api.initialEventMs': per(POD_COUNT, initial, request).api,
    'api.sentBytesPerByte': cachedPeak.api,
    'api.readBytesPerByte': storedPeak.api,
    'etcd.readMs': get.etcd,
    'etcd.keyMs': storedPods.etcd,
    'etcd.readMsPerMiB': storedMaps.etcd,
    'etcd.readBytesPerByte': storedPeak.etcd,
  };
}

/** The lab charges for an object's bytes and for a write's response separately, so the other figures must not include them. */
function withoutOverlap(raw: Figures): Figures {
  const podMiB = raw['podBytes']! / MIB;
  const less = (name: string, rate: string, amount: number): Figures => ({ [name]: raw[name]! - raw[rate]! * amount });
  return {
    ...raw,
    ...less('api.encodeMs', 'api.encodeMsPerMiB', podMiB),
    ...less('api.initialEventMs', 'api.encodeMsPerMiB', podMiB),
    ...less('api.decodeMs', 'api.decodeMsPerMiB', podMiB),
    ...less('etcd.keyMs', 'etcd.readMsPerMiB', podMiB),
    ...less('api.storedObjectBytes', 'api.storedBytesPerByte', podMiB * MIB),
    ...less('api.writeMsPerMiB', 'api.encodeMsPerMiB', 1),
    ...less('api.readBytesPerByte', 'api.sentBytesPerByte', 1),
  };
}

async function measureCosts(real: RealServer): Promise<Figures> {
  const meter = new CostMeter(real.sandbox);
  try {
    const request = await meter.cpuOf(2_000, () => ({ path: '/api/v1/namespaces/default?resourceVersion=0' }));
    const writes = await measureWrites(meter, request);
    return withoutOverlap({ 'api.requestMs': request.api, ...writes, ...(await measureReads(meter, request)) });
  } finally {
    meter.close();
  }
}

export async function reportCosts(real: RealServer): Promise<Report> {
  const tables: Record<string, Figures> = { api: API_COSTS, etcd: ETCD_COSTS };
  const rows = Object.entries(await measureCosts(real)).map(([name, measured]) => {
    const [table = '', figure = ''] = name.split('.');
    const lab = tables[table]?.[figure];
    const isFar = lab !== undefined && !NOISY.test(name) && !(measured > lab / TOLERANCE && measured < lab * TOLERANCE);
    const shown = String(Number(measured.toPrecision(3)));
    return { isFar, line: `${name.padEnd(24)} real ${shown.padEnd(10)} lab ${lab ?? '-'}${isFar ? '  DIFFERS' : ''}` };
  });
  return { isPassed: !rows.some(({ isFar }) => isFar), lines: rows.map(({ line }) => line) };
}
