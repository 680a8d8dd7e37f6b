import { expect, test } from 'vitest';
import { KERNEL_PARAMETERS } from '#host';
import { oneMachine } from '../machines.ts';

const { ipForward, allForwarding, bridgeFilter, hostname } = KERNEL_PARAMETERS;

async function machineWithParameters() {
  const bench = await oneMachine();
  for (const path of [ipForward, allForwarding, bridgeFilter, hostname]) {
    bench.machine.files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { recursive: true });
    bench.machine.files.write(path, '1\n');
  }
  return bench;
}

test.each([
  [ipForward, allForwarding],
  [allForwarding, ipForward],
])('a zero in %s turns forwarding off, and shows in %s', async (written, other) => {
  const { files, kernel } = (await machineWithParameters()).machine;
  files.write(written, '0\n');
  expect([kernel.podLinks.forwarding(), files.readText(other)]).toEqual([{ isOn: false, filtersBridge: true }, '0\n']);
});

test('a new process gets the new host name', async () => {
  const { machine, start } = await machineWithParameters();
  machine.files.write(hostname, 'renamed\n');
  expect((await start()).process.hostname).toBe('renamed');
});
