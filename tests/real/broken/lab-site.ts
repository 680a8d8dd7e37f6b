/** A simulated control plane node. Its kubelet runs only to start a component, so that it restarts none. */
import { parse, stringify } from 'yaml';
import { resumedCluster, type Student } from '../../simulation/student.ts';
import { ADMIN_KUBECONFIG, argumentsOf, kubectlWords, mustRun, type Result, type Site } from './site.ts';
import { absolute, COMPONENTS, NODE_ADDRESS, RELEASE, type Change, type Component } from './state.ts';

const NODE = 'control-plane';
const LIMIT_MS = 600_000;
const START_POLL_MS = 200;
const START_LIMIT_MS = 60_000;

interface Manifest {
  readonly metadata: { annotations?: Record<string, string> };
  readonly spec: { readonly containers: [{ command: string[] }] };
}

const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;
const manifestOf = (component: Component): string => absolute(`manifests/${component}.yaml`);

class LabSite implements Site {
  readonly #student: Student;
  readonly #manifests = new Map<Component, string>();
  readonly #containers = new Map<Component, string>();

  constructor(student: Student) {
    this.#student = student;
  }

  async prepare(): Promise<void> {
    await this.#mustShell('systemctl stop kubelet');
    // The real side has no load balancer.
    await this.write(ADMIN_KUBECONFIG, (await this.read(absolute('admin.conf'))).replace(/(?<=server: https:\/\/)[\d.]+/, NODE_ADDRESS));
    // As on the real side, kubectl has cached the API's discovery.
    await mustRun(this, kubectlWords('get serviceaccount default'));
    for (const component of COMPONENTS) {
      this.#manifests.set(component, await this.read(manifestOf(component)));
      this.#containers.set(component, (await this.#containersOf(component))[0]!);
    }
  }

  now(): number {
    return this.#student.lab.time.now;
  }

  sleep(ms: number): Promise<void> {
    return this.#student.simulation.run(ms);
  }

  run(words: readonly string[]): Promise<Result> {
    return this.#shell(words.map(quoted).join(' '));
  }

  read(path: string): Promise<string> {
    return this.#mustShell(`cat ${quoted(path)}`);
  }

  async write(path: string, text: string): Promise<void> {
    await this.#mustShell(`mkdir -p "$(dirname ${quoted(path)})" && printf %s ${quoted(text)} > ${quoted(path)}`);
  }

  remove(path: string): Promise<void> {
    return mustRun(this, ['rm', '-r', path]);
  }

  async fillDisk(): Promise<void> {
    const { output } = await this.#shell('dd if=/dev/zero of=/var/lib/filler bs=1M count=200');
    if (!output.includes('No space left')) throw new Error(`The disk isn't full: ${output}`);
  }

  async kill(component: Component): Promise<void> {
    await this.remove(manifestOf(component));
    await this.#student.settle(this.#student.lab.machines.kill(NODE, component));
  }

  async start(component: Component, flags: Change['flags'] = {}): Promise<void> {
    const manifest = parse(this.#manifests.get(component)!) as Manifest;
    const [container] = manifest.spec.containers;
    const isKept = (word: string): boolean => !Object.keys(flags).some((name) => word.startsWith(`--${name}=`));
    container.command = [...container.command.filter(isKept), ...argumentsOf(flags)];
    // A changed manifest is a new pod, which has no back-off.
    manifest.metadata.annotations = { ...manifest.metadata.annotations, started: String(this.now()) };
    const earlier = await this.#containersOf(component);
    await this.write(manifestOf(component), stringify(manifest));
    await this.#mustShell('systemctl start kubelet');
    for (const endMs = this.now() + START_LIMIT_MS; this.now() < endMs; await this.sleep(START_POLL_MS)) {
      const id = (await this.#containersOf(component)).findLast((each) => !earlier.includes(each));
      if (id === undefined || (await this.#statusOf(id)).state === 'CONTAINER_CREATED') continue;
      this.#containers.set(component, id);
      await this.#mustShell('systemctl stop kubelet');
      return;
    }
    throw new Error(`The kubelet didn't start ${component}:\n${await this.#mustShell('journalctl -u kubelet -n 5')}`);
  }

  async exitCodeOf(component: Component): Promise<number | undefined> {
    const { state, exitCode } = await this.#statusOf(this.#containers.get(component)!);
    return state === 'CONTAINER_EXITED' ? exitCode : undefined;
  }

  /** The kubelet deletes a killed component's container, and its log with it. */
  async logOf(component: Component): Promise<string> {
    const id = this.#containers.get(component)!;
    return (await this.#containersOf(component)).includes(id) ? this.#mustShell(`crictl logs ${id} 2>&1`) : '';
  }

  async #containersOf(component: Component): Promise<string[]> {
    return (await this.#mustShell(`crictl ps --all --quiet --name ${component}`)).split('\n').filter(Boolean);
  }

  async #statusOf(id: string): Promise<{ state: string; exitCode: number }> {
    return (JSON.parse(await this.#mustShell(`crictl inspect ${id}`)) as { status: { state: string; exitCode: number } }).status;
  }

  async #shell(line: string): Promise<Result> {
    const { lab, settle } = this.#student;
    const { exitCode, stdout, stderr } = await settle(lab.run(`ssh ${NODE} ${quoted(line)}`), LIMIT_MS);
    return { code: exitCode, output: stderr + stdout };
  }

  async #mustShell(line: string): Promise<string> {
    const { code, output } = await this.#shell(line);
    if (code !== 0) throw new Error(`${line}: ${output}`);
    return output;
  }
}

export async function withLabSite<Value>(task: (site: Site) => Promise<Value>): Promise<Value> {
  const student = await resumedCluster('broken', { kubernetesVersion: RELEASE, controlPlanes: 1, workers: 0 });
  try {
    const site = new LabSite(student);
    await site.prepare();
    return await task(site);
  } finally {
    student.lab.close();
  }
}
