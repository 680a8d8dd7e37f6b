/** Eviction thresholds and allocatable resources. */
import { describe, expect, it } from 'vitest';
import { allocatableOf, thresholdsOf } from '../../../../src/node/kubelet/allocatable.ts';
import type { ConfigurationFile } from '../../../../src/node/kubelet/flag-fields.ts';

const GI = 2 ** 30;
const capacity = { cpus: 2, memoryBytes: 4 * GI, storageBytes: 100 * GI };

function read(file: ConfigurationFile) {
  const warnings: string[] = [];
  const warn = (message: string): void => void warnings.push(message);
  const thresholds = thresholdsOf(file, capacity, warn);
  return { thresholds, allocatable: allocatableOf(file, capacity, thresholds, warn), warnings };
}
const hardMemory = (value: string) => ({ evictionHard: { 'memory.available': value } });
const soft = (period: string) => ({
  evictionHard: {},
  evictionSoft: { 'memory.available': '1Gi' },
  evictionSoftGracePeriod: { 'memory.available': period },
});

describe('the thresholds', () => {
  const disks = { 'nodefs.available': 10 * GI, 'imagefs.available': 15 * GI };

  it.each([
    [{}, { 'memory.available': 100 * 2 ** 20, ...disks }],
    [hardMemory('25%'), { 'memory.available': GI }],
    [
      { ...hardMemory('1Gi'), mergeDefaultEvictionSettings: true },
      { 'memory.available': GI, ...disks },
    ],
    [hardMemory('0%'), {}],
    [hardMemory('100%'), {}],
  ])('of %j are %j', (file, expected) => {
    expect(Object.fromEntries(read(file).thresholds.map(({ signal, bytes }) => [signal, bytes]))).toEqual(expected);
  });

  it("have a grace period if they are soft, and then don't reduce allocatable memory", () => {
    expect(read(soft('1m'))).toMatchObject({
      thresholds: [{ signal: 'memory.available', shortage: 'memory', bytes: GI, graceMs: 60_000 }],
      allocatable: { memoryBytes: 4 * GI },
    });
  });
});

it('subtracts both reservations and the hard thresholds, down to zero', () => {
  const file = { kubeReserved: { cpu: '1500m', memory: '1Gi' }, systemReserved: { cpu: '500m', memory: '0', 'ephemeral-storage': '5Gi' } };
  expect(read(file)).toMatchObject({
    allocatable: { cpuMillis: 0, memoryBytes: 3 * GI - 100 * 2 ** 20, storageBytes: 85 * GI },
    warnings: [],
  });
});

it('warns about signals and reservations that the lab ignores', () => {
  expect(read({ evictionHard: { 'pid.available': '5%' }, kubeReserved: { pid: '100' } })).toMatchObject({
    thresholds: [],
    warnings: ['The eviction signal pid.available has no effect in this lab', 'Reserving process IDs has no effect in this lab'],
  });
});

it.each([
  [hardMemory('much'), 'failed to run Kubelet: quantities must match the regular expression'],
  [hardMemory('0'), 'eviction threshold memory.available must be positive: 0'],
  [hardMemory('%'), 'strconv.ParseFloat: parsing "": invalid syntax'],
  [hardMemory('-1%'), 'eviction percentage threshold memory.available must be >= 0%: -1%'],
  [hardMemory('101%'), 'eviction percentage threshold memory.available must be <= 100%: 101%'],
  [{ evictionHard: { constructor: '1' } }, 'unsupported eviction signal constructor'],
  [{ evictionSoft: { 'memory.available': '1Gi' } }, 'grace period must be specified for the soft eviction threshold memory.available'],
  [soft('soon'), 'time: invalid duration "soon"'],
  [{ kubeReserved: { gpu: '1' } }, 'cannot reserve "gpu" resource'],
  [{ kubeReserved: { cpu: 'one' } }, 'failed to parse quantity "one" for "cpu" resource'],
  [{ kubeReserved: { cpu: '-1' } }, 'resource quantity for "cpu" cannot be negative: -1'],
  [{ kubeReserved: { cpu: '2001m' } }, 'Resource "cpu" has a reservation of 2001 but capacity of 2000'],
])('refuses %j', (file, message) => {
  expect(() => read(file)).toThrow(message);
});
