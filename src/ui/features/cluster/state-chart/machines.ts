/** The XState machine definition for each kind of lifecycle. */
import type { Lifecycle } from '#lab';
import { componentMachine, containerMachine, etcdMemberMachine, leaderElectionMachine, machineMachine, podMachine } from '#lifecycle';
import type { MachineDefinition } from './graph.ts';

export const MACHINES: Readonly<Record<Lifecycle['kind'], MachineDefinition>> = {
  machine: machineMachine,
  component: componentMachine,
  'leader-election': leaderElectionMachine,
  'etcd-member': etcdMemberMachine,
  pod: podMachine,
  container: containerMachine,
};
