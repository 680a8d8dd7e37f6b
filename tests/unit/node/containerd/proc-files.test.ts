import { expect, it } from 'vitest';
import type { NetworkMount } from '#host';
import { procMounts } from '../../../../src/node/containerd/proc-files.ts';
import type { CreateTaskRequest } from '../../../../src/node/containerd/task.ts';
import { rootProcess, taskRequest } from './app.ts';
import { filesWith } from './files-with.ts';

async function procOf(more: Partial<CreateTaskRequest>, values = { 'memory.current': 1 }) {
  const { kernel } = await rootProcess();
  kernel.mounts.set('/nfs', { device: 'server:/export', readOnly: true, sizeBytes: 2_048 } as NetworkMount);
  return kernel.overlay(
    filesWith({}),
    procMounts(kernel, taskRequest(more), () => values),
  );
}

it("lists the container's mounts", async () => {
  const mounts = [
    { containerPath: '/a', hostPath: '/host', readOnly: true },
    { containerPath: '/b', hostPath: '/host', readOnly: false, isInMemory: true },
    { containerPath: '/c', hostPath: '/nfs/c', readOnly: false },
  ];
  const lines = (await procOf({ mounts, security: { readOnlyRootFilesystem: true } })).readText('/proc/mounts').split('\n');
  expect([lines[0], ...lines.slice(5, -1)]).toEqual(
    ['overlay / overlay ro', '/dev/vda1 /a ext4 ro', 'tmpfs /b tmpfs rw', 'server:/export /c nfs4 ro,soft,nolock,size=2k'].map(
      (line) => `${line},relatime 0 0`,
    ),
  );
});

it("shows the pod's sysctls, which only a privileged container can change", async () => {
  const path = '/proc/sys/net/core/somaxconn';
  const [plain, privileged] = [await procOf({ sysctls: { 'net.core.somaxconn': '9' } }), await procOf({ privileged: true })];
  expect(() => plain.write(path, '1')).toThrow(/read-only/i);
  privileged.write(path, '1');
  expect([plain.readText(path), plain.readText('/proc/sys/kernel/hostname'), privileged.readText(path)]).toEqual(['9\n', 'pod\n', '1']);
});

it('shows current cgroup values, unless the pod mounts its own /sys', async () => {
  const [path, values] = ['/sys/fs/cgroup/memory.current', { 'memory.current': 1 }];
  const files = await procOf({}, values);
  expect(files.readText(path)).toBe('1\n');
  values['memory.current'] = 2;
  expect(files.readText(path)).toBe('2\n');
  expect(() => files.write(path, '3')).toThrow(/read-only/i);
  expect((await procOf({ mounts: [{ containerPath: '/sys', hostPath: '/sys', readOnly: true }] })).stat(path)).toBeUndefined();
});
