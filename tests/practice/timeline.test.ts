/** An incident's timeline and a check that has to hold, with the manual's example as a teacher's own file. */
// @covers src/lessons
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { readTask, shownIncident } from '#lessons';
import { accountOf } from '../../src/lessons/engine/incident/account.ts';
import type { Fact } from '../../src/lessons/engine/incident/events.ts';
import { timelineOf } from '../../src/lessons/engine/incident/timeline.ts';
import { FakeDevice } from '../lessons/fake-device.ts';
import { visit } from '../lessons/visit.ts';

const ID = 'tasks/outage.md';
const CURE = 'ssh control-plane cp /root/kube-scheduler.yaml /etc/kubernetes/manifests';
const TEXT = `---
kind: task
domain: troubleshooting
cluster: { controlPlanes: 1, workers: 0 }
${/### Incidents[^]+?```yaml\n([^]+?)```/.exec(readFileSync('docs/teach/AUTHORING.md', 'utf8'))![1]!}---
## Pods stay pending

~~~checks
active: { says: Pods get scheduled, holds: 40s, when: 'machine["control-plane"].parts["kube-scheduler"].leader' }
~~~

~~~solution
- ${CURE}
~~~
`;

test('the timeline survives a restore and a reload, and waits for a cure that holds', async () => {
  const device = { storage: new FakeDevice(), keepsAttempts: true, files: { [ID]: TEXT } };
  const first = await visit(device, undefined, false);
  await first.settle(first.lab.practice.open(ID, 0));
  await first.settle(first.lab.run('kubectl create configmap mine; kubectl create configmap dry --dry-run=server; ssh control-plane ls'));
  const snapshot = await first.settle(first.lab.snapshots.take());
  await first.settle(first.lab.snapshots.restore(snapshot.id));
  await first.settle(first.lab.run('sleep 5'));
  await first.settle(first.course().save());
  first.lab.close();

  const { lab, settle, course } = await visit(device, undefined, false);
  onTestFinished(() => lab.close());
  await lab.practice.list();
  await settle(course().practice.resume(ID));
  await settle(lab.run(`sleep 5; ${CURE}; sleep 25; (sleep 10; ssh control-plane rm /etc/kubernetes/manifests/kube-scheduler.yaml) &`));
  expect(await settle(lab.practice.grade())).toMatchObject({ points: 0, damage: [] });
  await expect(lab.practice.timeline()).rejects.toThrow('needs full points');
  await settle(lab.run(CURE));
  expect(await settle(lab.practice.grade())).toMatchObject({ points: 1 });
  expect((await lab.practice.timeline()).map(({ kind, text }) => `${kind}: ${text}`)).toMatchInlineSnapshot(`
    [
      "cause: The scheduler's manifest was moved away.",
      "consequence: \`kube-scheduler\` on \`control-plane\` was no longer the leader.",
      "consequence: Check failing: Pods get scheduled",
      "consequence: \`kube-scheduler\` on \`control-plane\` stopped.",
      "change: You created \`configmaps/default/mine\`.",
      "change: You restored a snapshot of the lab, as Undo does.",
      "change: You made changes on \`control-plane\`.",
      "consequence: \`kube-scheduler\` on \`control-plane\` started.",
      "consequence: \`kube-scheduler\` on \`control-plane\` became the leader.",
      "change: You made changes on \`control-plane\`.",
      "consequence: \`kube-scheduler\` on \`control-plane\` was no longer the leader.",
      "consequence: \`kube-scheduler\` on \`control-plane\` stopped.",
      "change: You made changes on \`control-plane\`.",
      "consequence: \`kube-scheduler\` on \`control-plane\` started.",
      "consequence: \`kube-scheduler\` on \`control-plane\` became the leader.",
      "recovery: Check passing again: Pods get scheduled",
    ]
  `);
  const { account, load } = shownIncident(course().practice.present!, 'en')!;
  const times = account.milestones.map(({ wallMs }) => wallMs!);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect(account.milestones[2]).toMatchObject({ text: 'You made changes on `control-plane`.', caveat: expect.stringContaining('last of') });
  expect(load.at(-1)!.wallMs).toBeGreaterThan(times[3]!);
});

