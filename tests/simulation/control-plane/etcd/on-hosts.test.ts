/** etcd from a shell on blank machines, with its directory handled by ordinary programs. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { bootedCluster, type Student } from '../../student.ts';
import { step } from '../../step.ts';

let student: Student;
const on = (host: string, script: string): Promise<string> => student.sh(`ssh ${host} '${script}'`);
const start = (flags = ''): string => `etcd ${flags} >log 2>&1 & sleep 3`;
const COLOR = 'etcdctl get color --print-value-only';

beforeAll(async () => {
  student = await bootedCluster('etcd', { controlPlanes: 0, workers: 0, hosts: ['a', 'b'] });
  for (const host of ['a', 'b'])
    await on(host, 'apt-get update && apt-get install -y etcd-server etcd-client && etcdctl put a b && systemctl disable --now etcd');
  await on('a', `${start()}; etcdctl --endpoints=:2379 put color green`);
});
afterAll(() => student.lab.close());

it('stores binary keys and values', async () => {
  await on('a', 'head -c 9999 /dev/urandom >blob; etcdctl put blob <blob; etcdctl get blob --print-value-only | head -c 9999 | cmp - blob');
  await student.sh(String.raw`printf '%s\n' '' 'put "\xff" "\x80"' '' '' | ssh a etcdctl txn`);
  expect(await on('a', 'etcdctl get z --from-key --hex')).toBe('\\xff\n\\x80\n');
});

it('its data directory can be moved, restored and deleted while it runs', async () => {
  await step('starts on another host from an archive, named in a variable', async () => {
    await on('a', 'tar czf data.tgz default.etcd; etcdctl put color purple');
    await student.sh('scp a:data.tgz . && scp data.tgz b:');
    expect(await on('b', `tar xf data.tgz; mv default.etcd moved; ETCD_DATA_DIR=moved ${start()}; ${COLOR}`)).toBe('green\n');
  });

  await step("restores a running member's database beside it, with a configuration file and its own certificate", async () => {
    const restore = 'etcdutl snapshot restore default.etcd/member/snap/db --data-dir second --wal-dir logs';
    await expect(on('a', restore)).rejects.toThrow('snapshot missing hash');
    const settings =
      'data-dir: second\nwal-dir: logs\nlisten-peer-urls: http://localhost:3380\nlisten-client-urls: https://a:3379\nclient-transport-security: {auto-tls: true}';
    await on('a', `${restore} --skip-hash-check; echo "${settings}" >etcd.yaml; ${start('--config-file etcd.yaml')}`);
    expect(await on('a', `${COLOR} --endpoints https://a:3379 --cacert second/fixtures/client/cert.pem`)).toBe('purple\n');
  });

  await step('keeps its deleted files open across a snapshot', async () => {
    await on('b', 'rm -r moved');
    const { id } = await student.settle(student.lab.snapshots.take());
    await on('b', 'etcdctl put color red; pkill etcd; sleep 1');
    await student.settle(student.lab.snapshots.restore(id));
    expect(await on('b', `sleep 11; ${COLOR}`)).toBe('green\n');
    expect(await on('a', 'grep -c purple default.etcd/member/snap/db')).toBe('1\n');
  });
});
