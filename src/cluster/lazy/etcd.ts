/** Lazy code: the etcd server. A machine that didn't start as a control plane node loads it on first use. */
export { etcd } from '#etcd';
