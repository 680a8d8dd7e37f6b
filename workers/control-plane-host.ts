/** The worker for a control plane node, an etcd host, or a machine without Kubernetes. */
import { startClusterMachine } from '#cluster';
import { exposeMachine } from './expose-machine.ts';

exposeMachine(startClusterMachine);
