/** The lab's programs on simulated machines that run nothing else. */
import { kubeApiserver } from '#apiserver';
import { etcd, etcdutl } from '#etcd';
import { etcdctl, printerOf } from '#etcdctl';
import type { Process } from '#host';
import { kubectl } from '#kubectl';
import { kubeScheduler } from '#scheduler';
import { genericPrograms } from '#shell';
import { createTestSimulation } from '../../unit/create-test-simulation.ts';
import { RELEASE } from '../failover/fault.ts';
import { addressOf, CLIENT_ADDRESS, HOSTS, type Site } from './site.ts';

const LIMIT_MS = 3_600_000;

const nameOf = (host: number | undefined): string => (host === undefined ? 'clients' : `host-${host}`);

export async function withLabSite<Result>(seed: string, task: (site: Site) => Promise<Result>): Promise<Result> {
  const simulation = createTestSimulation(seed, RELEASE);
  const shells = new Map<number | undefined, Process>();
  for (const host of [undefined, ...HOSTS]) {
    const address = host === undefined ? CLIENT_ADDRESS : addressOf(host);
    const machine = await simulation.powerOn({ name: nameOf(host), address, zone: 'a' });
    const shell = await new Promise<Process>((resolve) => {
      machine.spawn((holder) => new Promise(() => resolve(holder)), { name: 'bash' });
    });
    shells.set(host, shell);
  }
  const clients = shells.get(undefined)!;
  const tools = { etcdctl: etcdctl(genericPrograms()), etcdutl: etcdutl(printerOf), kubectl };
  const programs = { ...tools, etcd, 'kube-apiserver': kubeApiserver, 'kube-scheduler': kubeScheduler };
  const site: Site = {
    spawn(name, argv, host) {
      let output = '';
      const write = async (chunk: string | Uint8Array): Promise<void> =>
        void (output += typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk));
      const writer = { write, close: () => undefined };
      const options = { name, argv, cwd: '/', env: { HOME: '/' }, stdout: writer, stderr: writer };
      const child = simulation.machine(nameOf(host))!.spawn(programs[name], options);
      return { exit: child.exit.then(({ code }) => code), output: () => output, kill: (signal) => child.kill(signal) };
    },
    setLink: (from, to, isCut) => simulation.setLink(nameOf(from), nameOf(to), { down: isCut }),
    write: (path, text, host) => shells.get(host)!.files.write(`/${path}`, text),
    remove(path, host) {
      const { files } = shells.get(host)!;
      if (files.stat(`/${path}`)) files.remove(`/${path}`, { recursive: true });
    },
    generateKey: () => clients.crypto.keyToPem(clients.crypto.generateKey()),
    sleep: (ms) => clients.clock.sleep(ms),
  };
  return simulation.settle(task(site), LIMIT_MS, 'the fault ends');
}
