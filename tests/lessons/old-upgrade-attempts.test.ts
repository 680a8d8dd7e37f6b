/** `upgrade-a-cluster` was released as a patch upgrade on 1.33. Its attempts still resume. */
// @covers src/lessons
import { expect, test } from 'vitest';
import { commandsIn } from '#lessons';
import type { AttemptHead } from '../../src/lessons/engine/attempts/attempt-store.ts';
import released from '../unit/lessons/content/released-fingerprints.json';
import { sampleOf } from '../sample.ts';
import { FakeDevice } from './fake-device.ts';
import { visit, type Visit } from './visit.ts';

const ID = 'upgrade-a-cluster';
const PAUSE_MS = 3_000;

const install = (node: string, ...names: string[]): string =>
  `ssh ${node} 'apt-mark unhold ${names.join(' ')} && apt-get update &&
    apt-get install -y ${names.map((name) => `${name}=1.33.14-1.1`).join(' ')} && apt-mark hold ${names.join(' ')}'`;

const upgradeKubelet = (node: string): string[] => [
  `kubectl drain ${node} --ignore-daemonsets`,
  install(node, 'kubelet', 'kubectl'),
  `ssh ${node} 'systemctl daemon-reload && systemctl restart kubelet'`,
  `kubectl uncordon ${node}`,
];

/** What each step of the released lesson did. */
const RELEASED_STEPS = [
  [install('control-plane', 'kubeadm')],
  ['ssh control-plane kubeadm upgrade apply v1.33.14 -y'],
  upgradeKubelet('control-plane'),
  [install('worker-1', 'kubeadm'), 'ssh worker-1 kubeadm upgrade node', ...upgradeKubelet('worker-1')],
];

async function run({ lab, settle, advance }: Visit, line: string): Promise<string> {
  const { exitCode, stdout, stderr } = await settle(lab.run(line));
  expect(exitCode, `${line}\n${stderr}`).toBe(0);
  await advance(PAUSE_MS);
  return stdout;
}

async function storeReleasedAttempt(storage: FakeDevice, passed: number, begun: number): Promise<void> {
  const tab = await visit({ storage, keepsAttempts: true, kubernetesVersion: '1.33' }, undefined, false);
  await tab.settle(tab.lab.lessons.open(ID));
  for (const line of RELEASED_STEPS.slice(0, passed).flat()) await run(tab, line);
  for (const line of RELEASED_STEPS[passed]?.slice(0, begun) ?? []) await run(tab, line);
  await tab.settle(tab.course().save());
  tab.lab.close();
  const body = storage.values.get(`body/lesson/${ID}`) as { head: AttemptHead };
  body.head = { ...body.head, fingerprint: released.lessons[ID] };
  storage.values.set(`head/lesson/${ID}`, body.head);
}

const POINTS = [
  { passed: 2, begun: 2 },
  { passed: 0, begun: 0 },
  { passed: 1, begun: 0 },
  { passed: 3, begun: 2 },
  { passed: 3, begun: 5 },
  { passed: 4, begun: 0 },
];

test.each(sampleOf(POINTS))("today's text finishes an attempt after $passed steps and $begun commands", async ({ passed, begun }) => {
  const storage = new FakeDevice();
  await storeReleasedAttempt(storage, passed, begun);
  const tab = await visit({ storage, keepsAttempts: true }, undefined, false);
  await tab.lab.lessons.list();
  await tab.settle(tab.course().resume(ID));
  await tab.advance(PAUSE_MS);
  expect(tab.course().attempts.current).toMatchObject({ status: 'kept', subject: { isResumed: true, neededVersion: undefined } });

  await tab.course().setLanguage('de');
  const { lesson, session } = tab.course().present!;
  for (const [at, step] of [...lesson.steps.entries()].slice(passed)) {
    expect(session.state.step).toBe(at);
    for (const { text } of commandsIn(step.text)) await run(tab, session.textOf(text, at)!);
  }
  await tab.settle(session.beginYourTurn());
  await tab.settle(session.solve());
  expect(session.state).toMatchObject({ phase: 'finished', yourTurn: 'passed' });
  expect((await run(tab, 'kubectl get nodes')).match(/v1\.\S+/g)).toEqual(['v1.33.14', 'v1.33.14', 'v1.33.14']);

  await tab.settle(tab.course().reset());
  expect(await run(tab, 'kubectl get nodes')).toContain('v1.36.');
  tab.lab.close();
});
