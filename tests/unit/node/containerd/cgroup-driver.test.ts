import { expect, it } from 'vitest';
import { appBench } from './app.ts';

const driver = (isSystemd: boolean) => `[plugins.cri.containerd.runtimes.runc.options]\nSystemdCgroup = ${isSystemd}`;
const CGROUPFS = { cgroupParent: '/kubepods/pod' };

it("refuses a cgroupfs path with runc's systemd driver", async () => {
  const { restart, sandbox } = await appBench();
  await restart(driver(true));
  await sandbox('db');
  await expect(sandbox('web', CGROUPFS)).rejects.toThrow('expected cgroupsPath to be of format "slice:prefix:name"');
});

it("loses a cgroupfs sandbox in systemd's slice after one to two minutes", async () => {
  const { restart, sandbox, sandboxStatus, simulation, journal, call } = await appBench();
  await restart(driver(false));
  const [foreign, matching, stopped] = [await sandbox('web'), await sandbox('db', CGROUPFS), await sandbox('stopped')];
  await call('Runtime/StopPodSandbox', { podSandboxId: stopped });
  const states = async () => [(await sandboxStatus(foreign)).state, (await sandboxStatus(matching)).state];
  await simulation.run(59_000);
  expect(await states()).toEqual(['SANDBOX_READY', 'SANDBOX_READY']);
  await simulation.run(61_000);
  expect(await states()).toEqual(['SANDBOX_NOTREADY', 'SANDBOX_READY']);
  expect(journal().filter((line) => line.includes('lost its cgroup'))).toEqual([expect.stringContaining(foreign)]);
});
