/** A learner leaves while a command is running, and finds the way back, by real keys and clicks. */
// @covers src/ui/app/shell/cut-off-notice.svelte
import type { Frame, Page } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { CURRENT } from '#releases';
import { openClockMenu } from '../../../dock.ts';
import { sampleOf } from '../../../../sample.ts';
import { seriousViolations } from '../../../axe.ts';
import { openCourseSite } from '../../../course-site.ts';
import { asksBeforeClosing, CURRENT_VERSION, openLab, SMALL, untilSaved } from '../../../lab-page.ts';
import { learnerIn } from '../../../learner.ts';
import { lessonState, playStoreLesson, STORE_LESSON } from '../../../store-lesson.ts';
import { STORY } from '../../../story.ts';

const NOTICE = '[data-cut-off]';
const SCREEN = '.xterm-rows';
const HELM = 'helm upgrade --install shop ./shop --wait --set readinessProbe.initialDelaySeconds=12';
const DRAIN = 'kubectl drain worker-1 --ignore-daemonsets --force';
const INSTALL_KUBEADM = `ssh server bash -e <<'END'
sysctl -w net.ipv4.ip_forward=1
repository=https://pkgs.k8s.io/core:/stable:/v${CURRENT}/deb
curl -fsSL $repository/Release.key | gpg --dearmor -o /etc/apt/keyrings/k.gpg
echo "deb [signed-by=/etc/apt/keyrings/k.gpg] $repository/ /" > /etc/apt/sources.list.d/k.list
apt-get update
apt-get install -y containerd kubelet kubeadm kubectl
containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' > /etc/containerd/config.toml
systemctl restart containerd
END`;

async function start(query: string) {
  const open = await openLab(query, { viewport: { width: 1280, height: 720 } });
  onTestFinished(() => open.close());
  await open.ready();
  return { ...learnerIn(open.page), open };
}

async function goBack(frame: Page | Frame, warning = 'undoes everything else'): Promise<void> {
  const { button, says } = learnerIn(frame);
  await button('Go back…').click();
  await says('dialog').toContain(warning);
  await button('Go back').click();
  await says(NOTICE).toContain('You can run them again');
}

async function runAgain(frame: Page | Frame, line: string): Promise<void> {
  const { button, says, page } = learnerIn(frame);
  await button(`Paste: ${line}`).click();
  await says(SCREEN).toSatisfy((text: string) => text.replace(/\s/g, '').endsWith(line.replace(/\s/g, '')));
  await page.keyboard.press('Enter');
}

async function helmInDock(): Promise<void> {
  const site = await openCourseSite();
  onTestFinished(() => site.close());
  const { page } = site;
  site.texts.set('/dist/embed.json', JSON.stringify({ allowedOrigins: [site.origin] }));
  const script = '<script src="https://lab.example.org/live.js"></script>';
  const run = () => page.getByRole('button', { name: /^Run/ }).click();
  const turnPage = () => page.getByRole('link', { name: 'Next' }).click();
  const dock = page.frameLocator('iframe');
  await page.route(/[?]dock/, (route) => route.fulfill({ contentType: 'text/html', body: 'A lab that is slow to load' }));
  await site.paste(
    `${script}<a href="/course">Next</a><pre><code class="language-sh">helm create shop\n${HELM}\nkubectl get pods</code></pre>`,
  );
  await run();
  expect(await asksBeforeClosing(page)).toBe(true);
  await turnPage();
  await dock.getByText('slow to load').waitFor();
  await page.unrouteAll();
  await turnPage();
  await expect
    .poll(() => dock.locator(`${NOTICE} li`).allInnerTexts())
    .toEqual(['helm create shop', HELM, 'kubectl get pods'].map((line) => `Didn’t run:\n${line}\nPaste`));
  await dock
    .locator(NOTICE)
    .getByRole('button', { name: /You left/ })
    .click();
  await run();
  await dock.locator(SCREEN).getByText('Installing it now').waitFor();
  await expect.poll(() => learnerIn(page.frames()[1]!).sh('helm list --pending -q')).toBe('shop');
  expect(await asksBeforeClosing(page)).toBe(true);
  await turnPage();
  await dock.locator(NOTICE).waitFor();
  const frame = page.frames()[1]!;
  const { says, sh, change, type, button } = learnerIn(frame);
  await says(NOTICE).toMatch(/Cut off:\s+helm upgrade[^]*Didn’t run:\s+kubectl get pods[^]*helm uninstall/);
  await says(NOTICE).not.toContain('helm create');
  await frame.evaluate(() => lab.ready);
  await change('touch later');
  await goBack(frame, 'That includes: touch later');
  expect(await sh('helm list -q')).toBe('');
  await runAgain(frame, HELM);
  await expect.poll(() => sh('helm list --deployed -q')).toBe('shop');
  await untilSaved(page);
  await type('echo $((6*7)); sleep 999; touch closed');
  await says(SCREEN).toContain('42');
  for (const answer of ['Cancel', 'Leave']) {
    await button('More options').click();
    await frame.getByRole('menuitem', { name: 'Close the lab' }).click();
    await says('dialog').toMatch(/Leave before this command has finished[^]*touch closed/);
    await button(answer).click();
  }
  await page.locator('iframe').waitFor({ state: 'detached' });
  expect([await asksBeforeClosing(page), site.errors]).toEqual([false, []]);
}

