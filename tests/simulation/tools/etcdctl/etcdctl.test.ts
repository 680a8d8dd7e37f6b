/** etcdctl and etcdutl on a control plane node change only what they were asked to change. */
// @covers src/cluster/lazy/workstation-tools.ts
// @covers src/cluster/shells
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('command lines', { controlPlanes: 1, workers: 1 });
});

const on = (machine: string, line: string): Promise<string> => student.sh(`ssh ${machine} '${line}' 2>&1; echo exit=$?`);

describe('etcdctl and etcdutl', () => {
  const PKI = '/etc/kubernetes/pki/etcd';
  const ENV = `ETCDCTL_CACERT=${PKI}/ca.crt ETCDCTL_CERT=${PKI}/server.crt ETCDCTL_KEY=${PKI}/server.key`;
  const run = (line: string): Promise<string> => on('control-plane', `export ${ENV}; mkdir -p /tmp/work/empty; cd /tmp/work; ${line}`);
  const state = (): Promise<string> =>
    run(
      'etcdctl get --prefix k --rev=$(cat revision); for list in member user role; do etcdctl $list list; done; etcdctl get --prefix k; find /tmp/work*',
    );

  beforeAll(async () => {
    await run(
      'etcdctl put k 1 -w fields | grep Revision | cut -d: -f2 | tr -d " " > revision; etcdctl put k2 2; etcdctl snapshot save s.db',
    );
    await run('etcdctl role add r; etcdctl user add u:p');
    expect(await state()).toMatch(/^k\n1\n[^]*\nu\nr\nk\n1\nk2\n2\n[^]*s\.db/);
  });

  it.each([
    ['etcdctl del ""', 'etcdserver: key is not provided'],
    ['etcdctl del "" l', 'etcdserver: key is not provided'],
    ['etcdctl del k --prefix false', 'too many arguments'],
    ['etcdctl del k l m', 'del command needs one argument'],
    ['etcdctl del k --prefix=ture', 'strconv.ParseBool'],
    ['etcdctl del k --dry-run', 'unknown flag: --dry-run'],
    ['etcdctl del k -w nope', 'unsupported output format'],
    ['etcdctl del "" --prefix=False', 'etcdserver: key is not provided'],
    ['etcdctl del "" --from-key=0', 'etcdserver: key is not provided'],
    ['etcdctl put "" x', 'etcdserver: key is not provided'],
    ['etcdctl put k < /dev/null', 'put command needs 1 argument and input from stdin or 2 arguments'],
    ['etcdctl put k 2 3', 'too many arguments'],
    ['etcdctl put k 2 --lease=', 'bad lease ID'],
    ['printf "\\ndel k\\ndel k2 --dry-run\\n\\n\\n" | etcdctl txn', 'invalid txn request: del k2 --dry-run'],
    ['etcdctl compaction ""', 'strconv.ParseInt: parsing "": invalid syntax'],
    ['etcdctl compaction $(($(cat revision) + 1)) now', 'compaction command needs 1 argument'],
    ['etcdctl lease revoke ""', 'bad lease ID arg'],
    ['etcdctl member remove ""', 'bad member ID arg'],
    ['etcdctl member remove 1 2', 'member ID is not provided'],
    ['etcdctl member update "" --peer-urls=https://a:1', 'bad member ID arg'],
    ['etcdctl user delete ""', 'etcdserver: user name not found'],
    ['etcdctl user delete u r', 'requires user name'],
    ['etcdctl role delete ""', 'etcdserver: role name not found'],
    ['etcdctl role delete r --dry-run', 'unknown flag: --dry-run'],
    ['etcdctl alarm disarm NOSPACE', 'alarm disarm command accepts no arguments'],
    ['etcdctl snapshot save ""', 'could not rename .part to  (rename .part : no such file or directory)'],
    ['etcdctl snapshot save empty', 'could not rename empty.part to empty (rename empty.part empty: file exists)'],
    ['etcdctl snapshot save a b', 'snapshot save expects one argument'],
    ['etcdutl snapshot restore s.db --skip-hash-check=ture', 'strconv.ParseBool'],
    ['etcdutl snapshot restore s.db --datadir=new', 'unknown flag: --datadir'],
    ['etcdutl snapshot restore s.db -d new', "unknown shorthand flag: 'd' in -d"],
    ['etcdutl snapshot restore s.db --data-dir', 'flag needs an argument: --data-dir'],
    ['etcdutl snapshot restore s.db new', 'snapshot restore requires exactly one argument'],
    ['etcdutl snapshot restore s.db --bump-revision=-1', 'strconv.ParseUint'],
    ['etcdutl snapshot status s.db --data-dir=new', 'unknown flag: --data-dir'],
  ])('%s is refused and changes nothing', async (line, message) => {
    const before = await state();
    const answer = await run(line);
    expect(answer).toContain(message);
    expect(answer).not.toMatch(/exit=0\n$|panic/);
    expect(await state()).toBe(before);
  });

  it('reads an empty range end as none, and an empty data directory as the default', async () => {
    await undoAfterTest(student);
    expect(await run('etcdctl del k "" --range; etcdctl get k2 --print-value-only')).toBe('1\n2\nexit=0\n');
    expect(await run('cd empty; etcdutl snapshot restore ../s.db --data-dir "" 2> /dev/null; ls')).toBe('default.etcd\nexit=0\n');
  });
});
