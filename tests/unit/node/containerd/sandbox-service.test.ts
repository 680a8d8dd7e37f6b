// @covers src/images/catalog/entries/pause.ts
import { expect, it } from 'vitest';
import type { cri } from '#contracts';
import { pause } from '#images';
import { resolvConfOf } from '../../../../src/node/containerd/sandbox-service.ts';
import { appBench } from './app.ts';
import { createBench, sandboxConfig } from './machine.ts';

const CRI = '[plugins."io.containerd.grpc.v1.cri"]\n';

it('writes only the lines of resolv.conf that it has values for', () => {
  expect(resolvConfOf(sandboxConfig('web', { dnsSearches: [], dnsOptions: [] }))).toBe('nameserver 10.96.0.10\n');
});

it("stops a sandbox's containers and network, and reports its changes", async () => {
  const { sandbox, run, call, open, status, sandboxStatus, machine, processes, simulation } = await appBench();
  const { received } = await open<cri.ContainerEvent>('Runtime/GetContainerEvents');
  const podSandboxId = await sandbox('web', { portMappings: [{ protocol: 'TCP', containerPort: 80, hostPort: 8080, hostIp: '' }] });
  expect([machine.kernel.serviceRules().length, processes('pause').length, machine.files.list('/var/log/pods')]).toEqual([
    1,
    1,
    ['default_web_uid-web'],
  ]);
  const containerId = await run(podSandboxId);
  await call('Runtime/StopPodSandbox', { podSandboxId });
  expect([await sandboxStatus(podSandboxId), await status(containerId)]).toMatchObject([{ state: 'SANDBOX_NOTREADY' }, { exitCode: 137 }]);
  expect([machine.kernel.serviceRules(), processes('pause')]).toEqual([[], []]);
  for (let count = 0; count < 2; count++) await call('Runtime/RemovePodSandbox', { podSandboxId });
  await expect(sandboxStatus(podSandboxId)).rejects.toThrow('not found');
  await simulation.run(10);
  expect([...new Set(received.flatMap(({ type, containerId: id }) => (id === podSandboxId ? type : [])))]).toEqual(
    ['STARTED', 'STOPPED', 'DELETED'].map((type) => `CONTAINER_${type}_EVENT`),
  );
});

it("needs a CNI configuration, unless the pod uses the host's network", async () => {
  const { sandbox, sandboxStatus, machine } = await appBench();
  machine.files.remove('/opt/cni/bin/bridge');
  await expect(sandbox()).rejects.toThrow(/failed to setup network for sandbox .* failed to find plugin "bridge"/);
  machine.files.remove('/etc/cni/net.d/10-bridge.conflist');
  await expect(sandbox()).rejects.toThrow('cni plugin not initialized');
  expect(await sandboxStatus(await sandbox('web', { hostNetwork: true }))).toMatchObject({
    state: 'SANDBOX_READY',
    ip: '',
    hostNetwork: true,
  });
});

it('refuses a name that is taken, too little memory and a missing runtime', async () => {
  const { sandbox, machine } = await appBench();
  const first = await sandbox();
  await expect(sandbox()).rejects.toThrow(`name "web_default_uid-web_0" is reserved for "${first}"`);
  await sandbox('web', { metadata: { ...sandboxConfig('web').metadata, attempt: 1 } });
  for (const limits of [{ memoryLimitBytes: 1 }, { sharedLimits: { cpuLimitMillis: 0, memoryLimitBytes: 1 } }])
    await expect(sandbox('small', limits)).rejects.toThrow('OOM-killed');
  machine.files.remove('/usr/bin/runc');
  await expect(sandbox('db')).rejects.toThrow('exec: "runc": executable file not found');
});

it("cleans up if the pause container can't start", async () => {
  const { call, machine, simulation } = await createBench([{ ...pause, programs: {} }]);
  await expect(call('Runtime/RunPodSandbox', { config: sandboxConfig('web') })).rejects.toThrow('exec: "/pause"');
  await simulation.run(10);
  expect([await call('Runtime/ListPodSandbox', {}), machine.kernel.namespaces.list().length, machine.kernel.processes().length]).toEqual([
    { items: [] },
    1,
    2,
  ]);
});

it("pulls a custom sandbox image, unless it's a mirror of pause", async () => {
  const { sandbox, restart } = await appBench();
  await restart(`${CRI}sandbox_image = "app:9"`);
  await expect(sandbox()).rejects.toThrow('failed to get sandbox image "app:9": failed to pull image');
  await restart(`${CRI}sandbox_image = "mirror.example/pause:3.9"`);
  expect(await sandbox()).toMatch(/^[0-9a-f]{64}$/);
});

it('lists sandboxes by ID, state and labels, and notices when a pause container dies', async () => {
  const { sandbox, call, processes, machine, simulation } = await appBench();
  const [web, db] = [await sandbox('web'), await sandbox('db')];
  machine.kernel.signal(processes('pause')[0]!.pid, 'KILL');
  await simulation.run(10);
  for (const [filter, ids] of [
    [{}, [web, db]],
    [{ id: web }, [web]],
    [{ state: 'SANDBOX_READY' }, [db]],
    [{ labels: { app: 'db' } }, [db]],
  ] as const)
    expect(await call('Runtime/ListPodSandbox', filter)).toMatchObject({ items: ids.map((id) => ({ id })) });
});
