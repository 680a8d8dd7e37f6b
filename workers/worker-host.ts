/** The Web Worker for a Kubernetes worker node. */
import { startWorkerNode } from '#cluster';
import { exposeMachine } from './expose-machine.ts';

exposeMachine(startWorkerNode);
