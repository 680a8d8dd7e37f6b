/** The Web Worker for the load balancer. */
import { startLoadBalancer } from '#cluster';
import { exposeMachine } from './expose-machine.ts';

exposeMachine(startLoadBalancer);
