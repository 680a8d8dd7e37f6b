/** A machine with the files of a control plane, where nothing runs but kubeadm. */
import { createCrypto, createPipe, seededRandom, type Files } from '#host';
import { defaultClusterConfiguration, kubeadm, provisionControlPlane, writeFiles } from '#kubeadm';
import { CURRENT, releaseNamed, type Minor } from '#releases';
import { derivedClusterPki } from '../../../../src/tools/kubeadm/pki.ts';
import { createTestSimulation } from '../../create-test-simulation.ts';

const NODE = { name: 'control-plane', address: '10.0.0.11' };
export const PKI = '/etc/kubernetes/pki';

/** Every file with its content. */
export function everyFile(files: Files, directory = '/'): string[] {
  return files.list(directory).flatMap((name) => {
    const path = `${directory === '/' ? '' : directory}/${name}`;
    return files.stat(path)?.kind === 'directory' ? everyFile(files, path) : [`${path} ${files.readText(path)}`];
  });
}

/** The machine, and a way to run a line of kubeadm on it. */
export async function controlPlane(version: Minor = CURRENT) {
  const simulation = createTestSimulation('kubeadm commands', version);
  const machine = await simulation.powerOn({ ...NODE, zone: 'a' });
  const crypto = createCrypto(seededRandom('kubeadm commands'));
  const nowMs = machine.facts.bootedWallMs;
  const pki = derivedClusterPki(() => crypto, nowMs);
  const cluster = { ...defaultClusterConfiguration, kubernetesVersion: releaseNamed(version).version };
  const input = { crypto, nowMs, pki, cluster, node: NODE };
  writeFiles(machine.files, provisionControlPlane(input, { members: [NODE], isJoining: false }));
  const run = async (line: string, typed = ''): Promise<{ code: number; text: string }> => {
    let text = '';
    const output = {
      write: (chunk: Uint8Array | string) => {
        text += typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk);
        return Promise.resolve();
      },
      close: () => undefined,
    };
    const stdin = createPipe();
    void stdin.writer.write(typed);
    stdin.writer.close();
    const argv = line.split(' ');
    const child = machine.spawn(kubeadm, { name: 'kubeadm', argv, stdin: stdin.reader, stdout: output, stderr: output, privileged: true });
    let code: number | undefined;
    void child.exit.then((exit) => (code = exit.code));
    await simulation.until(() => code !== undefined, 60_000, line);
    return { code: code!, text };
  };
  return { machine, crypto, run };
}
