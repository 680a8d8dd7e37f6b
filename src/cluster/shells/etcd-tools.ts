/** etcdutl with the tables of etcdctl: a tool of machines and images that hold etcd. */
import { etcdutl } from '#etcd';
import { printerOf } from '#etcdctl';

export const etcdSnapshotTool = etcdutl(printerOf);
