import { expect, it } from 'vitest';
import type { Kernel } from '#host';
import { groupFiles, groupSettings, initFailure, podGroupOf } from '../../../../src/node/containerd/control-group.ts';
import { taskRequest } from './app.ts';
import { sandboxConfig } from './machine.ts';

const MIB = 1024 ** 2;
const kernel = { facts: { cpus: 2 } } as Kernel;
const usage = { cpuMs: 500, activeMs: 200, limitedMs: 250, throttledMs: 1_500, cpuWeight: 39, memoryBytes: 7, pids: [1, 2] };

it.each([
  [0, false],
  [4 * MIB - 1, true],
  [4 * MIB, false],
])('a memory limit of %i is too low for runc: %s', (limit, isTooLow) => {
  expect(initFailure(limit)?.includes('container init was OOM-killed') ?? false).toBe(isTooLow);
});

it("nests a container's cgroup in those of its pod and its QoS class", () => {
  const config = sandboxConfig('web', {
    qosClass: 'BestEffort',
    sharedCpuRequestMillis: 500,
    sharedLimits: { cpuLimitMillis: 700, memoryLimitBytes: MIB },
  });
  expect(groupSettings(kernel, taskRequest({ ...podGroupOf(config), cpuRequestMillis: 250 }), () => undefined)).toMatchObject({
    name: 'cri-containerd-c.scope',
    cpuShares: 256,
    oomScoreAdj: 0,
    parent: {
      name: 'kubepods-besteffort-poduid_web.slice',
      cpuShares: 512,
      cpuLimitMillis: 700,
      memoryLimitBytes: MIB,
      parent: { name: 'kubepods-besteffort.slice', parent: { name: 'kubepods.slice', cpuShares: 2048 } },
    },
  });
  expect(groupSettings(kernel, taskRequest({ qosClass: 'Guaranteed', containerId: 's' }), () => undefined)).toMatchObject({
    oomScoreAdj: -998,
    parent: { name: 'kubepods-pods.slice' },
  });
});

it.each([
  [Infinity, 33, true],
  [Infinity, 32, false],
  [64 * MIB, 33, false],
])("a need for %d bytes under %i MiB blames the lab's own cap: %s", (needed, limit, hasNotice) => {
  const notices: boolean[] = [];
  groupSettings(kernel, taskRequest({ memoryLimitBytes: limit * MIB }), (notice) => notices.push(notice !== undefined)).onOutOfMemory!(
    needed,
  );
  expect(notices).toEqual([hasNotice]);
});

it('fills the files in /sys/fs/cgroup', () => {
  const filesOf = (limits: object) => groupFiles({ usage: { readGroup: () => usage } } as unknown as Kernel, { name: 'c', ...limits });
  expect(filesOf({})).toMatchObject({
    'cpu.max': 'max 100000',
    'memory.max': 'max',
    'cpu.weight': 39,
    'memory.current': 7,
    'pids.current': 2,
  });
  expect(filesOf({ cpuLimitMillis: 500, memoryLimitBytes: 8_200 })).toMatchObject({
    'cpu.max': '50000 100000',
    'memory.max': 8_192,
    'cpu.stat': 'usage_usec 500000\nuser_usec 500000\nsystem_usec 0\nnr_periods 10\nnr_throttled 3\nthrottled_usec 1500000',
  });
});
