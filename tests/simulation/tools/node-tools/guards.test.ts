/** The tools of a node change nothing when they are asked for a dry run, or meet a word that they don't understand. */
// @covers src/os/shell/programs/net
import { beforeAll, describe, expect, it } from 'vitest';
import { quoteForShell } from '#shell';
import { resumedCluster, type Student } from '../../student.ts';

/** Everything that the lines below could change. */
const STATE =
  'systemctl show kubelet -p MainPID -p ActiveState; systemctl is-enabled kubelet; dpkg -l; lsmod; iptables -t nat -S; ls /root/keep; cat /root/keep/*';

describe('the tools of a node', () => {
  let student: Student;
  let before: string;
  const onNode = (line: string): string => `ssh worker-1 ${quoteForShell(line)}`;
  const outputOf = async (line: string): Promise<string> => student.sh(`{ ${line}; } 2>&1; true`);

  beforeAll(async () => {
    student = await resumedCluster('node-tool-guards', { controlPlanes: 1, workers: 1 });
    await student.sh(
      `echo 1 > a; echo 2 > b; ${onNode('mkdir /root/keep; echo kept > /root/keep/a; apt-mark hold kubectl; apt-mark unhold kubeadm')}`,
    );
    await student.sh('kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web');
    before = await student.sh(onNode(STATE));
  });

  const upgrade =
    'kubeadm=$(apt-cache madison kubeadm | cut -d"|" -f2 | tr -d " " | grep -vxF "$(dpkg -s kubeadm | sed -n "s/Version: //p")" | head -1)';

  it.each([
    [`apt-get install -sy --allow-downgrades ${upgrade}`, 'Inst kubeadm'],
    [`apt-get install -dy --allow-downgrades ${upgrade}`, 'download only mode'],
    [`apt-get install -y --allow-downgrades --assume-no ${upgrade}`, 'Abort.'],
    [`apt-get install --dry ${upgrade}`, 'E: Command line option --dry is not understood'],
    ['apt-get install -y ""', 'E: Unable to locate package'],
    ['apt-get purge -y kubelet', 'Held packages were changed'],
    ['apt-mark -s unhold kubectl', 'Canceled hold on kubectl.'],
    ['apt-mark unhold kubectl ""', 'E: Unable to locate package'],
    ['dpkg --purge kubelet --dry-run', 'unrecognized option'],
    ['modprobe -nr overlay; echo $?', '0'],
    ['modprobe -r overlay --bogus', "unrecognized option '--bogus'"],
    ['sudo -l rm /root/keep/a', 'rm /root/keep/a'],
    ['sudo --dry-run rm /root/keep/a', "sudo: unrecognized option '--dry-run'"],
    ['sudo -h rm /root/keep/a', 'usage: sudo'],
    ['sudo -u nobody rm /root/keep/a', 'Permission denied'],
    ['sudo -u "" rm /root/keep/a', 'sudo: unknown user'],
    ['cd keep; sudo -D /tmp rm a', 'No such file or directory'],
    ['sudo A=1 -E printenv A', '1'],
    ['openssl genpkey -algorithm EC -out keep/a surplus', 'Extra option: "surplus"'],
    ['openssl rand -out keep/a many', 'Can\'t parse "many" as a number'],
    ['openssl req -x509 -newkey ec -nodes -subj /CN=a -keyout keep/a -days ""', 'Can\'t parse "" as a number'],
    ['openssl rand -out "" 3', 'Can\'t open "" for writing, No such file or directory'],
    ['openssl rand -hex -out keep/a 2000000000', 'the lab generates at most 4194304 bytes'],
    ['ssh -F other-config worker-1 true', 'open user config file'],
    ['openssl req -x509 -newkey rsa:2048 -nodes -keyout keep/a -subj /CN=a -days 2000000000', 'is out of range'],
    ['openssl rand -out', 'Option -out needs a value'],
    ['journalctl --vacuum-time=1s', 'freed 0B of archived journals'],
    ['journalctl --rotate', "the lab doesn't support --rotate"],
    ['iptables -t nat -D OUTPUT 1', 'can only be listed'],
    ['ctr -n k8s.io containers rm ""', "the lab's ctr doesn't support"],
    ['shutdown +5; shutdown -c; reboot --help', 'Shutdown scheduled for'],
  ])('%s', async (line, text) => {
    expect(await outputOf(onNode(line))).toContain(text);
    expect(await student.sh(onNode(STATE))).toBe(before);
  });

  it.each([
    ['ip -4 address | grep -c link/', '0\n'],
    ['ip -6 address; ip -6 route', ''],
    ['ip -4 -o address show lo', '1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n'],
    ['ip -o link show lo | wc -l', '1\n'],
  ])('%s lists only what its options select', async (line, text) => {
    expect(await outputOf(onNode(line))).toBe(text);
  });

  it.each([
    ['ssh "" rm /root/keep/a', 'Could not resolve hostname'],
    ['ssh -N worker-1 rm /root/keep/a', '-N runs no command'],
    ['ssh worker-1 -Z rm /root/keep/a', "invalid option -- 'Z'"],
    ['ssh -o HostName=control-plane worker-1 -T hostname -s', 'control-plane'],
    ['scp -r "" worker-1:/root/keep', 'a file name may not be empty'],
    ['scp a b worker-1:/root/keep/a', 'Not a directory'],
    ['scp -P 2222 a worker-1:/root/keep/a', 'port 2222: Connection refused'],
  ])('%s', async (line, text) => {
    expect(await outputOf(line)).toContain(text);
    expect(await student.sh(onNode(STATE))).toBe(before);
  });

  it('sends no signal to nginx after a word that it does not understand', async () => {
    expect(await outputOf('kubectl exec web -- nginx -s stop --dry-run')).toContain("nginx: unrecognized option '--dry-run'");
    expect(await outputOf('kubectl exec web -- nginx -t -s stop')).toContain('test is successful');
    expect(await student.sh('sleep 5; kubectl get pod web --no-headers')).toMatch(/1\/1 +Running +0 /);
  });

  it('leaves the output of curl -f alone when the server answers with an error', async () => {
    const output = await outputOf('kubectl exec web -- sh -c "echo kept > a; curl -fsS -o a localhost/missing; cat a"');
    expect(output).toMatch(/404[^]*kept|kept[^]*404/);
  });

  it('takes an empty file name for no file, not for the working directory', async () => {
    await student.sh('kubectl --kubeconfig c config set-cluster c --server=https://c --certificate-authority=""');
    expect(await student.sh('cat c')).not.toContain('certificate-authority');
  });
});
