/** Implements `lab.machines`. */
import { emittingChange } from '../api/events.ts';
import type { Lab } from '../api/lab.ts';
import { addMachine, removeMachine } from './add-and-remove.ts';
import type { ClusterParts } from './cluster-parts.ts';

export function createMachinesApi(parts: ClusterParts): Lab['machines'] {
  const { events, roster, power, skews, certificates } = parts;
  return {
    list: () => Promise.resolve([...roster.machines.values()].map(({ info }) => info)),
    add: (machine) => addMachine(parts, machine),
    remove: async (name) => removeMachine(parts, power.machine(name).planned),
    ...emittingChange(events, {
      skew: (name: string, ms: number) => skews.set(name, ms),
      expireCertificates: (options?: { readonly kubelets?: boolean }) => certificates.expire(options?.kubelets === false),
      renewCertificates: () => certificates.heal(),
      powerOff: (name: string) => power.switchOff(name),
      powerOn: (name: string) => power.switchOn(name),
      restart: (name: string) => power.restart(name),
      kill: (name: string, component: string) => power.signal(name, component, 'KILL'),
      stop: (name: string, component: string) => power.signal(name, component, 'TERM'),
      start: (name: string, component: string) => power.signal(name, component, 'START'),
      freeze: (name: string, component?: string) => power.signal(name, component, 'STOP'),
      thaw: (name: string, component?: string) => power.signal(name, component, 'CONT'),
    }),
    logs: async (name, component, tailLines = 100) => power.management(name).logs(component, tailLines),
    inspect: async (name, component, question) => power.management(name).inspect(component, question),
    lifecycles: async (name) => power.machine(name).lifecycles(),
    counts: async (name) => power.management(name).counts(),
  };
}
