/**
 * The real programs in network namespaces of their own, joined by a bridge that has no way out. The namespaces belong to a user namespace,
 * so this needs no root, and uses no port or interface of the machine.
 */
import { execFileSync, type ChildProcess } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../failover/play.ts';
import { createSandbox, findProgram, type Sandbox } from '../sandbox.ts';
import { addressOf, CLIENT_ADDRESS, HOSTS, type Site } from './site.ts';

/** No interface has this address, so the frames that are sent to it get no answer of any kind. */
const NOBODY = '02:00:00:00:00:01';

const pathOf = (program: string): string => findProgram(program) ?? program;
const inside = ({ pid }: ChildProcess): string[] => [`--target=${pid}`, '--user', '--net', '--preserve-credentials'];

function ip(holder: ChildProcess, ...lines: string[]): void {
  execFileSync('nsenter', [...inside(holder), pathOf('ip'), '-batch', '-'], { input: `${lines.join('\n')}\n` });
}

/** Starts a process that keeps a new network namespace alive. Nothing may enter it before it has left the machine's own. */
async function holdNamespace(sandbox: Sandbox, program: string, args: readonly string[]): Promise<ChildProcess> {
  const holder = sandbox.launch(program, [...args, '--net', pathOf('sleep'), 'infinity'], 'namespaces.log');
  await until({ sleep }, 'a network namespace exists', () => {
    if (holder.exitCode !== null) throw new Error(readFileSync(join(sandbox.folder, 'namespaces.log'), 'utf8'));
    return readFileSync(`/proc/${holder.pid}/comm`, 'utf8') === 'sleep\n';
  });
  return holder;
}

/** Returns the holder of each host's namespace. The clients' has no number. */
async function createNetwork(sandbox: Sandbox): Promise<Map<number | undefined, ChildProcess>> {
  const clients = await holdNamespace(sandbox, 'unshare', ['--user', '--map-root-user']);
  ip(clients, 'link add switch type bridge', `address add ${CLIENT_ADDRESS}/24 dev switch`, 'link set switch up');
  const holders = new Map<number | undefined, ChildProcess>([[undefined, clients]]);
  for (const host of HOSTS) {
    const holder = await holdNamespace(sandbox, 'nsenter', [...inside(clients), pathOf('unshare')]);
    ip(clients, `link add port${host} type veth peer name eth0 netns ${holder.pid}`, `link set port${host} master switch up`);
    ip(holder, `address add ${addressOf(host)}/24 dev eth0`, 'link set eth0 up', 'link set lo up');
    holders.set(host, holder);
  }
  return holders;
}

export async function withRealSite<Result>(task: (site: Site) => Promise<Result>): Promise<Result> {
  const sandbox = createSandbox();
  try {
    const holders = await createNetwork(sandbox);
    let logs = 0;
    return await task({
      spawn(program, args, host) {
        const log = `${logs++}.log`;
        // In etcd 3.4, etcdctl does the work of etcdutl.
        const path = findProgram(program) ?? pathOf('etcdctl');
        // JSON logs are the default from etcd 3.5 on.
        const flags = program === 'etcd' ? ['--logger=zap'] : [];
        const child = sandbox.launch('nsenter', [...inside(holders.get(host)!), path, ...flags, ...args], log);
        return {
          exit: once(child, 'exit').then(() => child.exitCode ?? 128 + constants.signals[child.signalCode!]),
          output: () => readFileSync(join(sandbox.folder, log), 'utf8'),
          kill: (signal) => void child.kill(`SIG${signal}`),
        };
      },
      setLink(from, to, isCut) {
        const neighbor = `${addressOf(to)} dev eth0`;
        ip(holders.get(from)!, isCut ? `neighbor replace ${neighbor} lladdr ${NOBODY} nud permanent` : `neighbor delete ${neighbor}`);
      },
      write: (path, text) => writeFileSync(join(sandbox.folder, path), text),
      remove: (path) => rmSync(join(sandbox.folder, path), { recursive: true, force: true }),
      generateKey: () => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'sec1', format: 'pem' }).toString(),
      sleep,
    });
  } finally {
    await sandbox.close();
  }
}
