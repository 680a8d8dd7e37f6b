/** systemctl and service on a running node. Units of a learner's own are in tests/simulation/os/systemd. */
// @covers src/os/systemd/service-manager.ts
// @covers src/tools/node-tools/systemctl/options.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { quoteForShell } from '#shell';
import { resumedCluster, type Student } from '../../../student.ts';
import { undoAfterTest } from '../../../undo.ts';

const STATE = 'systemctl show kubelet -p MainPID -p ActiveState; systemctl is-enabled kubelet';

describe('systemctl', () => {
  let student: Student;
  const onNode = (line: string): string => `ssh worker-1 ${quoteForShell(line)}`;
  const outputOf = async (line: string): Promise<string> => student.sh(`{ ${line}; } 2>&1; true`);

  beforeAll(async () => {
    student = await resumedCluster('systemctl', { controlPlanes: 1, workers: 1 });
  });

  it.each([
    ['systemctl stop kubelet --bogus', "systemctl: unrecognized option '--bogus'"],
    ['systemctl stop --dry-run kubelet; echo $?', '0'],
    ['systemctl stop kubelet --help', 'systemctl [OPTIONS...]'],
    ['systemctl stop kubelet ""', 'Failed to mangle name: Invalid argument'],
    ['systemctl -H worker-2 stop kubelet', "--host isn't supported"],
    ['systemctl --user stop kubelet', "--user isn't supported"],
    ['systemctl disable --runtime kubelet', "--runtime isn't supported for disable"],
    ['systemctl disable --now=false kubelet', "option '--now' doesn't allow an argument"],
    ['systemctl reload kubelet', 'Job type reload is not applicable'],
    ['systemctl daemon-reload kubelet', 'Too many arguments.'],
    ['systemctl status kubelet -l --no-pag -o cat -n0', 'active (running)'],
    ['service kubelet stop --dry-run', 'Usage: service'],
  ])('%s changes nothing', async (line, text) => {
    const before = await student.sh(onNode(STATE));
    expect(await outputOf(onNode(line))).toContain(text);
    expect(await student.sh(onNode(STATE))).toBe(before);
  });

  it.each([
    ['systemctl list-units --no-legend --type=swap', ''],
    ['systemctl list-units --no-legend --state=dead "kube*"', ''],
    ['systemctl list-units --no-legend -t service --state=running "kube*" | awk "{print \\$1}"', 'kubelet.service\n'],
    ['systemctl list-unit-files --no-legend --state=disabled', 'apparmor.service disabled enabled\n'],
    ['systemctl list-unit-files --no-legend --state=masked; echo $?', '1\n'],
    ['systemctl list-unit-files --no-legend "*let.service"', 'kubelet.service enabled  enabled\n'],
    ['systemctl --type=servce', "Unknown unit type or load state 'servce'.\nUse -t help to see a list of allowed values.\n"],
  ])('%s lists only what its options select', async (line, text) => {
    expect(await outputOf(onNode(line))).toBe(text);
  });

  it('answers only with its exit code when systemctl is quiet', async () => {
    const line = 'for verb in is-active is-enabled is-failed; do systemctl -q $verb containerd; echo $?; done; systemctl -q is-active none';
    expect((await student.run(onNode(line))).stdout).toBe('0\n0\n1\n');
  });

  it('leaves a stopped unit stopped at try-restart', async () => {
    await undoAfterTest(student);
    expect(await outputOf(onNode('systemctl stop kubelet; systemctl try-restart kubelet; systemctl is-active kubelet'))).toBe('inactive\n');
  });
});
