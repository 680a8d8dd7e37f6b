/** Lazy code: the gateway add-on's controller. Only a node that runs its pod loads it. */
export { gatewayController } from '#addons';
