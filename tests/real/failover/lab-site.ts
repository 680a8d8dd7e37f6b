/** A simulated cluster behind its built-in load balancer. Its kubelets are stopped wherever they could restart a process. */
import { errorMessage } from '#stdlib';
import { resumedCluster, type Student } from '../../simulation/student.ts';
import { allOf, BALANCER, isSignal, kindOf, kubectl, LEASE_NODE, MANAGERS, numberOf, processesOf, PROGRAMS, RELEASE } from './fault.ts';
import type { Action, Fault, Manager, ProcessName, Request, Shape } from './fault.ts';
import { gistOf, outputOf, until, type Answer, type Exit, type Line, type Site } from './play.ts';

const METHODS = { kill: 'kill', stop: 'stop', freeze: 'freeze', resume: 'thaw' } as const;
const LIMIT_MS = 3_600_000;
/** Enough for the kubelet to restart a container, and much less than a Lease lasts. */
const RESTART_MS = 3_000;
const START_POLL_MS = 50;
const START_LIMIT_MS = 30_000;

interface ContainerStatus {
  readonly metadata: { readonly name: string };
  readonly exitCode: number;
  readonly finishedAt: string;
}

const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

function componentOf(process: ProcessName): string | undefined {
  const kind = kindOf(process);
  return kind === 'worker' ? undefined : PROGRAMS[kind];
}

class LabSite implements Site {
  readonly #student: Student;
  readonly #shape: Shape;
  readonly #addresses: ReadonlyMap<string, string>;
  #sessions = 0;

  constructor(student: Student, shape: Shape, addresses: ReadonlyMap<string, string>) {
    this.#student = student;
    this.#shape = shape;
    this.#addresses = addresses;
  }

  now(): number {
    return this.#student.lab.time.now;
  }

  sleep(ms: number): Promise<void> {
    return this.#student.simulation.run(ms);
  }

