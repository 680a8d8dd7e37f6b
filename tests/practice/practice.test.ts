/** `lab.practice`, with the example task of the manual. */
// @covers src/lab/api/classroom.ts
// @covers src/lab/api/tasks.ts
// @covers src/lessons
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { visit } from '../lessons/visit.ts';

const EXAMPLE = /\n## Tasks\n[^]+?````markdown\n([^]+?)````/.exec(readFileSync('docs/teach/AUTHORING.md', 'utf8'))![1]!;
const ID = 'tasks/my-task.md';

async function withTask(text = EXAMPLE) {
  const site = await visit({ files: { [ID]: text } });
  onTestFinished(() => site.lab.close());
  const { lab, settle } = site;
  const sh = async (line: string) => expect(await settle(lab.run(line))).toMatchObject({ exitCode: 0 });
  const opened = await settle(lab.practice.open(ID, 0));
  const [, name, count] = /`(\w+)` run (\d)/.exec(opened.text)!;
  return { ...site, sh, opened, name: name!, count: count!, grade: () => settle(lab.practice.grade()) };
}

test('a task is graded by the cluster, and its first and best grades are saved', async () => {
  const { lab, settle, sh, grade, course, name, count, opened, running } = await withTask();
  expect(opened).toEqual({ text: `Make the Deployment \`${name}\` run ${count} ready pods. Keep its image.` });
  expect(await grade()).toEqual({
    points: 0,
    of: 3,
    checks: [
      {
        id: 'scaled',
        text: `${count} pods are ready`,
        passed: false,
        points: 0,
        of: 3,
        found: '1 (deployment/web, status.readyReplicas)',
        expected: `${count}`,
      },
      { id: 'image', text: 'The image is unchanged', passed: true, points: 0, of: 0 },
      { id: 'collateral', text: 'Nothing else was deleted or stopped', passed: true, points: 0, of: 0 },
    ],
    damage: [],
    fingerprint: expect.any(Number),
    details: { scaled: { explanation: expect.objectContaining({ found: '1' }), isWrongSetting: false } },
  });
  await sh(`kubectl delete deployment ${name}; kubectl create deployment ${name} --image=nginx:1.27 --replicas=${count}`);
  await lab.time.setRate(0);
  expect(await grade()).toMatchObject({ points: 3 });
  expect(lab.time.rate, 'a paused lab stays paused').toBe(0);
  expect(course().progress.all.tasks.get(ID)).toMatchObject({ attempts: 1, first: { points: 0 }, best: { points: 3 } });

  expect((await settle(lab.practice.open(ID))).text, 'the next variant').not.toBe(opened.text);
  await lab.practice.close();
  expect(running.size).toBe(0);
  await expect(lab.practice.grade()).rejects.toThrow('no task is open');
});

test('damage and guards cost points', async () => {
  const { lab, settle, sh, grade, name } = await withTask();
  await settle(lab.practice.solve());
  await sh('kubectl -n kube-system scale deployment coredns --replicas=0; kubectl -n kube-system delete configmap kubeadm-config');
  await sh(`kubectl rollout status deployment ${name}; ssh control-plane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /root`);
  const damaged = await grade();
  expect(damaged.points).toBe(2);
  expect(damaged).toMatchObject({
    damage: [
      { what: 'unavailable', name: 'deployments/kube-system/coredns' },
      { what: 'deleted', name: 'configmaps/kube-system/kubeadm-config' },
      { what: 'stopped', name: 'machines/control-plane/kube-scheduler' },
    ],
  });
  await lab.faults.begin('freeze', { machine: 'control-plane', component: 'kube-apiserver' });
  const { points, checks } = await grade();
  expect([points, checks.map((check) => check.points)], 'without an API server').toEqual([0, [0, -2, -1]]);
});

test("the model solution starts again if the learner's work is in its way, and its grade isn't saved", async () => {
  const { lab, settle, sh, grade, course, name } = await withTask();
  await sh(`kubectl delete deployment ${name}`);
  await settle(lab.practice.solve());
  expect(await grade()).toMatchObject({ points: 3 });
  expect(course().progress.all.tasks.size).toBe(0);
});

test('a lesson and a task take turns, and a refused call leaves the open one alone', async () => {
  const { lab, settle, course, running } = await withTask();
  await expect(lab.practice.open('nope')).rejects.toThrow('there is no task "nope"');
  await expect(lab.practice.open(ID, -1)).rejects.toThrow('a seed is a text or a whole number');
  expect(course().practice.present?.phase).toBe('working');
  const grading = lab.practice.grade().catch(String);
  // Lab time stands still while the lesson loads, so the grading can't end first.
  const opening = lab.lessons.open('who-is-who');
  expect(await grading).toContain('the task was closed');
  await settle(opening);
  expect(course().practice.present).toBeUndefined();
  await settle(lab.practice.open(ID, 'any text'));
  expect([course().present, running.size]).toEqual([undefined, 1]);
});

test('a setup that fails says why', async () => {
  const { lab, settle } = await visit({ files: { [ID]: EXAMPLE.replace('kubectl create', 'kubectl craete') } });
  onTestFinished(() => lab.close());
  await expect(settle(lab.practice.open(ID))).rejects.toThrow('unknown command "craete"');
  await expect(lab.practice.grade()).rejects.toThrow('unknown command "craete"');
});
