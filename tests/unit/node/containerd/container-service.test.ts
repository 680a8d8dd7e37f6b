// @covers src/kubernetes/contracts/cri.ts
import { expect, it } from 'vitest';
import type { cri } from '#contracts';
import type { Program } from '#host';
import { appBench } from './app.ts';

const MIB = 1024 ** 2;
const growsLater: Program = async ({ clock, holdMemory }) => {
  await clock.sleep(10_500);
  holdMemory(64 * MIB);
  return new Promise(() => undefined);
};

it("reports a container's life in its status and in events", async () => {
  const { sandbox, create, call, status, open, simulation } = await appBench();
  const podSandboxId = await sandbox();
  const { received } = await open<cri.ContainerEvent>('Runtime/GetContainerEvents');
  const containerId = await create(podSandboxId);
  expect(await status(containerId)).toMatchObject({ state: 'CONTAINER_CREATED', startedAt: 0 });
  await call('Runtime/StartContainer', { containerId });
  await expect(call('Runtime/StartContainer', { containerId })).rejects.toThrow('is in CONTAINER_RUNNING state');
  expect(await status(containerId)).toMatchObject({ state: 'CONTAINER_RUNNING', user: { uid: 0 } });
  for (const method of ['RemoveContainer', 'RemoveContainer', 'StopContainer']) await call(`Runtime/${method}`, { containerId });
  await expect(status(containerId)).rejects.toThrow('not found');
  await simulation.run(10);
  expect(received).toMatchObject(
    ['CREATED', 'STARTED', 'STOPPED', 'DELETED'].map((type) => ({
      type: `CONTAINER_${type}_EVENT`,
      containerId,
      podSandboxId,
      podUid: 'uid-web',
    })),
  );
});

it.each<[Partial<cri.ContainerConfig>, object]>([
  [{}, { argv: ['entry', 'cmd'], cwd: '/data' }],
  [
    { args: ['arg'], workingDir: '/bin' },
    { argv: ['entry', 'arg'], cwd: '/bin' },
  ],
  [{ command: ['report'] }, { argv: [] }],
  [
    { command: ['report', 'own'], args: ['arg'], security: { runAsUser: 7 } },
    { argv: ['own', 'arg'], credentials: { uid: 7 } },
  ],
])("combines %j with the image's entrypoint and command", async (config, expected) => {
  const { sandbox, run, status, machine } = await appBench({ entrypoint: ['report', 'entry'], cmd: ['cmd'], workingDir: '/data' });
  const { logPath, reason } = await status(await run(await sandbox(), config));
  expect([reason, JSON.parse(machine.files.readText(logPath).split(' P ')[1]!)]).toMatchObject(['Completed', expected]);
});

it("passes on the pod's sysctls and image volumes", async () => {
  const { sandbox, run, call } = await appBench();
  const mounts = [{ containerPath: '/v', hostPath: '', readOnly: true, image: { reference: 'app', subPath: 'data' } }];
  const containerId = await run(await sandbox('web', { sysctls: { 'kernel.msgmax': '1' } }), { mounts });
  for (const [path, stdout] of [
    ['/v/seed', 'seed'],
    ['/proc/sys/kernel/msgmax', '1\n'],
  ])
    expect(await call('Runtime/ExecSync', { containerId, command: ['cat', path], timeoutSeconds: 0 })).toMatchObject({ stdout });
});

it('refuses a container without a command, a profile, a pulled image or a running sandbox', async () => {
  const { sandbox, create, call } = await appBench({ cmd: [] });
  const podSandboxId = await sandbox();
  const command = ['wait'];
  await expect(create(podSandboxId)).rejects.toThrow('no command specified');
  await expect(
    create(podSandboxId, { command, security: { apparmor: { profileType: 'Localhost', localhostRef: 'none' } } }),
  ).rejects.toThrow('apparmor profile not found');
  await expect(
    create(podSandboxId, {
      command,
      mounts: [{ containerPath: '/v', hostPath: '', readOnly: true, image: { reference: 'app:2', subPath: '' } }],
    }),
  ).rejects.toThrow('image "app:2": not found');
  const containerId = await create(podSandboxId, { command });
  await call('Runtime/StopPodSandbox', { podSandboxId });
  await expect(create(podSandboxId, { command })).rejects.toThrow('no running task found');
  await expect(call('Runtime/StartContainer', { containerId })).rejects.toThrow();
});

