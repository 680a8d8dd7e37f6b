/** The range of the Gateways' IP addresses. It's in a file of its own, because machines need it at boot, without the controller. */
export const GATEWAY_RANGE = '10.0.101.0/24';
