/** journalctl's filters and formats, on a running node. */
// @covers src/os/systemd/journal.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('command lines', { controlPlanes: 1, workers: 1 });
});

const on = (machine: string, line: string): Promise<string> => student.sh(`ssh ${machine} '${line}' 2>&1; echo exit=$?`);

describe('journalctl', () => {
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
  ])('%s', async (line, expected) => {
    expect(await on('worker-1', line)).toMatch(expected);
  });
});
