/** Lazy code: a node's daemons. A machine that didn't start as a node loads them on first use. */
export { kubeProxy, proxyFlags } from '#kube-proxy';
export { kubeletFlags } from '#kubelet';
export { nodeRuntime } from '../machines/node-runtime.ts';
