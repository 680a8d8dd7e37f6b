/**
 * The real programs, set up as kubeadm does it. They have their own network namespace with only a loopback device, so they use the usual
 * ports and can't reach anything else. The node's paths lead into the sandbox's folder, where etcd's data has a small file system.
 */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../failover/play.ts';
import { ADMIN_GROUP } from '../real-server.ts';
import { createSandbox, findProgram } from '../sandbox.ts';
import { AUTHORITIES, CERTIFICATES, createAuthority, createKey, issueCertificate } from './certificates.ts';
import { startHealthy } from './play.ts';
import { KUBEADM_FLAGS } from './real-flags.ts';
import { ADMIN_KUBECONFIG, argumentsOf, kubectlWords, mustRun, type Result, type Site } from './site.ts';
import { absolute, COMPONENTS, NODE_ADDRESS, type Change, type Component, type State } from './state.ts';

const DATA = '/var/lib/etcd';
/** What a state may change, and `reset` puts back. */
const SAVED_FOLDERS = ['/etc/kubernetes', DATA];
const NAMESPACES = ['--user', '--net', '--mount'];

const kubeconfigFor = (ca: string): string => `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${btoa(ca)}
    server: https://${NODE_ADDRESS}:6443
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: user
  name: user@kubernetes
current-context: user@kubernetes
kind: Config
users:
- name: user
  user:
    client-certificate-data: none
    client-key-data: none
`;

const exitCodeOf = ({ exitCode, signalCode }: ChildProcess): number | undefined =>
  signalCode ? 128 + constants.signals[signalCode] : (exitCode ?? undefined);

export class RealSite implements Site {
  readonly now = Date.now;
  readonly sleep = sleep;
  readonly #sandbox = createSandbox();
  readonly #folder = this.#sandbox.folder;
  readonly #processes = new Map<Component, ChildProcess>();
  /** This process only keeps the namespaces alive. */
  readonly #holder = this.#sandbox.launch('unshare', [...NAMESPACES, '--map-root-user', findProgram('sleep')!, 'infinity'], 'unshare.log');

  /** Sets up a healthy cluster, and saves it for `reset`. */
  async boot(): Promise<void> {
    await until(this, 'the namespaces exist', () => {
      if (exitCodeOf(this.#holder) !== undefined) throw new Error(readFileSync(join(this.#folder, 'unshare.log'), 'utf8'));
      return readFileSync(`/proc/${this.#holder.pid}/comm`, 'utf8') === 'sleep\n';
    });
    for (const path of [DATA, absolute('pki/etcd'), '/root']) mkdirSync(this.#file(path), { recursive: true });
    for (const line of [
      'ip link set lo up',
      `ip address add ${NODE_ADDRESS}/32 dev lo`,
      `mount -t tmpfs -o size=200m,mode=700 none ${DATA}`,
    ])
      await mustRun(this, line.split(' '));
    await this.#createCredentials();
    await startHealthy(this, 'etcd');
    await startHealthy(this, 'kube-apiserver');
    const binding = `create clusterrolebinding ${ADMIN_GROUP} --clusterrole=cluster-admin --group=${ADMIN_GROUP}`;
    await mustRun(this, ['kubectl', `--kubeconfig=${absolute('super-admin.conf')}`, ...binding.split(' ')]);
    await startHealthy(this, 'kube-controller-manager');
    await until(this, 'the controllers run', async () => (await this.run(kubectlWords('get serviceaccount default'))).code === 0);
    await this.#killAll();
    for (const path of SAVED_FOLDERS) cpSync(this.#file(path), this.#file(`/saved${path}`), { recursive: true });
  }

  /** Starts only what the state needs, because each start takes seconds. */
  async reset({ component, before, keepsRunning }: State): Promise<void> {
    await this.#killAll();
    for (const path of SAVED_FOLDERS) {
      for (const name of readdirSync(this.#file(path))) await this.remove(`${path}/${name}`);
      cpSync(this.#file(`/saved${path}`), this.#file(path), { recursive: true });
    }
    await startHealthy(this, 'etcd');
    if (component !== 'kube-apiserver' || before || keepsRunning) await startHealthy(this, 'kube-apiserver');
  }

  close(): Promise<void> {
    return this.#sandbox.close();
  }

  async run([program, ...args]: readonly string[]): Promise<Result> {
    const child = this.#launch(program!, args, 'command');
    await once(child, 'exit');
    return { code: exitCodeOf(child)!, output: await this.read('/command.log') };
  }

  async read(path: string): Promise<string> {
    return readFileSync(this.#file(path), 'utf8').replaceAll(this.#folder, '');
  }

  async write(path: string, text: string): Promise<void> {
    mkdirSync(dirname(this.#file(path)), { recursive: true });
    writeFileSync(this.#file(path), text.replaceAll('/etc/kubernetes/', `${this.#folder}$&`));
  }

  async remove(path: string): Promise<void> {
    rmSync(this.#file(path), { recursive: true });
  }

  async fillDisk(): Promise<void> {
    const { output } = await this.run(['sh', '-c', `exec ${findProgram('cat')} /dev/zero > "$0"`, `${DATA}/filler`]);
    if (!output.includes('No space left')) throw new Error(`The disk isn't full: ${output}`);
  }

  async kill(component: Component): Promise<void> {
    const child = this.#processes.get(component);
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  }

  async start(component: Component, flags: Change['flags']): Promise<void> {
    this.#processes.set(component, this.#launch(component, argumentsOf({ ...KUBEADM_FLAGS[component], ...flags }), component));
  }

  async exitCodeOf(component: Component): Promise<number | undefined> {
    return exitCodeOf(this.#processes.get(component)!);
  }

  async logOf(component: Component): Promise<string> {
    return existsSync(this.#file(`/${component}.log`)) ? this.read(`/${component}.log`) : '';
  }

  async #createCredentials(): Promise<void> {
    for (const [name, commonName] of Object.entries(AUTHORITIES)) await createAuthority(this, name, commonName);
    const kubeconfig = kubeconfigFor(await this.read(absolute('pki/ca.crt')));
    for (const name of Object.keys(CERTIFICATES)) {
      if (name.endsWith('.conf')) await this.write(absolute(name), kubeconfig);
      await issueCertificate(this, name, {});
    }
    await createKey(this, absolute('pki/sa.key'));
    await mustRun(this, ['openssl', 'ec', '-in', absolute('pki/sa.key'), '-pubout', '-out', absolute('pki/sa.pub')]);
    await this.write(ADMIN_KUBECONFIG, await this.read(absolute('admin.conf')));
  }

  async #killAll(): Promise<void> {
    for (const component of COMPONENTS) await this.kill(component);
  }

  #launch(program: string, args: readonly string[], name: string): ChildProcess {
    // A certificate's subject, such as /CN=alice, isn't a path.
    const moved = args.map((word) => word.replace(/^(--[\w-]+=)?(?=\/[a-z])/, `$1${this.#folder}`));
    const enter = [`--target=${this.#holder.pid}`, ...NAMESPACES, '--preserve-credentials', `--wd=${this.#folder}`];
    rmSync(join(this.#folder, `${name}.log`), { force: true });
    return this.#sandbox.launch('nsenter', [...enter, findProgram(program) ?? program, ...moved], `${name}.log`);
  }

  /** Goes through the holder's view of the files, because only that has etcd's file system. */
  #file(path: string): string {
    return join(`/proc/${this.#holder.pid}/root`, this.#folder, resolve('/', path));
  }
}
