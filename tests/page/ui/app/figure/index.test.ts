// @covers src/course/embedding/figures.ts
// @covers src/ui/start/figure-lab.ts
import { readFileSync } from 'node:fs';
import type { Frame } from 'playwright';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { FIGURE_NAMES } from '#lessons';
import { seriousViolations } from '../../../axe.ts';
import { openCourseSite, type CourseSite } from '../../../course-site.ts';
import { until } from '../../../lab-page.ts';
import { step, STORY } from '../../../story.ts';

const SCRIPT = '<script src="https://lab.example.org/tabernetes-lab.js" defer></script>';
const tag = (name: string, more = '') => `<tabernetes-lab figure="${name}" ${more}></tabernetes-lab>`;

let site: CourseSite;
beforeAll(async () => void (site = await openCourseSite()));
afterEach(() => expect(site.errors.splice(0)).toEqual([]));
afterAll(() => site.close());

async function openPage(html: string, width = 720): Promise<void> {
  await site.page.setViewportSize({ width, height: 740 });
  await site.paste(`<style>body { margin: 0 }</style>${SCRIPT}${html}`);
}

async function figureFrame(name: string): Promise<Frame> {
  const find = () => site.page.frames().find((frame) => new URLSearchParams(frame.url().split('?')[1]).get('figure') === name);
  await until(`the frame of ${name}`, async () => find() !== undefined);
  await find()!.locator('main').waitFor();
  return find()!;
}

const sentenceOf = async (frame: Frame) => (await frame.locator('[data-sentence]').textContent())!.replace(/\s+/g, ' ').trim();
const stageOf = (frame: Frame) => frame.locator('main').getAttribute('data-figure');
const untilStage = (frame: Frame, stage: string) => expect.poll(() => stageOf(frame)).toMatch(new RegExp(`^(${stage})$`));

/** What the lab itself reports. */
const clusterOf = (frame: Frame) =>
  frame.evaluate(async () => {
    const machines = await lab.machines.list();
    const members = machines.flatMap(({ name, components }) => components.flatMap(({ raft }) => (raft ? { name, ...raft } : [])));
    return {
      off: machines.filter(({ power }) => power === 'off').map(({ name }) => name),
      leader: members.find(({ role }) => role === 'leader')?.name,
    };
  });
const shell = async (frame: Frame, line: string) => (await frame.evaluate((text) => lab.run(text), line)).stdout.trim();

async function press(frame: Frame, selector: string, by: 'mouse' | 'keyboard'): Promise<void> {
  const button = frame.locator(selector);
  if (by === 'mouse') return button.click();
  await button.waitFor();
  for (let presses = 0; !(await button.evaluate((element) => element === document.activeElement && document.hasFocus())); presses++) {
    expect(presses, `Tab reaches ${selector}`).toBeLessThan(40);
    await site.page.keyboard.press('Tab');
  }
  await site.page.keyboard.press('Enter');
}

async function expectToFit(frame: Frame): Promise<void> {
  const overflowing = await frame
    .locator('html, .picture, [data-sentence], .buttons, .buttons button')
    .evaluateAll((parts) =>
      parts
        .filter((part) => part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1)
        .map((part) => part.className),
    );
  expect(overflowing, await sentenceOf(frame)).toEqual([]);
  expect((await site.page.locator('tabernetes-lab').boundingBox())!.height).toBe(478);
}

async function playToAnswer(frame: Frame, by: 'mouse' | 'keyboard', onFrame = async () => {}): Promise<string[]> {
  const replayed: string[] = [];
  await press(frame, '[data-does=act]', by);
  await untilStage(frame, 'replay|answer|free');
  while ((await stageOf(frame)) === 'replay') {
    replayed.push(await sentenceOf(frame));
    await onFrame();
    await press(frame, '[data-does=next]', by);
    await expect.poll(() => sentenceOf(frame)).not.toBe(replayed.at(-1));
  }
  expect(await stageOf(frame), await sentenceOf(frame)).toBe('answer');
  return replayed;
}

