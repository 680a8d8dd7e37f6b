/** A root shell on a worker that has its files and programs, but runs no services. */
import { createPipe } from '#host';
import { containerdCommand, providePrograms } from '#node-tools';
import { CURRENT, releaseNamed } from '#releases';
import type { NodeServices } from '#systemd';
import { provideMachineFiles } from '../../../../src/tools/provisioning/machine-files.ts';
import { rootShell as lateShell, TOOL_NAMES } from '../../../../src/cluster/shells/root-shell.ts';
import { createTestSimulation } from '../../create-test-simulation.ts';

export const services: NodeServices = {
  services: {
    units: () => [],
    unit: () => undefined,
    enqueue: () => 'Unit not found.',
    stop: () => Promise.resolve(false),
    restart: () => Promise.resolve(false),
    resetFailed: () => undefined,
    reload: () => undefined,
  },
  shutdown: { machineName: 'worker-1', plan: () => undefined, schedule: () => undefined },
  journal: { entries: () => [] },
};

export async function rootShell() {
  const simulation = createTestSimulation('root shell');
  const machine = await simulation.powerOn({ name: 'worker-1', address: '10.0.0.41', zone: 'a' });
  providePrograms(machine.files, releaseNamed(CURRENT), 'worker', TOOL_NAMES);
  provideMachineFiles(machine.files, 'worker', machine.facts);
  const programs = lateShell(services, new Map([['containerd', containerdCommand(() => Promise.resolve(1))]]));
  const run = async (line: string): Promise<string> => {
    let text = '';
    const output = {
      write: (chunk: Uint8Array | string) =>
        Promise.resolve(void (text += typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk))),
      close: () => undefined,
    };
    const stdin = createPipe();
    stdin.writer.close();
    const child = machine.spawn(programs.get('bash')!, {
      name: 'bash',
      argv: ['-c', line],
      stdin: stdin.reader,
      stdout: output,
      stderr: output,
      privileged: true,
    });
    const { code } = await simulation.settle(child.exit, 10_000, line);
    return `${text}${code === 0 ? '' : `[${code}]`}`;
  };
  return { machine, run };
}
