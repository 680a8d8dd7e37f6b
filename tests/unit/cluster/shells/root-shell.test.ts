/** What somebody with a root shell on a machine finds there. */
// @covers src/tools/node-tools/packages/containerd.ts
import { beforeEach, describe, expect, it } from 'vitest';
import { nodePrograms } from '../../../../src/cluster/shells/node-shell.ts';
import { TOOL_NAMES } from '../../../../src/cluster/shells/root-shell.ts';
import { rootShell, services } from './root-shell-bench.ts';

describe('a root shell on a node', () => {
  let site: Awaited<ReturnType<typeof rootShell>>;
  beforeEach(async () => {
    site = await rootShell();
  });

  it.each([
    ['service nonsense status', 'Unit nonsense.service could not be found.\n[4]'],
    [
      'containerd config default | grep Systemd; containerd config dump | grep Systemd',
      '  SystemdCgroup = false\n  SystemdCgroup = true\n',
    ],
    ['ls /opt/cni/bin | head -2; ls /run/containerd', 'bandwidth\nbridge\ncontainerd.sock\n'],
  ])('%s', async (line, answer) => {
    expect(await site.run(line)).toBe(answer);
  });

  it('knows the name of each program before their code is loaded', () => {
    expect(TOOL_NAMES.toSorted()).toEqual([...nodePrograms(services, new Map()).keys()].sort());
  });
});
