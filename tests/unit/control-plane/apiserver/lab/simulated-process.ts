/** A process on a simulated machine, for code that needs files or a network. */
import type { Process } from '#host';
import type { Simulation } from '#host/simulated';

export async function startProcess(simulation: Simulation, address = '10.0.0.1'): Promise<Process> {
  const machine = await simulation.powerOn({ name: address, address, zone: 'zone-a' });
  return new Promise((resolve) => machine.spawn((process) => new Promise(() => resolve(process)), { name: 'test', privileged: true }));
}