async function helmInBackground(): Promise<void> {
  const { open, page, type, says, sh } = await start(`${SMALL}&${CURRENT_VERSION}`);
  const helm = `${HELM.replace('=12', '=200')} &> helm.log`;
  await type('helm create shop; kubectl proxy &> proxy.log & kubectl get pods -w > pods.log & (sleep 1; touch quick) &');
  await expect.poll(() => sh('cat quick && cat proxy.log')).toContain('Starting to serve');
  await untilSaved(page);
  await type(`${helm} &`);
  await expect.poll(() => sh('helm list --pending -q')).toBe('shop');
  await type('echo $((6*7))');
  await says(SCREEN).toMatch(/^42\s*$/m);
  expect(await asksBeforeClosing(page)).toBe(true);
  await open.reload();
  await says(SCREEN).toContain('Ended when the cluster resumed: helm upgrade');
  await says(`${NOTICE} li`).toBe(`Cut off:\n${helm}\nPaste`);
  await goBack(page);
  expect(await sh('helm list -q')).toBe('');
  await type(`${helm} &`);
  await expect.poll(() => sh('helm list --pending -q')).toBe('shop');
  await learnerIn(page).button(/^Undo/).click();
  await says(SCREEN).toContain('Undone: helm');
  await untilSaved(page);
  expect(open.errors).toEqual([]);
}

async function kubeadmInFreeLab(): Promise<void> {
  const { open, page, type, says } = await start(`?controlPlanes=0&hosts=server&${CURRENT_VERSION}`);
  await open.sh(INSTALL_KUBEADM);
  await type('ssh server');
  await says(SCREEN).toContain('root@server');
  await type('journalctl -f');
  await says(SCREEN).not.toMatch(/(?:#|-f)\s*$/);
  expect(await asksBeforeClosing(page)).toBe(false);
  await page.keyboard.press('Control+c');
  await type('kubeadm init');
  await says(SCREEN).toMatch(/control-plane|kubelet-check/);
  expect(await asksBeforeClosing(page)).toBe(true);
  await open.reload();
  await says(NOTICE).toMatch(/kubeadm init \(ssh server\)[^]*kubeadm reset/);
  await goBack(page);
  await runAgain(page, 'kubeadm init');
  await says(SCREEN).toContain('--discovery-token-ca-cert-hash');
  await untilSaved(page);
  await open.reload();
  await openClockMenu(page);
  await page.getByRole('region', { name: 'History' }).waitFor();
  await page.keyboard.press('Escape');
  await says(SCREEN).toContain('root@server');
  expect([await page.locator(NOTICE).count(), open.errors]).toEqual([0, []]);
}

async function drainIn(query: string): Promise<void> {
  const { open, page, type, says, sh, working, button } = await start(`${SMALL}&${query}`);
  const isLesson = query.startsWith('lesson');
  const isCordoned = () => sh('kubectl get node worker-1 -o jsonpath={.spec.unschedulable}');
  await working();
  await open.sh(
    `kubectl run held --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}' && kubectl wait --for=condition=Ready pod/held`,
  );
  await open.sh('kubectl create pdb held --selector=run=held --min-available=1');
  await type(DRAIN);
  await says(SCREEN).toContain('error when evicting');
  await page.keyboard.type('touch next\n');
  expect(await asksBeforeClosing(page)).toBe(true);
  await open.reload();
  await working();
  await says(NOTICE).toMatch(/Cut off:\s+kubectl drain[^]*Didn’t run:\s+touch next/);
  expect([await isCordoned(), await seriousViolations(page)]).toEqual(['true', []]);
  if (isLesson) await playStoreLesson(page, 1);
  await goBack(page);
  expect(await isCordoned()).toBe('');
  if (isLesson) expect(await lessonState(page)).toMatchObject({ step: 1 });
  else {
    await button(/^Undo/).click();
    await says(SCREEN).toContain('Undone: Go back');
    await open.ready();
    expect(await isCordoned()).toBe('true');
  }
  expect(open.errors).toEqual([]);
}

async function leaveWithinPage(): Promise<void> {
  const { open, page, type, says, button, working, lesson } = await start(`${SMALL}&lesson=${STORE_LESSON}`);
  const leave = () => lesson.choose('Leave the lesson');
  await working();
  await type('echo $((6*7)); sleep 999; touch in-lesson');
  await says(SCREEN).toContain('42');
  await leave();
  await says('dialog').toContain('touch in-lesson');
  await button('Leave').click();
  await page.evaluate(() => (location.hash = 'map'));
  await says(SCREEN).toMatch(/^\S+\s*$/);
  await open.ready();
  await type('echo $((6*7)); sleep 999; touch in-own');
  await says(SCREEN).toContain('42');
  await page.evaluate((id) => lab.lessons.open(id), STORE_LESSON);
  await says(NOTICE).toContain('in-lesson');
  await page.evaluate(() => lab.lessons.close());
  await says(NOTICE).toBe('');
  const other = learnerIn(await open.context.newPage());
  await other.page.goto(open.url + SMALL);
  await other.button('Take over here').click();
  await other.says(NOTICE).toContain('in-own');
  await other.page.evaluate(() => lab.reset());
  await other.says(NOTICE).toBe('');
}

const CASES: [string, () => Promise<void>][] = [
  ['Helm in the dock of another site', helmInDock],
  ['Helm in a background job', helmInBackground],
  ['kubeadm init in the free lab', kubeadmInFreeLab],
  ['a drain in a task', () => drainIn('task=deployment-with-probe&seed=1')],
  ['a drain in a lesson', () => drainIn(`lesson=${STORE_LESSON}`)],
  ['leaving a lesson, and moving to another tab', leaveWithinPage],
];

test.each(sampleOf(CASES))('the page asks, names what was cut off, and goes back: %s', STORY, (_name, play) => play());