it.each([
  ['wait', 5, 0, 0],
  ['stubborn', 5, 137, 5],
  ['wait', 0, 137, 0],
])('stops %s within %i s with the code %i after %i s', async (command, timeoutSeconds, exitCode, seconds) => {
  const { sandbox, run, call, status, simulation } = await appBench();
  const containerId = await run(await sandbox(), { command: [command] });
  const startMs = simulation.nowMs;
  await call('Runtime/StopContainer', { containerId, timeoutSeconds });
  expect([(await status(containerId)).exitCode, Math.round((simulation.nowMs - startMs) / 1000)]).toEqual([exitCode, seconds]);
});

it('applies new resources to a running container, and reports its usage', async () => {
  const { sandbox, run, call, status, simulation } = await appBench({
    usage: { cpuMillis: 100, memoryBytes: 16 * MIB },
    programs: { '/bin/wait': growsLater },
  });
  const containerId = await run(await sandbox(), { annotations: { a: 'old' }, oomScoreAdj: 0 });
  const stats = async () => (await call<{ stats: cri.ContainerStats }>('Runtime/ContainerStats', { containerId })).stats;
  const resize = (memoryLimitBytes: number) =>
    call('Runtime/UpdateContainerResources', {
      containerId,
      cpuRequestMillis: 0,
      cpuLimitMillis: 500,
      memoryLimitBytes,
      annotations: { b: 'new' },
    });
  await simulation.run(10_000);
  const before = await stats();
  expect([Math.round(before.cpuUsageNanoseconds / 1e9), before.memoryWorkingSetBytes >= 16 * MIB, before.throttling]).toEqual([
    1,
    true,
    undefined,
  ]);
  await resize(0);
  expect([(await stats()).throttling?.throttledPeriods, (await status(containerId)).annotations]).toEqual([0, { a: 'old', b: 'new' }]);
  await resize(32 * MIB);
  await simulation.run(1_000);
  expect(await status(containerId)).toMatchObject({ reason: 'OOMKilled', exitCode: 137 });
});

it('filters lists by ID, sandbox, state and labels', async () => {
  const { sandbox, run, create, call } = await appBench();
  const [web, db] = [await sandbox('web'), await sandbox('db')];
  const ids = [await run(web, { labels: { app: 'web' } }), await create(web), await run(db)];
  const indexes = (items: { id: string }[]) => items.map(({ id }) => ids.indexOf(id));
  const listed = async (filter: object) =>
    indexes((await call<{ containers: cri.Container[] }>('Runtime/ListContainers', filter)).containers);
  for (const [filter, expected] of [
    [{}, [0, 1, 2]],
    [{ id: ids[1] }, [1]],
    [{ podSandboxId: db }, [2]],
    [{ state: 'CONTAINER_CREATED' }, [1]],
    [{ labels: { app: 'web' } }, [0]],
  ] as const)
    expect(await listed(filter)).toEqual(expected);
  expect(indexes((await call<{ stats: cri.ContainerStats[] }>('Runtime/ListContainerStats', {})).stats)).toEqual([0, 2]);
  expect(await call('Runtime/ListPodStatuses', { labels: { app: 'web' } })).toMatchObject({
    sandboxes: [{ id: web }],
    containers: [{ id: ids[0] }],
  });
});

it("marks only a killed shim's unfinished containers as lost", async () => {
  const { sandbox, run, status, sandboxStatus, processes, machine, simulation } = await appBench();
  const [web, db] = [await sandbox('web'), await sandbox('db')];
  const ids = [await run(web), await run(web, { command: ['exit', '3'] }), await run(db)];
  machine.kernel.signal(processes('containerd-shim-runc-v2')[0]!.pid, 'KILL');
  await simulation.run(10);
  const statuses = [await status(ids[0]!), await status(ids[1]!), await status(ids[2]!), await sandboxStatus(web)];
  expect(statuses).toMatchObject([
    { reason: 'Unknown', exitCode: 255 },
    { reason: 'Error', exitCode: 3 },
    { state: 'CONTAINER_RUNNING' },
    { state: 'SANDBOX_NOTREADY' },
  ]);
});

it("passes the configuration's data to an image that sets up its containers", async () => {
  const seen: unknown[] = [];
  const setUpContainer = ({ imageData }: { imageData?: unknown }) => (
    seen.push(imageData),
    { files: {}, mainEnv: {}, missingCommand: () => undefined }
  );
  const { sandbox, create } = await appBench({ setUpContainer });
  await create(await sandbox(), { imageData: 'data' });
  expect(seen).toEqual(['data']);
});
