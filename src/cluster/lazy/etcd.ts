/** A worker node loads the etcd server only when a pod runs it. */
export { etcd } from '#etcd';
