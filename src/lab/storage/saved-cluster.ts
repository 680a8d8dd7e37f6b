/** The contents of a saved cluster file, and their validation. The file is untrusted input. */
import type { management } from '#contracts';
import { MINORS } from '#releases';
import { checkBase64, isObject } from '#stdlib';
import { isKillercoda, workstationName, isMachineName, MAX_MACHINES, whySpecInvalid, withSupportedValues, type ClusterSpec } from '#spec';
import { LabError } from '#facts';
import { isDiskLatency } from './disk-latency.ts';
import type { SavedState } from './lab-store.ts';
import { migrateState } from './stored-format.ts';

/** Converts between JSON values and a file. */
export interface FileFormat {
  write(values: readonly unknown[]): Promise<Blob>;
  read(file: Blob): Promise<unknown[]>;
}

/** The JSON values in a saved cluster file: the lab's state, then one disk for each machine in the state's `plan`. */
export type SavedCluster = readonly [SavedState, ...management.DiskImage[]];

/** The name of the record set (key-value store) on a machine's disk that holds its file system. */
export const FILES = 'files';

/** The latest accepted clock time, so that certificates issued then still expire in a four-digit year. */
const WALL_MS_MAX = Date.UTC(9000, 0);
const INCARNATION_MAX = 2 ** 30;

type Check = (value: unknown) => boolean;

const text: Check = (value) => typeof value === 'string';
const like =
  (pattern: RegExp): Check =>
  (value) =>
    typeof value === 'string' && pattern.test(value);
const upTo =
  (most: number): Check =>
  (value) =>
    typeof value === 'number' && value >= 0 && value <= most;
const oneOf =
  (...choices: unknown[]): Check =>
  (value) =>
    choices.includes(value);
const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || check(value);
const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check);
const mapOf =
  (key: Check, check: Check): Check =>
  (value) =>
    isObject(value) && Object.entries(value).every(([name, each]) => name !== '__proto__' && key(name) && check(each));
const having =
  (fields: Record<string, Check>): Check =>
  (value) =>
    isObject(value) && Object.entries(fields).every(([name, check]) => check(value[name]));
const number: Check = Number.isFinite;
const machineName: Check = (value) => typeof value === 'string' && isMachineName(value);
const imageIds = mapOf(text, like(/^sha256:[0-9a-f]{64}$/));

const specFields = having({
  etcdMembers: number,
  addons: listOf(text),
  proxyMode: oneOf('iptables', 'ipvs', 'nftables'),
  runtime: oneOf('containerd', 'cri-o', 'cri-dockerd'),
  cloudProvider: oneOf('none', 'lab'),
  extraArgs: mapOf(text, mapOf(text, text)),
  etcd: having({ heartbeatMs: number, electionMs: number, quotaBytes: number }),
});

const STATE: Readonly<Record<keyof SavedState, Check>> = {
  spec: (value) => specFields(value) && whySpecInvalid(withSupportedValues(value as ClusterSpec)).length === 0,
  createdWallMs: upTo(WALL_MS_MAX),
  lastWallMs: upTo(WALL_MS_MAX),
  machines: mapOf(
    machineName,
    having({ power: oneOf('on', 'off'), incarnation: upTo(INCARNATION_MAX), ranBefore: optional(listOf(text)) }),
  ),
  plan: listOf(
    having({
      name: machineName,
      role: oneOf('control-plane', 'worker', 'etcd', 'load-balancer', 'workstation', 'host'),
      address: like(/^10\.0\.0\.(1?[1-9]|[1-9]\d|1\d\d|2[0-4]\d|25[0-4])$|^172\.30\.(1?[1-9]?\d|10\d|200)\.2$/),
      zone: like(/^(zone-[a-i])?$/),
      joins: oneOf(true, undefined),
      joinCommand: optional(text),
    }),
  ),
  removed: listOf(machineName),
  links: mapOf(
    like(/^[^>]+>[^>]+$/),
    having({ down: oneOf(true, false, undefined), latencyMs: optional(number), jitterMs: optional(number), loss: optional(number) }),
  ),
  disks: mapOf(machineName, oneOf('full', 'slow', 'read-only', 'corrupt-tail')),
  hasNoisyClient: oneOf(true, undefined),
  visitors: oneOf(undefined),
  builtImages: optional(having({ address: text, local: imageIds, pushed: imageIds })),
  diskLatencies: optional(mapOf(machineName, isDiskLatency)),
  certificates: optional(
    having({
      issuedWallMs: optional(number),
      checkedWallMs: mapOf(machineName, number),
      objectsCheckedWallMs: optional(number),
      faults: mapOf(machineName, oneOf('expiring', 'expired', 'healing')),
      sparesKubelets: oneOf(true, false, undefined),
    }),
  ),
};

