/** The machines of the current cluster, by name. */
import type { PlannedMachine } from '#spec';
import { LabMachine, type MachineEnvironment } from './lab-machine.ts';

export interface Roster extends Pick<MachineEnvironment, 'onMachineBooted' | 'onPowerCut'> {
  readonly machines: ReadonlyMap<string, LabMachine>;
  /** Replaces all machines with those in `plan`, powered off. It emits no `machine` event. */
  replace(plan: readonly PlannedMachine[]): void;
  /** Adds a powered-off machine. */
  add(planned: PlannedMachine): void;
  /** Cuts the machine's power and forgets it. */
  remove(name: string): void;
  /**
   * Cuts the power of every machine. It stores nothing and emits no `machine` event, because the cluster is about to be replaced or closed.
   */
  cutPower(keepsWorkers: boolean): void;
}

/** Creates a roster on top of the caller's `machines` map, which it modifies in place. */
export function createRoster(machines: Map<string, LabMachine>, environment: MachineEnvironment): Roster {
  const cutPower = (names: readonly string[], keepsWorkers = false): void => {
    for (const name of names) machines.get(name)?.end(keepsWorkers);
    for (const name of names) environment.onPowerCut.notify(name);
  };
  return {
    machines,
    onMachineBooted: environment.onMachineBooted,
    onPowerCut: environment.onPowerCut,
    replace(plan) {
      cutPower([...machines.keys()]);
      machines.clear();
      for (const planned of plan) machines.set(planned.name, new LabMachine(planned, environment));
    },
    add(planned) {
      const machine = new LabMachine(planned, environment);
      machines.set(planned.name, machine);
      machine.publish();
    },
    remove(name) {
      cutPower([name]);
      machines.delete(name);
    },
    cutPower: (keepsWorkers) => cutPower([...machines.keys()], keepsWorkers),
  };
}
