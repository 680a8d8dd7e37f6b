/**
 * The CNI plugin gives pods their IP addresses, routes traffic between nodes and enforces NetworkPolicies.
 * Start with bridge.ts, which attaches a pod, and then node-network.ts, which maintains the routes.
 */
export { bridgeNetwork } from './bridge.ts';
export { CNI_CONFIGURATION_PATH } from './configuration.ts';
export { flanneld, keepForwardRules } from './flannel.ts';
export { addressOf, followNodes, nodeNetwork } from './node-network.ts';
export { AGENT_PLUGINS } from './plugins.ts';
export { enforcePolicies } from './policy-agent.ts';
