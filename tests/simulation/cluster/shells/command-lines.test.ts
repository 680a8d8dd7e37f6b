/** The command lines of a node's Go programs: daemons read flags as Go does, and crictl and etcdutl change only what was asked for. */
import { beforeAll, describe, expect, it } from 'vitest';
import { BOOT_LIMIT_MS, resumedCluster, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('command lines', { controlPlanes: 1, workers: 1 });
}, BOOT_LIMIT_MS);

const on = (machine: string, line: string): Promise<string> => student.sh(`ssh ${machine} '${line}' 2>&1; echo exit=$?`);

describe('a daemon', () => {
  it('kubelet refuses a bad boolean, accepts -v=2, and warns of a flag without effect', async () => {
    const restartWith = async (flags: string): Promise<string> => {
      await on('worker-1', `echo KUBELET_EXTRA_ARGS=${flags} > /etc/default/kubelet; systemctl restart kubelet`);
      await student.simulation.run(15_000);
      return on('worker-1', 'systemctl is-active kubelet; journalctl -u kubelet');
    };
    expect(await restartWith('--fail-swap-on=ture')).toContain('failed to parse kubelet flag: invalid argument \\"ture\\" for');
    expect(await restartWith('-v=2 --fail-swap-on=False --make-iptables-util-chains=False')).toMatch(
      /^active\n[^]*Flag --make-iptables-util-chains has no effect/,
    );
  });

  it('kube-scheduler exits on --leader-elect=ture and elects on --leader-elect=True', async () => {
    const logAfter = async (edit: string): Promise<string> => {
      await on('control-plane', `sed -i ${edit} /etc/kubernetes/manifests/kube-scheduler.yaml`);
      await student.simulation.run(60_000);
      return student.sh('kubectl -n kube-system logs kube-scheduler-control-plane');
    };
    expect(await logAfter('s/elect=true/elect=ture/')).toContain('invalid argument "ture" for "--leader-elect" flag: strconv.ParseBool');
    expect(await logAfter('s/=ture/=True/')).toContain('acquired lease');
    expect(await logAfter('s/leader-elect=True/profiling=false/')).toMatch(/These flags have no effect in this lab: --profiling$/m);
  });

  it('kube-proxy and CoreDNS warn about settings without effect', async () => {
    const logAfter = async (name: string, workload: string, edit: string): Promise<string> => {
      await student.sh(`kubectl -n kube-system get configmap ${name} -o yaml | sed '${edit}' | kubectl replace -f -`);
      await student.sh(
        `kubectl -n kube-system rollout restart ${workload}; kubectl -n kube-system rollout status ${workload}; sleep 10`,
        180_000,
      );
      return student.sh(`kubectl -n kube-system logs ${workload} | grep 'no effect'`);
    };
    expect(await logAfter('kube-proxy', 'ds/kube-proxy', 's/strictARP: false/strictARP: true/')).toMatch(
      /^W.* "ipvs.strictARP" in \/var\/lib\/kube-proxy\/config.conf has no effect in this lab\n$/,
    );
    expect(await logAfter('coredns', 'deploy/coredns', 's/ errors$/ debug/')).toBe(
      '[WARNING] plugin/debug: this plugin has no effect in this lab\n',
    );
  });
});

describe('journalctl and iptables', () => {
  const sources = `| cut -d" " -f5 | cut -d"[" -f1 | sort -u`;

  it.each([
    [`journalctl -u kubelet -u containerd.service ${sources}`, /^containerd\nkubelet\nsystemd\nexit/],
    [`journalctl -u "kubel*" ${sources}`, /^kubelet\nsystemd\nexit/],
    [`journalctl -t kubelet -p info ${sources}`, /^kubelet\nexit/],
    [`journalctl _SYSTEMD_UNIT=containerd.service -b 0 --since -1hour ${sources}`, /^containerd\nexit/],
    ['journalctl -t kubelet -p err', /^-- No entries --\nexit=0/],
    ['journalctl -qn 0; journalctl -qk; journalctl -q --until yesterday', /^exit=0/],
    ['journalctl -g "started containerd" -n 1 --no-hostname', /^\w+ \d+ [\d:]+ systemd\[1\]: Started containerd.*\nexit=0/],
    ['journalctl -u kubelet -n 1 -o json', /^\{.*"_HOSTNAME":"worker-1".*\}\nexit=0/],
    ['journalctl kubelet', /Failed to add match 'kubelet': Invalid argument\nexit=1/],
    ['journalctl -p loud', /Unknown log level loud\nexit=1/],
    ['journalctl -o wide', /Unknown output format 'wide'.\nexit=1/],
    ['journalctl -b -1', /no persistent journal was found.\nexit=1/],
    ['iptables -t nat -nvL KUBE-SERVICES --line-numbers', /num +pkts bytes target +prot opt in +out +source +destination +\n1 +0 +0 KUBE-/],
    ['iptables -w 5 -t nat -L OUTPUT 1', /^KUBE-SERVICES +all +-- +anywhere +anywhere .*\nexit=0/],
    ['iptables -t nat -S OUTPUT', /^-P OUTPUT ACCEPT\n-A OUTPUT .*\nexit=0/],
    ['iptables -t raw -S', /^-P PREROUTING ACCEPT\n-P OUTPUT ACCEPT\nexit=0/],
    ['iptables -S NONE', /No chain\/target\/match by that name.\nexit=1/],
    ['iptables-save --table=filter | grep "^[*]"', /^\*filter\nexit=0/],
    ['iptables-save -z', /invalid option -- 'z'/],
  ])('%s', async (line, expected) => {
    expect(await on('worker-1', line)).toMatch(expected);
  });
});

