/** crictl on a running node changes only what it was asked to change. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('command lines', { controlPlanes: 1, workers: 1 });
});

const on = (machine: string, line: string): Promise<string> => student.sh(`ssh ${machine} '${line}' 2>&1; echo exit=$?`);

describe('crictl', () => {
  const state = (): Promise<string> => on('worker-1', 'crictl ps -aq; crictl ps -q; crictl pods -q --state ready; crictl images -q');
  const crictl = (line: string): Promise<string> =>
    on('worker-1', `C=$(crictl ps -q --name web); P=$(crictl pods -q --name web); crictl ${line}`);

  beforeAll(async () => {
    await student.sh('kubectl run web --image=nginx:1.27; kubectl wait pod/web --for=condition=Ready --timeout=100s', 120_000);
    await crictl('pull busybox:1.36');
  });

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

  it('starts a container from files, and refuses wrong ones', async () => {
    const onNode = (line: string): Promise<string> => student.sh(`ssh worker-1 '${line}'`);
    const put = (name: string, value: unknown): Promise<string> =>
      student.sh(`echo '${JSON.stringify(value)}' | ssh worker-1 'cat > ${name}'`);
    await put('p.json', { metadata: { name: 'own', namespace: 'default', uid: 'own' } });
    await put('c.json', { metadata: { name: 'own' }, image: { image: 'nginx:1.27' }, envs: [{ key: 'BY', value: 'hand' }] });
    await put('bad.json', { command: 'ls' });
    const lines = 'p=$(crictl runp p.json); c=$(crictl create $p c.json p.json); crictl start $c; crictl exec $c env; crictl rmp -f $p';
    expect(await onNode(lines)).toContain('\nBY=hand\n');
    expect(await onNode('crictl run bad.json p.json 2>&1 || true')).toContain('cannot unmarshal field');
    expect(await onNode('crictl runp none.json 2>&1 || true')).toContain('config at none.json not found');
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
