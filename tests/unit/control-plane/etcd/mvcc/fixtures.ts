import type { etcd } from '#contracts';
import { type Store } from '../../../../../src/control-plane/etcd/mvcc/store.ts';

export function write(store: Store, change: (store: Store) => void): void {
  store.beginWrite();
  change(store);
  store.endWrite();
}
export const put = (store: Store, key: string, value: string): void => write(store, () => store.put(key, value, '0'));
export const keysOf = (kvs: readonly etcd.KeyValue[]): string => kvs.map(({ key, value }) => `${key}=${value}`).join(' ');
