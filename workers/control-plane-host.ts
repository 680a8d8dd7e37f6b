/** The Web Worker for a control plane node, an etcd host or a blank host. */
import { startClusterMachine } from '#cluster';
import { exposeMachine } from './expose-machine.ts';

exposeMachine(startClusterMachine);
