import { expect, it } from 'vitest';
import type { Program } from '#host';
import { app, appBench, outputOf, typed } from './app.ts';

const STREAMS = { stdin: true, stdout: true, stderr: true, tty: false };

it('runs a command synchronously, with both streams and its exit code', async () => {
  const { sandbox, run, call } = await appBench();
  const podSandboxId = await sandbox();
  const containerId = await run(podSandboxId);
  const exec = (...command: string[]) => call('Runtime/ExecSync', { containerId, command, timeoutSeconds: 0 });
  expect(await exec('exit', '3')).toEqual({ stdout: 'out\n', stderr: 'err', exitCode: 3 });
  expect(await exec('cat')).toEqual({ stdout: '', stderr: '', exitCode: 0 });
  await call('Runtime/StopPodSandbox', { podSandboxId });
  await expect(exec('cat')).rejects.toThrow('is not running');
});

it("passes on a client's close and its cancellation", async () => {
  const { sandbox, run, open, processes, simulation } = await appBench();
  const containerId = await run(await sandbox());
  const cat = await open('Runtime/Exec', { containerId, command: ['cat'], ...STREAMS }, typed('a'));
  cat.stream.end();
  expect([await cat.done(), outputOf(cat.received)]).toMatchObject(['ended', { stdout: 'a', exitCode: 0 }]);
  const { stream } = await open('Runtime/Exec', { containerId, command: ['stubborn'], ...STREAMS });
  expect(processes('stubborn')).toHaveLength(1);
  stream.cancel();
  await simulation.run(10);
  expect(processes('stubborn')).toEqual([]);
});

it('attaches to the main process', async () => {
  const { sandbox, run, open, status } = await appBench();
  const containerId = await run(await sandbox(), { command: ['cat'], stdin: true, stdinOnce: true });
  const { received, done } = await open('Runtime/Attach', { containerId, command: [], ...STREAMS }, typed('a'), { stdinEnd: true });
  expect([await done(), outputOf(received).stdout, (await status(containerId)).reason]).toEqual(['ended', 'a', 'Completed']);
});

it.each([
  ['Exec', 'says what to execute'],
  ['PortForward', 'names the port'],
])('%s needs a first message', async (method, message) => {
  const { stream, done } = await (await appBench()).open(`Runtime/${method}`);
  stream.end();
  expect(await done()).toContain(`the first message ${message}`);
});

it('fails a synchronous command at its timeout, or when it writes more than 16 MiB', async () => {
  const flood: Program = async ({ stdout }) => {
    await stdout.write(new Uint8Array(16 * 1024 ** 2 + 1).fill(120));
    return 0;
  };
  const { sandbox, run, call, simulation } = await appBench({ programs: { ...app.programs, '/bin/flood': flood } });
  const containerId = await run(await sandbox());
  const startMs = simulation.nowMs;
  await expect(call('Runtime/ExecSync', { containerId, command: ['wait'], timeoutSeconds: 2 })).rejects.toThrow('timeout 2s exceeded');
  expect(simulation.nowMs - startMs).toBeCloseTo(2_000, -2);
  await expect(call('Runtime/ExecSync', { containerId, command: ['flood'], timeoutSeconds: 0 })).rejects.toThrow(
    'larger than 16777216 bytes',
  );
});