describe('crictl', () => {
  const state = (): Promise<string> => on('worker-1', 'crictl ps -aq; crictl ps -q; crictl pods -q --state ready; crictl images -q');
  const crictl = (line: string): Promise<string> =>
    on('worker-1', `C=$(crictl ps -q --name web); P=$(crictl pods -q --name web); crictl ${line}`);

  beforeAll(async () => {
    await student.sh('kubectl run web --image=nginx:1.27; kubectl wait pod/web --for=condition=Ready --timeout=100s', 120_000);
    await crictl('pull busybox:1.36');
  }, BOOT_LIMIT_MS);

  it.each([
    ['stop ""', 'ID cannot be empty'],
    ['stop $C ""', 'ID cannot be empty'],
    ['stop -t soon $C', 'for flag -t: parse error'],
    ['stop --dry-run $C', 'flag provided but not defined: -dry-run'],
    ['stopp $P ""', 'ID cannot be empty'],
    ['stopp -f $P', 'flag provided but not defined: -f'],
    ['rm -f $C ""', 'ID cannot be empty'],
    ['rm -fa ""', 'ID cannot be empty'],
    ['rm -f --all=0', 'ID cannot be empty'],
    ['rm --force=False $C', 'is running, please stop it first'],
    ['rm --force=ture $C', 'for -force: parse error'],
    ['rm -f $C --dry-run', 'flag provided but not defined: -dry-run'],
    ['rmp $P', 'is running, please stop it first'],
    ['rmp -f --all=False', 'ID cannot be empty'],
    ['rmp -fx $P', 'flag provided but not defined: -fx'],
    ['rmi ""', 'ImageID cannot be empty'],
    ['rmi sha256:', 'no such image sha256:'],
    ['rmi --prune=f', 'ImageID cannot be empty'],
    ['rmi -f busybox:1.36', 'flag provided but not defined: -f'],
    ['exec "" true', 'ID cannot be empty'],
    ['--dry-run rm -fa', 'flag provided but not defined: -dry-run'],
    ['-r unix:///run/crio/crio.sock rm -fa', 'dial unix /run/crio/crio.sock: connect: no such file or directory'],
    ['rm -f --keep-logs $C', "the lab doesn't support --keep-logs"],
    ['ps -o wide', 'unsupported output format'],
    ['ps --label app', 'incorrectly specified label: app'],
    ['logs --since banana $C', 'failed to parse value as time or duration'],
    ['ps --state gone', '--state should be one of created, running, exited or unknown'],
  ])('%s is refused and changes nothing', async (line, message) => {
    const before = await state();
    const answer = await crictl(line);
    expect(answer).toContain(message);
    expect(answer).toMatch(/exit=1\n$/);
    expect(await state()).toBe(before);
  });

  it.each([
    ['ps --name web -o yaml', /^containers:\n- /],
    ['ps --name web -v', /^ID: \w{64}\nPodID: /],
    ['ps --name web -r', / docker.io\/library\/nginx:1.27 /],
    ['inspect --name web -o table', /^ID: \w+\nName: web\n/],
    ['inspect -q $C', /^(?![^]*"info")\{\n {2}"status"/],
    ['inspecti busybox:1.36', /"docker.io\/library\/busybox:1.36"/],
    ['images --digests', /TAG +DIGEST +IMAGE ID/],
    ['stats --pod $P', /^CONTAINER .*\n\w+ +web .*\nexit=0/],
    ['logs --since 1h $C', /nginx/],
    ['logs --since 2999-01-01T00:00:00Z $C', /^exit=0/],
  ])('%s honors its options', async (line, expected) => {
    expect(await crictl(line)).toMatch(expected);
  });

  it('applies the filters whose output is handed to rm', async () => {
    expect(await crictl('ps -q --image nginx:1.27')).toBe(await crictl('ps -q --name web'));
    expect(await crictl('ps -aq --image busybox:1.36')).toBe('exit=0\n');
    expect(await crictl('pods -q --latest')).toBe(await crictl('pods -q --name web'));
  });

  it('prunes only unused images, and removes a running pod only by force', async () => {
    await undoAfterTest(student);
    const pruned = await crictl('rmi --prune');
    expect(pruned).toContain('Deleted: docker.io/library/busybox:1.36');
    expect(pruned).not.toMatch(/nginx|pause|kube-proxy/);
    expect(await crictl('rm --all')).toContain('is running, please stop it first');
    expect(await crictl('rmp --force=True $P')).toMatch(/^Stopped sandbox \w+\nRemoved sandbox \w+\nexit=0/);
  });
});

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
