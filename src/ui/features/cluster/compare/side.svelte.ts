/** Tracks one of the two compared clusters: its health, derived from its machines, and its latest kubectl output. */
import type { Lab, RunOutput } from '#lab';
import { LabView } from '../../../state/lab/lab-view.svelte.ts';
import { etcdLeader, healthyBackends, isUp } from '../../../model/cluster-summary.ts';
import { etcdReach, isServing } from '../../../model/etcd-reach.ts';
import { machinesOf, switchOf } from './shapes.ts';

/** Whether kubectl gets an answer, or why not. */
export type Verdict = 'starts' | 'works' | 'noLeader' | 'noQuorum' | 'noServer';

/** A workload that shows that pods keep running while the control plane is down. */
const WORKLOAD = 'kubectl create deployment web --image=nginx --replicas=4 && kubectl rollout status deployment web';

export class Side {
  readonly lab: Lab;
  readonly view = new LabView();
  answer = $state.raw<RunOutput | 'unasked' | 'waits'>('unasked');
  readonly #machines = $derived([...this.view.machines.values()]);
  readonly reach = $derived(etcdReach(this.view.machines, this.view.faults));
  /** The number of usable API servers. Health checks lag, so it's the lower of the load balancer's count and the number really serving. */
  readonly servers = $derived(
    Math.min(healthyBackends(this.#machines).healthy, this.#machines.filter((each) => isServing(each, 'kube-apiserver')).length),
  );
  readonly workers = $derived(this.#machines.filter((each) => each.roles.includes('worker') && isUp(each)));
  /** The number of running pods in the default namespace on powered-on workers, as last reported by the API. */
  readonly pods = $derived(
    [...this.view.pods.items.values()].filter(
      ({ metadata, spec, status }) =>
        metadata.namespace === 'default' && status?.phase === 'Running' && this.workers.some(({ name }) => name === spec.nodeName),
    ).length,
  );
  readonly verdict: Verdict = $derived.by(() => {
    if (this.view.phase !== 'ready') return 'starts';
    if (!this.reach.hasQuorum) return 'noQuorum';
    if (!etcdLeader(this.#machines)) return 'noLeader';
    return this.servers > 0 ? 'works' : 'noServer';
  });
  #runController: AbortController | undefined;

  constructor(lab: Lab) {
    this.lab = lab;
    this.view.attach(lab);
  }

  /** Waits until the cluster is ready, and then deploys `WORKLOAD`. */
  async settle(): Promise<void> {
    await this.lab.ready;
    const { exitCode, stderr } = await this.lab.run(WORKLOAD);
    if (exitCode !== 0) throw new Error(stderr);
  }

  /** Powers the machines behind `switches` on or off, and clears the outdated kubectl output. */
  async power(switches: readonly string[], isOn: boolean): Promise<void> {
    this.#clearOutput();
    const { machines, spec } = this.lab;
    const { steering, workers } = machinesOf(spec);
    const names = [...steering, ...workers].filter((name) => switches.includes(switchOf(name)));
    await Promise.all(names.map((name) => (isOn ? machines.powerOn(name) : machines.powerOff(name))));
  }

  /** Runs a command, aborting any that is still pending. */
  async run(line: string): Promise<void> {
    this.#clearOutput();
    const { signal } = (this.#runController = new AbortController());
    this.answer = 'waits';
    try {
      const answer = await this.lab.run(line, { signal });
      if (!signal.aborted) this.answer = answer;
    } catch (error) {
      if (signal.aborted) return;
      this.#clearOutput();
      throw error;
    }
  }

  close(): void {
    this.view.detach();
    this.lab.close();
  }

  #clearOutput(): void {
    if (this.answer === 'waits') this.#runController?.abort();
    this.answer = 'unasked';
  }
}