const PLANES_OFF = ['control-plane-1', 'control-plane-2'];
const writesIn = async (frame: Frame) => await shell(frame, 'kubectl get configmaps -o name | grep -c note-');

/** Each compares a figure's answer with its cluster. `drawnLeader` is from before the click. */
const ANSWERS: Record<string, (frame: Frame, answer: string, replayed: string[], drawnLeader: string) => Promise<void>> = {
  async components(frame, answer, replayed) {
    const node = await shell(frame, 'kubectl get pods -o jsonpath={.items[0].spec.nodeName}');
    expect(answer).toContain(`the scheduler picked ${node},`);
    expect(replayed).toHaveLength(5);
    expect(replayed[4]).toContain(`5 of 5 The kubelet on ${node}`);
  },
  async stacked(frame, answer) {
    expect(answer).toMatch(/^No\. All 9 writes failed\..* 1 of 3 members/);
    await expect.poll(() => clusterOf(frame)).toEqual({ off: PLANES_OFF, leader: undefined });
  },
  async external(frame, answer) {
    expect(answer).toMatch(/^Yes\. A write succeeded within \d+ s\. etcd still has all 3 members/);
    expect((await clusterOf(frame)).off).toEqual(PLANES_OFF);
    await expect.poll(() => writesIn(frame)).toMatch(/^[1-9]/);
  },
  async raft(frame, answer, replayed, drawnLeader) {
    const { off, leader } = await clusterOf(frame);
    expect(off).toEqual([drawnLeader]);
    expect(answer).toMatch(new RegExp(`^The followers elected ${leader} after about \\d+00 ms`));
    expect(replayed[0]).toContain(`${drawnLeader}, has lost power`);
    expect(replayed.at(-1)).toContain(leader);
    await expect.poll(() => writesIn(frame)).toMatch(/^[1-9]/);
  },
};

/** A machine to power off first, and one to switch after the answer, with the sentences that have to follow. */
const POWER: Record<string, readonly [first: string, said: RegExp, later: string, saidLater: RegExp]> = {
  components: ['worker-2', /^worker-2 is off\.$/, 'control-plane', /^etcd has no leader\..* Nothing can be changed\.$/],
  stacked: [
    'control-plane-3',
    /^control-plane-3 is off\. etcd has a quorum: 2 of 3/,
    'control-plane-1',
    /^control-plane-2 is off\. etcd has a quorum/,
  ],
  external: ['etcd-2', /^etcd-2 is off\. etcd has a quorum: 2 of 3/, 'control-plane-3', /^No API server is ready\./],
  raft: ['load-balancer', /^The load balancer is down/, 'control-plane', /^No API server is ready\./],
};

describe.each([
  [720, 'mouse', 'keyboard'],
  [360, 'keyboard', 'mouse'],
] as const)('at %d px', (width, first, second) => {
  test.each(FIGURE_NAMES)('%s gives its measured answer twice, and follows the power buttons in between', STORY, async (name) => {
    await openPage(tag(name), width);
    const frame = await figureFrame(name);
    const question = await sentenceOf(frame);
    const drawnLeader = (await frame.locator('.tile.etcd.acts').getAttribute('data-machine'))!;
    const [machine, said, later, saidLater] = POWER[name]!;
    const answer = async (by: 'mouse' | 'keyboard') => {
      const replayed = await playToAnswer(frame, by, () => expectToFit(frame));
      await ANSWERS[name]!(frame, await sentenceOf(frame), replayed, drawnLeader);
      await expectToFit(frame);
    };
    const reset = async (by: 'mouse' | 'keyboard') => {
      await press(frame, '[data-does=reset]', by);
      expect(await sentenceOf(frame)).toBe(question);
      await expect.poll(() => site.page.workers().length).toBe(0);
    };
    await step('is an illustration', async () => {
      await expectToFit(frame);
      expect(site.page.workers()).toEqual([]);
      expect(await frame.getByRole('img').getAttribute('aria-label')).toMatch(new RegExp(`${drawnLeader} runs [^.]*etcd \\(leader\\)`));
    });
    await step('answers', () => answer(first));
    await step('follows a power button', async () => {
      await press(frame, `[data-power-of=${later}]`, second);
      await expect.poll(() => sentenceOf(frame)).toMatch(saidLater);
      await expectToFit(frame);
      await reset(first);
    });
    await step('starts with a power button', async () => {
      await press(frame, `[data-power-of=${machine}]`, first);
      await expect.poll(() => sentenceOf(frame)).toMatch(said);
      expect((await clusterOf(frame)).off).toEqual([machine]);
      await press(frame, `[data-power-of=${machine}]`, second);
      await expect.poll(() => sentenceOf(frame)).toMatch(/^All machines are on\./);
      await reset(second);
    });
    await step('answers again', () => answer(second));
  });
});