  async prepare({ steps }: Fault): Promise<void> {
    for (const part of ['certificate', 'key'])
      await this.#student.sh(`kubectl config view --raw -o jsonpath='{..client-${part}-data}' | base64 -d > ~/admin-${part}.pem`);
    for (const kind of MANAGERS) await this.#moveLease(kind);
    // If only worker nodes fail, the others must stay Ready, or the controller manager would see an outage and evict nothing.
    if (steps.filter(isSignal).every(({ processes }) => processes.every((process) => kindOf(process) === 'worker'))) return;
    for (const machine of this.#machines()) await this.#student.sh(`ssh ${machine} systemctl stop kubelet`);
  }

  async act(action: Action, process: ProcessName): Promise<void> {
    if (action === 'start') return this.#start(process);
    const { lab, settle } = this.#student;
    await settle(lab.machines[METHODS[action]](this.#machineOf(process), componentOf(process)!)).catch((error: unknown) => {
      // As on the real side, a signal does nothing to a process that has exited. The exit itself is observed.
      if (!errorMessage(error).startsWith('no component')) throw error;
    });
  }

  async send(tool: Request['tool'], target: number, args: readonly string[], signal?: AbortSignal): Promise<Answer> {
    const { lab, settle } = this.#student;
    const running = lab.run(this.#lineOf(tool, target, args), { session: `probe ${this.#sessions++}`, signal });
    const { exitCode, stdout, stderr } = await settle(running, LIMIT_MS);
    if (signal?.aborted) return { output: tool === 'get' ? '' : stdout + stderr };
    if (tool !== 'get') return { code: exitCode, output: stdout + stderr };
    return exitCode === 0 ? { code: Number(stdout.slice(-3)), output: gistOf(stdout.slice(0, -3)) } : { code: 1, output: 'no response' };
  }

  async exits(): Promise<Exit[]> {
    const exits: Exit[] = [];
    for (const machine of this.#machines()) {
      const ids = await this.#student.sh(`ssh ${machine} crictl ps --state exited --quiet`);
      for (const id of ids.split('\n').filter(Boolean)) {
        const { status } = JSON.parse(await this.#student.sh(`ssh ${machine} crictl inspect ${id}`)) as { status: ContainerStatus };
        const process = this.#processesOn(machine).find((each) => componentOf(each) === status.metadata.name);
        if (process) exits.push({ process, code: status.exitCode, atMs: Date.parse(status.finishedAt) });
      }
    }
    return exits.sort((a, b) => a.atMs - b.atMs);
  }

  async logOf(process: ProcessName): Promise<Line[]> {
    const log = await this.#student.sh(`ssh ${this.#machineOf(process)} 'cat /var/log/pods/kube-system_*/${componentOf(process)}/*.log'`);
    return log.split('\n').map((text) => ({ process, text, atMs: Date.parse(text.split(' ')[0]!) }));
  }

  #lineOf(tool: Request['tool'], target: number, args: readonly string[]): string {
    const words = args.map(quoted).join(' ');
    if (tool === 'etcdctl') return `. ~/etcdctl.env; ETCDCTL_ENDPOINTS=${this.#urlOf(`etcd-${target}`, 2379)} etcdctl ${words}`;
    const server = target === BALANCER ? `https://${this.#addresses.get('load-balancer')}:6443` : this.#urlOf(`apiserver-${target}`, 6443);
    if (tool === 'kubectl') return `kubectl --server=${server} ${words}`;
    return `curl -sk --cert ~/admin-certificate.pem --key ~/admin-key.pem -w '%{http_code}' ${server}${words}`;
  }

  /** With the other candidates frozen and the Lease deleted, only one can take it. The kubelet first restarts the old holder. */
  async #moveLease(kind: Manager): Promise<void> {
    const wanted: ProcessName = `${kind}-${LEASE_NODE}`;
    const lease = `-n kube-system lease/${PROGRAMS[kind]}`;
    const isHeldBy = async (process: ProcessName): Promise<boolean> => {
      const holder = await outputOf(this, kubectl(1, `get ${lease} --ignore-not-found -o jsonpath={.spec.holderIdentity}`));
      return holder.startsWith(`${this.#machineOf(process)}_`);
    };
    if (await isHeldBy(wanted)) return;
    const others = allOf(kind, this.#shape).filter((process) => process !== wanted);
    for (const process of others) if (await isHeldBy(process)) await this.act('kill', process);
    await this.sleep(RESTART_MS);
    for (const process of others) await until(this, `${process} runs`, () => this.#isRunning(process));
    for (const process of others) await this.act('freeze', process);
    await until(this, `${wanted} leads`, async () => {
      if (await isHeldBy(wanted)) return true;
      await outputOf(this, kubectl(1, `delete ${lease} --ignore-not-found`));
      return false;
    });
    for (const process of others) await this.act('resume', process);
  }

  /** The kubelet runs just long enough to start the process, and doesn't see the manifests of the others that have ended. */
  async #start(process: ProcessName): Promise<void> {
    const machine = this.#machineOf(process);
    const manifests: string[] = [];
    for (const other of this.#processesOn(machine))
      if (other !== process && !(await this.#isRunning(other))) manifests.push(`${componentOf(other)}.yaml`);
    const onMachine = (line: string): Promise<string> => this.#student.sh(`ssh ${machine} 'cd /etc/kubernetes/manifests; ${line}'`);
    await onMachine(`${manifests.map((name) => `mv ${name} /root; `).join('')}systemctl start kubelet`);
    for (let waitedMs = 0; !(await this.#isRunning(process)); waitedMs += START_POLL_MS) {
      if (waitedMs > START_LIMIT_MS) throw new Error(`${process} didn't start.`);
      await this.sleep(START_POLL_MS);
    }
    await onMachine(`systemctl stop kubelet${manifests.map((name) => `; mv /root/${name} .`).join('')}`);
  }

  async #isRunning(process: ProcessName): Promise<boolean> {
    const line = `ssh ${this.#machineOf(process)} crictl ps --quiet --name ${componentOf(process)}`;
    return (await this.#student.attempt(line, LIMIT_MS, `probe ${this.#sessions++}`))!.stdout !== '';
  }

  #machineOf(process: ProcessName): string {
    const kind = kindOf(process);
    if (kind === 'worker' || (kind === 'etcd' && this.#shape.topology === 'external')) return process;
    return this.#shape.controlPlanes === 1 ? 'control-plane' : `control-plane-${numberOf(process)}`;
  }

  #machines(): Set<string> {
    return new Set(processesOf(this.#shape).map((process) => this.#machineOf(process)));
  }

  #processesOn(machine: string): ProcessName[] {
    return processesOf(this.#shape).filter((process) => this.#machineOf(process) === machine);
  }

  #urlOf(process: ProcessName, port: number): string {
    return `https://${this.#addresses.get(this.#machineOf(process))}:${port}`;
  }
}

export async function withLabSite<Result>(fault: Fault, seed: string, task: (site: Site) => Promise<Result>): Promise<Result> {
  const { topology, controlPlanes, members } = fault.shape;
  const etcd = topology === 'external' ? { etcdMembers: members } : {};
  const student = await resumedCluster(seed, { kubernetesVersion: RELEASE, topology, controlPlanes, workers: 2, ...etcd });
  try {
    const machines = await student.lab.machines.list();
    const site = new LabSite(student, fault.shape, new Map(machines.map(({ name, address }) => [name, address])));
    await site.prepare(fault);
    return await task(site);
  } finally {
    student.lab.close();
  }
}
