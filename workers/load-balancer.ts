/** This worker runs the load balancer. */
import { startLoadBalancer } from '#cluster';
import { exposeMachine } from './expose-machine.ts';

exposeMachine(startLoadBalancer);
