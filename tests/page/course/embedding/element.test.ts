/** Two `<tabernetes-lab>` in a page of another site that embed.json lists: attributes, methods and events. */
// @covers src/lab/bridge/lab-calls.ts
// @covers src/ui/app/embed/cluster-events.svelte.ts
// @covers src/ui/app/embed/framed-page.svelte.ts
// @covers src/ui/app/embed/lesson-events.svelte.ts
// @covers src/ui/app/embed/serve-parent.svelte.ts
// @covers src/ui/features/course/learn/storage-warning.svelte
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { MachineInfo } from '#lab';
import type { LabElement } from '../../../../src/course/embedding/element.ts';
import { openCourseSite, type CourseSite } from '../../course-site.ts';
import { step, STORY } from '../../story.ts';

const LESSON = `---
id: short
number: 90
title: Short
question: Two steps?
minutes: 1
part: control-plane
about: [etcd]
cluster: { controlPlanes: 1, workers: 1 }
---

## Store

Store a ConfigMap.

\`\`\`checks
stored:
  says: It is stored
  when: configmaps.exists(c, c.metadata.name == "note")
\`\`\`

\`\`\`solution
- kubectl create configmap note
\`\`\`

### Hint: Which verb?

Create.

### Why

etcd has it.

## Rest

That is all.

### Why

It is short.
`;

const SECOND_LAB = '<tabernetes-lab id="two" panels="map" controlPlanes="1" workers="1" height="300" readonly></tabernetes-lab>';
const PAGE = `<script src="https://lab.example.org/tabernetes-lab.js"></script>
<script src="https://lab.example.org/tabernetes-lab.js"></script>
<tabernetes-lab id="one" panels="map,lesson" control-planes="1" workers="1"></tabernetes-lab>
<button>Elsewhere</button>
<script>
  var early = one.call('spec');
  var heard = {};
  for (const name of 'ready resize error fault quorumLost leaderChanged machine stateSnapshot check stepChanged needsFocus lessonCompleted'.split(' ')) {
    heard[name] = [];
    one.addEventListener(name, ({ detail }) => heard[name].push(detail));
  }
</script>`;

/** Acts as a busy computer: once a resumed etcd has elected its leader again, the frame's timers, and so its redraws, are a second late. */
const LATE_REDRAWS = `if (window !== top) {
  const schedule = setTimeout;
  let firstTerm, lateUntil;
  window.setTimeout = (callback, ms) => schedule(() => (Date.now() < lateUntil ? schedule(callback, lateUntil - Date.now()) : callback()), ms);
  const waiting = setInterval(() => {
    if (typeof window.lab?.on !== 'function') return;
    clearInterval(waiting);
    lab.on('machine', ({ components }) => {
      const term = components.find(({ name }) => name === 'etcd')?.raft?.term;
      firstTerm ??= term;
      if (term > firstTerm) lateUntil ??= Date.now() + 1000;
    });
  });
}`;

let site: CourseSite;
const callOf =
  (id: string) =>
  (method: string, ...params: unknown[]) =>
    site.page.locator(id).evaluate((element: LabElement, asked) => element.call(asked.method, ...asked.params), { method, params });
const [one, two] = [callOf('#one'), callOf('#two')];
const heard = (name: string) => expect.poll(() => site.page.evaluate(`heard.${name}`));
const inside = (selector: string) => site.page.frameLocator('#one iframe').locator(selector);

/** Asks the lab itself, and not its view, for the only etcd member and its term. */
async function etcdOf(call: typeof one) {
  const machines = (await call('machines.list')) as MachineInfo[];
  const { components } = machines.find(({ name }) => name === 'control-plane')!;
  return { machine: 'control-plane', term: components.find(({ name }) => name === 'etcd')?.raft?.term };
}

async function open(html = PAGE): Promise<void> {
  await site.paste(html);
  await one('ready');
}

