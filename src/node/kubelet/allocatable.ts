/** Computes a node's eviction thresholds and allocatable resources. Pure. */
import { maybeParseQuantity, milliValue, quantityValue } from '#apimachinery';
import type { MachineFacts } from '#host';
import { tryParseDuration } from '#stdlib';
import { EVICTION_HARD } from './configuration-defaults.ts';
import type { Shortage, Threshold } from './eviction/thresholds.ts';
import type { NodeFacts } from './field-values.ts';
import type { ConfigurationFile } from './flag-fields.ts';

type Capacity = Pick<MachineFacts, 'cpus' | 'memoryBytes' | 'storageBytes'>;
type Warn = (message: string) => void;

/** The resource that each eviction signal measures. nodefs and imagefs are the same, because the node has only one file system. */
const SHORTAGES: Readonly<Record<string, Shortage>> = {
  'memory.available': 'memory',
  'nodefs.available': 'ephemeral-storage',
  'imagefs.available': 'ephemeral-storage',
};
/** The default thresholds of the signals that the lab measures. */
const DEFAULT_HARD = Object.freeze(Object.fromEntries(Object.keys(SHORTAGES).map((signal) => [signal, EVICTION_HARD[signal]!])));
const UNMEASURED_SIGNALS = /^((node|image|container)fs\.inodesFree|(containerfs|pid|allocatableMemory)\.available)$/;
const BAD_QUANTITY = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";

const failure = (reason: string): Error => new Error(`failed to run Kubelet: ${reason}`);
const mapOf = (value: unknown): Readonly<Record<string, string>> => (value ?? {}) as Record<string, string>;

/** Converts an eviction threshold, either a quantity or a percentage, to bytes. 0% and 100% turn it off. */
function bytesOf(signal: string, value: string, capacityBytes: number): number {
  if (!value.endsWith('%')) {
    if (!maybeParseQuantity(value)) throw failure(BAD_QUANTITY);
    if (quantityValue(value) <= 0) throw failure(`eviction threshold ${signal} must be positive: ${value}`);
    return quantityValue(value);
  }
  const percent = Number(value.slice(0, -1) || NaN);
  if (Number.isNaN(percent)) throw failure(`strconv.ParseFloat: parsing "${value.slice(0, -1)}": invalid syntax`);
  if (percent < 0 || percent > 100)
    throw failure(`eviction percentage threshold ${signal} must be ${percent < 0 ? '>= 0' : '<= 100'}%: ${value}`);
  return value === '100%' ? 0 : Math.ceil((capacityBytes * percent) / 100);
}

function graceMsOf(signal: string, file: ConfigurationFile): number {
  const period = mapOf(file['evictionSoftGracePeriod'])[signal];
  if (period === undefined) throw failure(`grace period must be specified for the soft eviction threshold ${signal}`);
  const ms = tryParseDuration(period);
  if (ms === undefined) throw failure(`time: invalid duration "${period}"`);
  return ms;
}

/** The hard and soft thresholds. Setting one hard threshold drops the other defaults. Throws an Error with the kubelet's text. */
export function thresholdsOf(file: ConfigurationFile, capacity: Capacity, warn: Warn): Threshold[] {
  const hasDefaults = !file['evictionHard'] || file['mergeDefaultEvictionSettings'] === true;
  const read = (values: Readonly<Record<string, string>>, isSoft: boolean): Threshold[] =>
    Object.entries(values).flatMap(([signal, value]) => {
      const shortage = Object.hasOwn(SHORTAGES, signal) ? SHORTAGES[signal] : undefined;
      if (!shortage && !UNMEASURED_SIGNALS.test(signal)) throw failure(`unsupported eviction signal ${signal}`);
      const bytes = bytesOf(signal, value, shortage === 'memory' ? capacity.memoryBytes : capacity.storageBytes);
      if (bytes === 0) return [];
      const grace = isSoft ? { graceMs: graceMsOf(signal, file) } : {};
      if (shortage) return [{ signal, shortage, bytes, ...grace }];
      warn(`The eviction signal ${signal} has no effect in this lab`);
      return [];
    });
  return [...read({ ...(hasDefaults && DEFAULT_HARD), ...mapOf(file['evictionHard']) }, false), ...read(mapOf(file['evictionSoft']), true)];
}

/** Subtracts kubeReserved, systemReserved and the hard eviction thresholds from the capacity. Throws the real kubelet's errors. */
export function allocatableOf(
  file: ConfigurationFile,
  capacity: Capacity,
  thresholds: readonly Threshold[],
  warn: Warn,
): NodeFacts['allocatable'] {
  const reservations = [file['kubeReserved'], file['systemReserved']].flatMap((each) => Object.entries(mapOf(each)));
  for (const [name, value] of reservations) {
    if (!['cpu', 'memory', 'ephemeral-storage', 'pid'].includes(name)) throw failure(`cannot reserve "${name}" resource`);
    if (!maybeParseQuantity(value)) throw failure(`failed to parse quantity "${value}" for "${name}" resource: ${BAD_QUANTITY}`);
    if (milliValue(value) < 0) throw failure(`resource quantity for "${name}" cannot be negative: ${value}`);
    if (name === 'pid') warn('Reserving process IDs has no effect in this lab');
  }
  const remaining = (resource: string, total: number, signal?: string): number => {
    const amountOf = resource === 'cpu' ? milliValue : quantityValue;
    const threshold = thresholds.find((each) => each.signal === signal && each.graceMs === undefined)?.bytes ?? 0;
    const reserved = reservations.reduce((sum, [name, value]) => sum + (name === resource ? amountOf(value) : 0), threshold);
    if (reserved <= total) return total - reserved;
    throw new Error(
      `Failed to start ContainerManager: invalid Node Allocatable configuration. Resource "${resource}" has a reservation of ${reserved} but capacity of ${total}. Expected capacity >= reservation.`,
    );
  };
  return {
    cpuMillis: remaining('cpu', capacity.cpus * 1000),
    memoryBytes: remaining('memory', capacity.memoryBytes, 'memory.available'),
    storageBytes: remaining('ephemeral-storage', capacity.storageBytes, 'nodefs.available'),
  };
}
