/** A lab of blank machines. */
// @covers src/cluster/machines
import { expect, it } from 'vitest';
import { memoryStore } from '#lab';
import { completeSpec, whySpecInvalid, type ClusterSpec } from '#spec';
import { readWork } from '#lab/share';
import { readTask } from '#lessons';
import { withAttempt } from '../../practice/attempts.ts';
import { simulatedLab } from '../simulated-lab.ts';
import { atTheKeyboard } from '../student.ts';

it.each([
  [{ hosts: ['Server'] }, 'not a valid host name'],
  [{ hosts: [7] }, 'not a valid host name'],
  [{ hosts: 'a,b' }, 'not a list'],
  [{ hosts: ['a', 'a'] }, 'already exists'],
  [{ hosts: ['worker-1'] }, 'already exists'],
  [{ hosts: ['localhost'] }, 'reserved'],
  [{ hosts: Array.from({ length: 60 }, (_, at) => `h${at}`) }, 'more than the 60'],
  [{ controlPlanes: 0 }, 'no hosts'],
  [{ controlPlanes: 0, hosts: ['a'], workers: 1 }, 'workers: 1 needs a control plane node'],
  [{ controlPlanes: 0, hosts: ['a'], addons: ['ingress'] }, 'needs a control plane node'],
])('refuses the spec %#', (spec, reason) => {
  expect(whySpecInvalid(completeSpec(spec as Partial<ClusterSpec>))).toEqual([expect.stringContaining(reason)]);
});

it('keeps its hosts through a restore, a saved file and a reload', async () => {
  const store = memoryStore();
  const spec = { controlPlanes: 0, hosts: ['server', 'load-balancer'] };
  const { lab, sh, settle, simulation } = atTheKeyboard(await simulatedLab('hosts', spec, store, { resume: true }));
  const names = async (): Promise<string[]> => (await lab.machines.list()).map(({ name }) => name);
  await settle(lab.ready, 1_000);
  await sh('test ! -e .kube/config && ssh server "echo first > note"');
  await expect(settle(lab.fetch('/version'))).rejects.toThrow('.kube/config');
  await expect(lab.machines.add({ role: 'worker' })).rejects.toThrow('built no cluster');

  const { id } = await settle(lab.snapshots.take());
  expect(await settle(lab.machines.add({ role: 'host', name: 'extra' }))).toMatchObject({ address: '10.0.0.103', components: [] });
  expect(await sh('ssh server "rm note; ssh extra hostname"')).toBe('extra\n');
  await settle(lab.machines.remove('load-balancer'));
  expect((await settle(readWork(lab))).shape).toMatchObject({ controlPlanes: '0', hosts: 'server,extra' });
  await settle(lab.snapshots.restore(id));
  expect(await names()).toEqual(['server', 'load-balancer', 'workstation']);

  await settle(lab.load(await lab.save()), 300_000);
  await settle(lab.ready);
  await sh('ssh server cp note /tmp/note; sleep 3');
  lab.close();
  const next = atTheKeyboard(await simulatedLab('hosts', {}, store, { resume: true, simulation }));
  await next.settle(next.lab.ready, 1_000);
  expect(await next.sh('ssh server cat /tmp/note')).toBe('first\n');
  next.lab.close();
});

const TASK = `---
id: note
kind: task
title: Leave a note
minutes: 1
domain: architecture
cluster: { controlPlanes: 0, hosts: [server] }
---

## Task

Create a note.

~~~checks
note:
  says: The note exists
  points: 1
  probe: ssh server ls note
  when: printed.code == 0
~~~

~~~solution
- ssh server touch note
~~~
`.replaceAll('~~~', '```');

it('sets up and grades a task without waiting for a cluster', () =>
  withAttempt(readTask(TASK, 'note.md'), async ({ student, session, play, grade }) => {
    expect(student.simulation.nowMs).toBeLessThan(2_000);
    expect((await grade()).points).toBe(0);
    await play(session.task.solutions[0]!);
    expect((await grade()).points).toBe(1);
  }));