const disk = having({
  batches: listOf(having({ log: text, firstIndex: Number.isSafeInteger, entries: listOf(text), meta: text })),
  records: listOf(having({ set: text, key: text, value: text })),
});
const fileFields = having({
  m: number,
  t: number,
  c: optional(text),
  l: optional(text),
  s: optional(having({ store: text })),
  b: optional((bytes) => text(checkBase64(bytes as string))),
});

/** Whether a stored file record is well formed. A malformed one would keep its machine from booting. */
function isFile(stored: string): boolean {
  try {
    return fileFields(JSON.parse(stored));
  } catch {
    return false;
  }
}

function requireValid(isValid: boolean, part: string): void {
  if (!isValid) throw new LabError({ what: 'file-unsound', part });
}

/** Validates and migrates a file's values. Throws a LabError that names the first invalid part. */
export function checkSaved([first, ...disks]: readonly unknown[]): SavedCluster {
  const given = isObject(first) ? first : {};
  const found = isObject(given.spec) && given.spec.kubernetesVersion;
  if (typeof found === 'string' && !oneOf(...MINORS)(found))
    throw new LabError({ what: 'file-release', found: found.slice(0, 20), known: MINORS });
  // The migrations read these two.
  requireValid(isObject(given.spec), 'spec');
  requireValid(Array.isArray(given.plan), 'plan');
  const migrated: Record<string, unknown> = migrateState(given as SavedState);
  for (const [name, check] of Object.entries(STATE)) requireValid(check(migrated[name]), name);
  const state = Object.fromEntries(Object.keys(STATE).map((name) => [name, migrated[name]])) as SavedState;
  const { plan, links } = state;
  const names = new Set(plan.map(({ name }) => name));
  const addresses = new Set(plan.map(({ address }) => address));
  requireValid(plan.length <= MAX_MACHINES && names.size === plan.length && addresses.size === plan.length, 'plan');
  // Killercoda's cluster has one control plane node in place of the workstation and the load balancer.
  const singles = isKillercoda(state.spec)
    ? ['control-plane']
    : ['workstation', ...(state.spec.controlPlanes > 0 ? ['load-balancer'] : [])];
  for (const single of singles) {
    const expected = isKillercoda(state.spec) ? workstationName(state.spec) : single;
    requireValid(names.has(expected) && plan.every(({ name, role }) => (name === expected) === (role === single)), 'plan');
  }
  requireValid(
    Object.keys(links)
      .flatMap((link) => link.split('>'))
      .every((name) => names.has(name)),
    'links',
  );
  requireValid(!state.builtImages || addresses.has(state.builtImages.address), 'builtImages');
  requireValid(disks.length === plan.length, 'disks');
  const images = disks as management.DiskImage[];
  for (const [at, image] of images.entries())
    requireValid(
      disk(image) && image.records.every(({ set, key, value }) => set !== FILES || (key.startsWith('/') && isFile(value))),
      plan[at]!.name,
    );
  return [state, ...images];
}

/** The limit on a saved cluster's uncompressed size. A small file could otherwise expand beyond the tab's memory. */
const MEBIBYTES_MAX = 256;

/** Throws a LabError if a saved cluster of this size is too large. */
export function requireSizeWithinLimit(bytes: number): void {
  if (bytes > MEBIBYTES_MAX * 1024 ** 2) throw new LabError({ what: 'file-too-large', mebibytes: MEBIBYTES_MAX });
}
