/** This worker runs a worker node. */
import { startWorkerNode } from '#cluster';
import { exposeMachine } from './expose-machine.ts';

exposeMachine(startWorkerNode);