test('of four figures, only the one in use has workers, and nothing is stored', STORY, async () => {
  await site.page.goto('about:blank');
  await (await site.page.context().newCDPSession(site.page)).send('Network.clearBrowserCache');
  site.sentBytes.clear();
  await openPage(FIGURE_NAMES.map((name) => tag(name)).join(''));
  const frames = await Promise.all(FIGURE_NAMES.map(figureFrame));
  expect(await seriousViolations(frames[1]!)).toEqual([]);
  // The last one has never been on the screen, but it may be printed.
  for (const frame of frames) await expect.poll(() => frame.locator('[data-wire]').count()).toBeGreaterThan(0);
  const downloadKiB = [...site.sentBytes.values()].reduce((sum, bytes) => sum + bytes) / 1_024;
  expect(downloadKiB).toBeLessThan(450);
  expect(site.page.workers()).toEqual([]);

  const [components, , , raft] = frames as [Frame, Frame, Frame, Frame];
  await playToAnswer(raft, 'mouse');
  const kept = await sentenceOf(raft);
  const workersOfRaft = site.page.workers();
  await playToAnswer(components, 'mouse');
  await expect.poll(() => site.page.workers().filter((worker) => workersOfRaft.includes(worker))).toEqual([]);
  expect([await sentenceOf(raft), await raft.locator('article.is-off').count()]).toEqual([kept, 1]);
  await playToAnswer(raft, 'mouse');
  expect(await components.evaluate(() => 'lab' in window)).toBe(false);
  const stored = await raft.evaluate(async () => [
    await indexedDB.databases(),
    { ...localStorage },
    { ...sessionStorage },
    await caches.keys(),
  ]);
  expect(stored).toEqual([[], {}, {}, []]);
});

test('a power button or Reset during the experiment leaves no answer behind', async () => {
  await openPage(tag('stacked'));
  const frame = await figureFrame('stacked');
  await frame.locator('[data-does=act]').click();
  await frame.locator('[data-does=reset]').click();
  await frame.locator('[data-does=act]').click();
  await frame.locator('article.is-off').nth(1).waitFor();
  await frame.locator('[data-power-of=control-plane-2]').click();
  await expect.poll(() => sentenceOf(frame)).toMatch(/^control-plane-1 is off\. etcd has a quorum: 2 of 3 members\. etcd’s leader/);
  expect(await stageOf(frame)).toBe('free');
  await site.page.reload();
  expect(await stageOf(await figureFrame('stacked'))).toBe('question');
});

test("a figure follows its page's language and theme, and links to a lab with its cluster", async () => {
  await openPage(`<div lang="de-AT" style="background: black">${tag('external')}</div>`);
  const frame = await figureFrame('external');
  await frame.locator('html[lang=de][data-theme=dark]').waitFor();
  expect(await sentenceOf(frame)).toContain('Hier hat etcd drei eigene Hosts.');
  await site.page.locator('div[lang]').evaluate((element) => Object.assign(element, { lang: 'fr', style: 'background: white' }));
  await frame.locator('html[lang=en][data-theme=light]').waitFor();
  await expect.poll(() => sentenceOf(frame)).toContain('Here etcd has three hosts');
  const link = new URLSearchParams((await frame.getByRole('link', { name: 'Open the full lab' }).getAttribute('href'))!);
  expect(Object.fromEntries(link)).toMatchObject({ topology: 'external', controlPlanes: '3', etcdMembers: '3', workers: '0' });
});