test('repeats are counted until the next change, and what stops together shares an entry', () => {
  const oom: Fact = ['outOfMemory', 'shop/web'];
  const facts: Fact[] = [oom, ['exited', 'etcd', 'a'], ['exited', 'etcd', 'b'], oom, ['deleted', 'pods/shop/db'], oom];
  const events = facts.map((fact, wallMs) => ({ fact, wallMs }));
  expect(timelineOf(events, readTask(TEXT, ID), 9, 'de')).toMatchObject([
    { count: 2, wallMs: 0, lastWallMs: 3 },
    { text: 'Beendet: `etcd` auf `a`, `b`.' },
    { kind: 'change' },
    { count: 1, wallMs: 5 },
  ]);
});

const FAILS: Fact = ['failing', 'active'];
const PASSES: Fact = ['passing', 'active'];
const DELETES: Fact = ['deleted', 'pods/a'];

/** The account of these facts, by second, 300 seconds after the cause. */
function accountAfter(facts: readonly (readonly [number, Fact])[]) {
  const events = [[0, ['cause']] as const, [5, FAILS] as const, ...facts].map(([second, fact]) => ({ fact, wallMs: second * 1_000 }));
  return accountOf(events, readTask(TEXT, ID), 300_000, 'en');
}

test.each<[string, string, (readonly [number, Fact])[]]>([
  [
    'one change',
    '50 You deleted `pods/a`. 70',
    [
      [50, DELETES],
      [70, PASSES],
    ],
  ],
  [
    'one command',
    '58 You deleted `pods/a`, `pods/b`. 70',
    [
      [50, DELETES],
      [58, ['deleted', 'pods/b']],
      [70, PASSES],
    ],
  ],
  [
    'cleaning up afterward',
    '50 You deleted `pods/a`. 70',
    [
      [50, DELETES],
      [70, PASSES],
      [80, ['created', 'pods/b']],
    ],
  ],
  [
    'a lull just before the cure',
    '82 You deleted `pods/a`. 82',
    [
      [20, PASSES],
      [40, FAILS],
      [70, PASSES],
      [82, DELETES],
    ],
  ],
  [
    'a relapse',
    '150 You changed `a`. last of 2 170',
    [
      [10, DELETES],
      [20, PASSES],
      [99, FAILS],
      [150, ['changed', 'a']],
      [170, PASSES],
    ],
  ],
  [
    'an undone change',
    '60 You changed `a`. last of 2 70',
    [
      [90, DELETES],
      [30, ['restored']],
      [60, ['changed', 'a']],
      [70, PASSES],
    ],
  ],
  ['no change', 'The lab can’t tell, because it recorded no change of yours before the recovery. 70', [[70, PASSES]]],
  [
    'a recovery that is too young',
    'None has worked yet.',
    [
      [280, DELETES],
      [290, PASSES],
    ],
  ],
])('the cure and the recovery after %s', (_what, expected, facts) => {
  const [cause, effect, cure, recovery] = accountAfter(facts).milestones.map((each) => ({
    ...each,
    second: each.wallMs && each.wallMs / 1_000,
  }));
  expect([cause, effect]).toMatchObject([{ second: 0 }, { second: 5, text: 'The check “Pods get scheduled” began to fail.' }]);
  const parts = [cure!.second, cure!.text, cure!.caveat?.match(/last of \d/)?.[0], recovery!.second];
  expect(parts.filter(Boolean).join(' ')).toBe(expected);
});

test('a band shows each period in which its check failed, even around a brief recovery', () => {
  const failures = [
    { fromMs: 5_000, untilMs: 20_000 },
    { fromMs: 40_000, untilMs: 300_000 },
  ];
  expect(
    accountAfter([
      [20, PASSES],
      [40, FAILS],
    ]).bands,
  ).toEqual([{ says: 'Pods get scheduled', failures }]);
});
