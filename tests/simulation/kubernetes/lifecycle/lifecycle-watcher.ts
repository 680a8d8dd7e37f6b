/** Waits for the lifecycles of one kind, and collects every state that they have been in. */
import type { management } from '#contracts';
import type { Student } from '../../student.ts';
import { SeenStates } from './states.ts';

export class LifecycleWatcher {
  readonly seen: SeenStates;

  constructor(
    private readonly student: Student,
    kind: management.LifecycleKind,
  ) {
    this.seen = new SeenStates(kind);
  }

  async list(machine: string): Promise<management.Lifecycle[]> {
    const all = await this.student.settle(this.student.lab.machines.lifecycles(machine), 1_000, `the lifecycles of ${machine}`);
    this.seen.add(all);
    return all.filter(({ kind }) => kind === this.seen.kind);
  }

  async get(machine: string, name: string): Promise<management.Lifecycle | undefined> {
    return (await this.list(machine)).find((each) => each.name === name);
  }

  /** Returns how long it took, in lab milliseconds. */
  until(machine: string, name: string, state: string, limitMs = 90_000): Promise<number> {
    return this.student.eventually(
      `${name} on ${machine} is ${state}`,
      limitMs,
      async () => (await this.get(machine, name))?.state === state,
    );
  }

  /** Returns the last transitions as `from EVENT to`. */
  async history(machine: string, name: string): Promise<string[]> {
    return (await this.get(machine, name))!.transitions.map(({ from, event, to }) => `${from} ${event} ${to}`);
  }

  /** Returns the component's state in `lab.machines.list()`. */
  async shown(machine: string, component: string): Promise<string | undefined> {
    await this.student.simulation.run(200);
    const machines = await this.student.lab.machines.list();
    return machines.find(({ name }) => name === machine)?.components.find(({ name }) => name === component)?.state;
  }

  signal(verb: 'kill' | 'stop' | 'start' | 'freeze' | 'thaw', machine: string, component: string): Promise<void> {
    return this.student.settle(this.student.lab.machines[verb](machine, component), 5_000, `${verb} ${component}`);
  }
}
