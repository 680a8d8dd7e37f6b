/** `upgrade-a-cluster` was released as a patch upgrade on 1.33. Its attempts resume at one step here, and at every step in the long run. */
import { expect, test } from 'vitest';
import { commandsIn } from '#lessons';
import type { AttemptHead } from '../../src/lessons/engine/attempts/attempt-store.ts';
import released from '../unit/lessons/content/released-fingerprints.json';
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

async function storeReleasedAttempt(storage: FakeDevice, passed: number): Promise<void> {
  const tab = await visit({ storage, keepsAttempts: true, kubernetesVersion: '1.33' }, undefined, false);
  await tab.settle(tab.lab.lessons.open(ID));
  for (const line of RELEASED_STEPS.slice(0, passed).flat()) await run(tab, line);
  await tab.settle(tab.course().save());
  tab.lab.close();
  const body = storage.values.get(`body/lesson/${ID}`) as { head: AttemptHead };
  body.head = { ...body.head, fingerprint: released.lessons[ID] };
  storage.values.set(`head/lesson/${ID}`, body.head);
}

test.each(process.env['EVERY_LESSON'] ? [0, 1, 2, 3, 4] : [1])("today's text finishes an attempt with %i passed steps", async (passed) => {
  const storage = new FakeDevice();
  await storeReleasedAttempt(storage, passed);
  const tab = await visit({ storage, keepsAttempts: true }, undefined, false);
  await tab.lab.lessons.list();
  await tab.settle(tab.course().resume(ID));
  await tab.advance(PAUSE_MS);
  expect(tab.course().attempts.current).toMatchObject({ status: 'kept', subject: { isResumed: true, neededVersion: undefined } });

  const { session } = tab.course().present!;
  for (const [at, step] of [...session.lesson.steps.entries()].slice(passed)) {
    expect(session.state.step).toBe(at);
    for (const { text } of commandsIn(step.text)) await run(tab, session.textOf(text, at)!);
  }
  await tab.settle(session.beginYourTurn());
  await tab.settle(session.solve());
  expect(session.state).toMatchObject({ phase: 'finished', yourTurn: 'passed' });
  expect((await run(tab, 'kubectl get nodes')).match(/v1\.\S+/g)).toEqual(['v1.33.14', 'v1.33.14', 'v1.33.14']);
  tab.lab.close();
});
