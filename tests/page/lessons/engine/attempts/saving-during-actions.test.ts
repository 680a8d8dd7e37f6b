/** A learner changes a file and an object during each kind of a lesson's actions, and then reloads. */
// @covers src/lessons/engine/player.ts
// @covers src/ui/app/shell/keep-work.svelte.ts
import { afterEach, expect, test } from 'vitest';
import { asksBeforeClosing, openLab, SMALL, untilSaved, type LabPage } from '../../../lab-page.ts';
import { learnerIn } from '../../../learner.ts';

const NOT_SAVED = 'Your work isn’t saved yet';
const POWER_OFF = '{ fault: power-off, machine: worker-1 }';
const POWER_ON = '{ end: power-off, machine: worker-1 }';
const LONG_WAIT = '{ wait: 1h }';
let open: LabPage;

const lessonWith = (actions: readonly string[]) => `---
id: acting
title: Acting
cluster: { controlPlanes: 1, workers: 1 }
---

## Press the button

\`\`\`act
says: Act
do:
${actions.map((action) => `  - ${action}`).join('\n')}
\`\`\`

\`\`\`checks
never:
  says: Create a ConfigMap named never
  when: configmaps.exists(c, c.metadata.name == "never")
\`\`\`
`;

async function start(query: string, userAgent?: string) {
  open = await openLab(null, { viewport: { width: 1366, height: 650 } });
  await open.page.addInitScript((agent) => {
    if (agent) Object.defineProperty(navigator, 'userAgent', { value: agent });
    navigator.storage.persist = async () => !(sessionStorage['requests'] = Number(sessionStorage['requests'] ?? 0) + 1);
  }, userAgent);
  if (query) await open.open(query);
  return learnerIn(open.page);
}

async function press(actions: readonly string[]) {
  const learner = await start('');
  await open.page.route(`${open.url}acting.md`, (route) => route.fulfill({ body: lessonWith(actions) }));
  await open.open('?lesson=acting.md');
  await learner.lesson.atStep(1);
  await learner.lesson.button('act').click();
  await learner.lesson.part('[data-does=act]:is([aria-disabled=true], :has(svg))').waitFor();
  return learner;
}

async function work({ type, says }: ReturnType<typeof learnerIn>) {
  await type('echo mine > m.txt; kubectl create configmap meanwhile');
  await says('.xterm-rows').toContain('configmap/meanwhile created');
}

async function expectWorkAfterReload({ lesson, sh }: ReturnType<typeof learnerIn>) {
  await open.reload();
  await lesson.atStep(1);
  await expect.poll(() => sh('cat m.txt; kubectl get configmap meanwhile -o name')).toBe('mine\nconfigmap/meanwhile');
  expect(await open.page.evaluate(() => lab.time.rate)).toBe(1);
}

afterEach(async () => {
  await open.close();
  expect(open.errors).toEqual([]);
});

test.each([
  ['a drill', ['{ drill: [power-off, drain] }'], false],
  ['a wait', [LONG_WAIT], false],
  ['a command that only reads, before a change', ['sleep 3600', POWER_OFF], false],
  ['the wait after a command, a request and faults', ['touch a', '{ request: GET /api }', POWER_OFF, POWER_ON, LONG_WAIT], true],
  ['the wait after a machine’s removal', ['{ remove: worker-1 }', LONG_WAIT], true],
  ['the wait after a new cluster', ['{ cluster: { workers: 1 } }', LONG_WAIT], true],
])('work is saved during %s', async (_name, actions, staysPressed) => {
  const learner = await press(actions);
  if (actions.includes(LONG_WAIT)) await learner.lesson.part('[role=timer]').waitFor();
  await work(learner);
  await untilSaved(open.page);
  expect(await learner.lesson.button('act').getAttribute('aria-disabled'), 'the action is still running').toBe('true');
  await expectWorkAfterReload(learner);
  expect(await learner.lesson.part('[data-does=act] svg').count()).toBe(Number(staysPressed));
});

test('a short wait, which runs at real speed, isn’t called fast-forwarding', async () => {
  const learner = await press(Array.from({ length: 100 }, () => '{ wait: 2s }'));
  await work(learner);
  await open.page.getByText('Working…').waitFor();
  expect(await learner.lesson.part('[role=timer]').count()).toBe(0);
});

test.each([
  ['a command that will change something', ['until test -f go; do sleep 1; done; touch done']],
  ['a wait between two changes', [POWER_OFF, '{ wait: 1h, until: \'configmaps.exists(c, c.metadata.name == "go")\' }', POWER_ON]],
])('during %s, the page says that work isn’t saved until it is', async (_name, actions) => {
  const learner = await press(actions);
  await work(learner);
  await learner.says('header .cluster-state > p').toContain(NOT_SAVED);
  expect(await asksBeforeClosing(open.page)).toBe(true);
  await learner.type('touch go; kubectl create configmap go');
  await untilSaved(open.page);
  await learner.says('header').not.toContain(NOT_SAVED);
  await expectWorkAfterReload(learner);
});

test.each([
  ['after each piece of work', undefined],
  ['only once in Firefox', 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0'],
])('persistent storage is requested %s', async (_name, userAgent) => {
  const { page, change, working } = await start(SMALL, userAgent);
  const requests = () => page.evaluate(() => sessionStorage['requests']);
  await open.ready();
  expect(await requests()).toBeUndefined();
  await change('echo mine > a.txt');
  await expect.poll(requests).toBe('1');
  await page.evaluate(() => lab.practice.open('deployment-with-probe', 1));
  await working();
  await change('echo mine > b.txt');
  await untilSaved(page);
  expect((await requests()) === '1').toBe(userAgent !== undefined);
});