describe('the element', () => {
  beforeEach(async () => {
    site = await openCourseSite();
    site.texts.set('/dist/embed.json', JSON.stringify({ allowedOrigins: [site.origin] }));
    site.texts.set('/dist/short.md', LESSON).set('/dist/private.md', '---\nsecret: 1\n---');
  });
  afterEach(async () => {
    const errors = [...site.errors];
    await site.close();
    expect(errors).toEqual([]);
  });

  test('runs twice in a page, each with its own cluster, events and height', async () => {
    await open(PAGE + SECOND_LAB);
    await two('ready');
    expect([await one('cluster'), await two('cluster')]).toEqual(['lab-1', 'lab-2']);
    expect(await site.page.evaluate('early')).toMatchObject({ controlPlanes: 1, workers: 1 });
    await heard('ready').toEqual([{ version: await one('version'), protocol: 1 }]);
    await heard('leaderChanged').toEqual([await etcdOf(one)]);
    await expect(two('run', 'date')).rejects.toThrow('this lab is readonly');
    await expect.poll(() => site.page.evaluate('[heard.resize.at(-1)?.height - one.clientHeight, two.clientHeight]')).toEqual([0, 300]);
  });

  test.each(['defer', ''])('keeps its cluster when another is added above it, with <script %s>', async (defer) => {
    const element = (text: string) => `<p>${text}</p><tabernetes-lab start="click"></tabernetes-lab>`;
    async function clustersOf(...texts: string[]) {
      await site.paste(`<script src="https://lab.example.org/tabernetes-lab.js" ${defer}></script>${texts.map(element).join('')}`);
      return site.page.$$eval('tabernetes-lab', (all) =>
        all.map(({ shadowRoot }) => new URL(shadowRoot!.querySelector('iframe')!.src).searchParams.get('cluster')),
      );
    }
    expect(await clustersOf('Pods', 'Services')).toEqual(['lab-1', 'lab-2']);
    for (const _visit of [1, 2]) expect(await clustersOf('Nodes', 'Pods', 'Services')).toEqual(['lab-3', 'lab-1', 'lab-2']);
  });

  test('tells only of the current leader at the start, even if its view lags behind', async () => {
    await site.page.addInitScript(LATE_REDRAWS);
    await open();
    await heard('leaderChanged').toEqual([await etcdOf(one)]);
  });

  test('follows its attributes and its calls', STORY, async () => {
    await open();

    await step('follows theme and language without starting anew, and tells of a wrong one', async () => {
      await site.page.evaluate(`one.setAttribute('theme', 'dark'); one.lang = 'de'`);
      await inside('html[lang=de][data-theme=dark]').waitFor();
      await site.page.evaluate(`one.setAttribute('theme', 'pink'); one.lang = 'en'`);
      await heard('error').toEqual([{ message: '"pink" is not one of auto, light, dark' }]);
      await heard('ready').toHaveLength(1);
    });

    await step('sets the speed, pauses, steps and focuses a component', async () => {
      await one('setSpeed', 2);
      await one('pause');
      expect(await one('time.rate')).toBe(0);
      await one('step', 100);
      await one('resume');
      expect(await one('time.rate')).toBe(2);
      await one('focus', 'kube-scheduler');
      await inside('[data-component=kube-scheduler][aria-pressed=true]').waitFor();
      await expect(one('focus', 'nothing')).rejects.toThrow('there is no "nothing"');
    });

    await step('opens no script as its lab', async () => {
      await site.page.evaluate(`one.setAttribute('src', 'javascript:parent.document.title="ran"')`);
      await site.page.getByText('src is not an http').waitFor();
      await expect(one('version')).rejects.toThrow('not in the page');
      expect(await site.page.title()).toBe('Course');
    });
  });

  test('tells of a fault, and brings back the state from before it', async () => {
    await open();
    await heard('leaderChanged').toHaveLength(1);
    await one('run', 'kubectl create configmap kept');
    await site.page.evaluate(`one.call('getState').then((state) => void (window.state = state))`);
    await heard('stateSnapshot').toHaveLength(1);
    await expect(site.page.evaluate(`one.call('setState', state.slice(0, 200))`)).rejects.toThrow(/incomplete/);
    expect(await one('run', 'kubectl delete configmap kept')).toMatchObject({ exitCode: 0 });
    await one('on', 'machine');
    await one('inject', 'power-off', { machine: 'control-plane' });
    await heard('quorumLost').toEqual([{ members: 1, quorum: 1, together: 0 }]);
    await heard('fault').toContainEqual({ message: expect.stringContaining('control-plane'), over: false });
    await heard('machine').toContainEqual(expect.objectContaining({ power: 'off' }));
    await site.page.evaluate(`one.call('setState', state)`);
    await one('ready');
    expect(await one('run', 'kubectl get configmap kept -o name')).toMatchObject({ stdout: 'configmap/kept\n' });
    await heard('quorumLost').toHaveLength(1);
  });

  test('tells of a lesson from its first step to its end', async () => {
    await open();
    const lesson = 'short.md';
    await expect(one('load', 'private.md')).rejects.toThrow('the lab shows why');
    await site.page.evaluate(`one.setAttribute('lesson', '${lesson}')`);
    await heard('stepChanged').toEqual([{ lesson, step: 1 }]);
    await inside('summary:has-text("Which verb?")').click();
    await site.page.getByText('Elsewhere').click();
    await one('run', 'kubectl create configmap note');
    await heard('check').toEqual([{ lesson, id: 'stored', pass: true }]);
    await heard('needsFocus').toEqual([{ lesson, step: 2 }]);
    expect(await one('getProgress')).toEqual({ lesson, step: 2, steps: 2, score: 0.5, done: false });
    await one('lessons.next');
    await heard('lessonCompleted').toEqual([{ lesson, score: 1, seconds: expect.any(Number), hintsUsed: 1 }]);
    for (const number of [1, 2]) await inside(`.lesson-column:has([data-step="${number}"]) [data-does=continue]`).click();
    await inside('p:has-text("Inside another site, your browser may delete your progress")').waitFor();
  });

  test('keeps the learner’s work if its host loads the same step again', async () => {
    await open();
    await one('load', 'short.md', 1);
    await one('run', 'echo mine > a.txt');
    await one('lessons.close');
    await one('load', 'short.md', 1);
    expect(await one('run', 'cat a.txt')).toMatchObject({ stdout: 'mine\n' });
  });

  test('leaves no call waiting when it leaves the page', async () => {
    await open();
    await expect(site.page.evaluate(`Promise.all([one.call('run', 'sleep 999'), one.remove()])`)).rejects.toThrow('has left the page');
  });
});
