/**
 * The etcd client that API servers and etcdctl use on port 2379. Like clientv3, it balances calls over the members and fails over.
 * Start with etcd-client.ts.
 */
export { createEtcdClient, type EtcdClient, type EtcdClientOptions } from './etcd-client.ts';
export type { Credentials } from './login.ts';
export { NotSentError } from './endpoints.ts';
export type { EtcdWatch } from './watch.ts';
export type { LeaseRenewer } from './lease-renewer.ts';