test('a sandboxed frame plays a figure, and stops for another one', async () => {
  site.labHeaders.set('access-control-allow-origin', '*');
  onTestFinished(() => site.labHeaders.clear());
  await (await site.page.context().newCDPSession(site.page)).send('Network.clearBrowserCache');
  const sandboxed = (name: string) =>
    `<iframe sandbox="allow-scripts" width="700" height="476" src="https://lab.example.org/?figure=${name}"></iframe>`;
  await openPage(sandboxed('components') + sandboxed('raft'));
  const [components, raft] = await Promise.all([figureFrame('components'), figureFrame('raft')]);
  await playToAnswer(components, 'mouse');
  await playToAnswer(raft, 'mouse');
  expect(await components.evaluate(() => 'lab' in window)).toBe(false);
});

describe("a teacher's own figure", () => {
  const example = /````markdown\n(---\ntitle: A lost worker[^]*?)````/.exec(readFileSync('docs/teach/EMBEDDING.md', 'utf8'))![1]!;

  test('from the manual gives its answer', async () => {
    site.texts.set('/dist/worker.md', example);
    await openPage(tag('worker.md'));
    const frame = await figureFrame('worker.md');
    await playToAnswer(frame, 'mouse');
    expect(await sentenceOf(frame)).toMatch(/^After (4|5)\d s, the control plane marked the node NotReady/);
  });

  test('with a long label, a note and a pod without a node shows all of them on a phone', async () => {
    const own = example
      .replace(
        /says: Power off.*\ndo:\n.*\n.*\n/,
        'says: Cordon all nodes and create a pod\ndo: [kubectl cordon worker-1 worker-2, kubectl run web --image=nginx]\n',
      )
      .replace(/when: .*/, 'when: pods.exists(p, p.metadata.name == "web")')
      .replace('kubelet]', 'kubelet, web]\nfocus: { kube-apiserver: has stored a pod that fits nowhere }');
    site.texts.set('/dist/own.md', own);
    await openPage(tag('own.md'), 360);
    const frame = await figureFrame('own.md');
    await expectToFit(frame);
    await playToAnswer(frame, 'mouse');
    await expect
      .poll(() => frame.locator('[data-remarks]').innerText())
      .toBe('1 pod is waiting for a node · API server: has stored a pod that fits nowhere');
  });

  test.each([
    ['stack', '', 'There is no figure “stack”. Name one of components, stacked, external, raft, or a Markdown file.'],
    ['raft', 'workers="3" panels="map"', 'Remove panels, workers.'],
    ['raft', 'start="auto"', 'Remove start.'],
    ['raft', 'kubernetes-version="1.20"', 'kubernetesVersion=1.20 in the URL isn’t'],
    ['faulty.md', '', 'faulty.md, line 18: a figure has only one step'],
    ['failing.md', '', 'That didn’t work: "kubectl get pod nothing" ended with 1'],
  ])('%s %s says what is wrong', async (name, more, message) => {
    site.texts.set(
      '/dist/faulty.md',
      `---\ntitle: A\n---\n## A\n\nWhy?\n\n\`\`\`act\nsays: Go\ndo: [date]\n\`\`\`\n\n### Why\n\nSo.\n\n\n## B\n`,
    );
    site.texts.set('/dist/failing.md', example.replace(/- \{ fault.*/, '- kubectl get pod nothing'));
    await openPage(tag(name, more));
    const frame = await figureFrame(name);
    if (name === 'failing.md') await frame.locator('[data-does=act]').click();
    await expect.poll(() => frame.locator('main').innerText()).toContain(message);
  });
});
