/** A reader goes from page to page of a course site, by real clicks, and the pods don't notice. */
// @covers src/os/shell/resume
import { expect, onTestFinished, test } from 'vitest';
import { openCourseSite } from '../../course-site.ts';
import { STORY } from '../../story.ts';

function pod(name: string, script: string, more = {}): string {
  const container = { name, image: 'busybox', command: ['sh', '-c', script], volumeMounts: [{ name: 'v', mountPath: '/data' }], ...more };
  const spec = { volumes: [{ name: 'v', emptyDir: {} }], containers: [container] };
  return `kubectl run ${name} --image=busybox --overrides='${JSON.stringify({ spec })}'`;
}

const SET_UP = `kubectl create job slow --image=busybox -- sh -c 'echo start; sleep 25; echo done'
${pod('writer', 'echo first > /data/notes; sleep 3600')}
${pod('maker', 'mkdir /data/logs && sleep 3600')}
${pod('probe', 'touch /tmp/ready; sleep 3600', { readinessProbe: { periodSeconds: 1, exec: { command: ['cat', '/tmp/ready'] } } })}
${pod('worker', 'mkdir /work && sleep 3600')}
kubectl wait pod -l run --for=condition=Ready --timeout=2m
kubectl exec writer -- sh -c 'echo mine >> /data/notes'
kubectl exec worker -- sh -c 'echo kept > /work/file'
kubectl exec probe -- rm /tmp/ready
kubectl wait pod probe --for=condition=Ready=false
echo ready-$?`;
const FACTS = [
  'kubectl exec writer -- cat /data/notes',
  'kubectl exec worker -- cat /work/file',
  'kubectl get pods -l run --no-headers -o custom-columns=:..ready,:..restartCount',
  'kubectl logs job/slow',
];
const look = (turn: number): string => `sleep 6; echo turn-$((${turn})) $(${FACTS.join('; ')}) end`;

test('volumes, files, probes and a Job are as they were after each click on Next', STORY, async () => {
  const site = await openCourseSite();
  onTestFinished(() => site.close());
  const { page } = site;
  const turns = [1, 2, 3, 4, 5, 6];
  const blocks = [SET_UP, ...turns.map(look)].map((text) => `<pre><code class="language-sh">${text.replaceAll('&', '&amp;')}</code></pre>`);
  site.texts.set('/dist/embed.json', JSON.stringify({ allowedOrigins: [site.origin] }));
  await site.paste(`<script src="https://lab.example.org/live.js"></script><a href="/course">Next</a>${blocks.join('')}`);
  const screen = page.frameLocator('iframe').locator('.xterm-rows');
  const run = (index: number) => page.locator('tabernetes-control').nth(index).getByRole('button', { name: /^Run/ }).click();
  await run(0);
  await screen.getByText('ready-0').waitFor();
  let facts = '';
  for (const turn of turns) {
    await Promise.all([page.waitForEvent('load'), page.getByRole('link', { name: 'Next' }).click()]);
    await run(turn);
    facts = await screen.getByText(new RegExp(`turn-${turn} .*end`)).innerText();
    expect(facts).toMatch(/^turn-\d first mine kept true 0 false 0 true 0 true 0 start (done )?end/);
    if (turn > 1 && facts.includes('done')) break;
  }
  expect([facts.includes('done'), site.errors]).toEqual([true, []]);
});
