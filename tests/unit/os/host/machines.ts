/** Bare simulated machines, and a process to use them with. */
import type { Machine, Process, Program, SpawnOptions } from '#host';
import { createSimulation, type Simulation } from '#host/simulated';

export const newSimulation = (seed = 'machine'): Simulation => createSimulation({ seed, turn: (callback) => void setImmediate(callback) });
export const boot = (simulation: Simulation, name: string, last: number): Promise<Machine> =>
  simulation.powerOn({ name, address: `10.0.0.${last}`, zone: 'zone-a' });

/** A program that only hands its process out. */
export function captive(): { program: Program; process: Promise<Process>; finish: (code: number) => void } {
  let give: (process: Process) => void;
  let finish: (code: number) => void = () => undefined;
  const process = new Promise<Process>((resolve) => (give = resolve));
  const program: Program = (given) => {
    give(given);
    return new Promise((resolve) => (finish = resolve));
  };
  return { program, process, finish: (code) => finish(code) };
}

/** Starts a privileged process that does nothing by itself. */
export function startProcess(simulation: Simulation, machine: Machine): Promise<Process> {
  const { program, process } = captive();
  machine.spawn(program, { name: 'server', privileged: true });
  return simulation.settle(process, 100, 'the start');
}

/** Boots one machine. `start` runs an idle process on it, as a child of `parent` if there is one. */
export async function oneMachine() {
  const simulation = newSimulation();
  const machine = await boot(simulation, 'a', 1);
  const settle = <T>(promise: Promise<T>): Promise<T> => simulation.settle(promise, 60_000, 'the test');
  const start = async (options: Partial<SpawnOptions> = {}, parent: Pick<Process, 'spawn'> = machine) => {
    const { program, process, finish } = captive();
    const child = parent.spawn(program, { name: 'app', ...options });
    return { child, finish, process: await settle(process) };
  };
  return { simulation, machine, settle, start };
}
