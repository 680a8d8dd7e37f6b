/** Whatever happens at the same time, no sentence or control is covered, and the map keeps its size. */
// @covers src/ui/app/shell/message-band.css
// @covers src/ui/features/cluster/time
import { afterAll, beforeAll, expect, test } from 'vitest';
import { clockMenu, showTab } from '../../../dock.ts';
import { coveredIn } from '../../../in-sight.ts';
import { CURRENT_VERSION, openLab, type LabPage } from '../../../lab-page.ts';
import { LessonPage } from '../../../lesson-page.ts';
import { SIZES } from '../../../recorded-page.ts';
import { step, STORY } from '../../../story.ts';

interface Happening {
  /** What the learner sees of it. */
  readonly shows: string;
  begin(): Promise<unknown>;
  end(): Promise<unknown>;
}

let tab: LabPage;
const part = (selector: string) => tab.page.locator(`${selector}:visible`).first();
const clickIfShown = async (selector: string) => ((await part(selector).count()) > 0 ? part(selector).click() : undefined);

const HAPPENINGS = {
  visitors: {
    shows: '.time .availability',
    begin: () => tab.page.evaluate(() => lab.visitors.start({ kind: 'Service', namespace: 'default', name: 'web' })),
    end: () => clockMenu(tab.page, 'Stop measuring'),
  },
  fault: {
    shows: '.time .fault',
    begin: () => tab.page.evaluate(() => lab.machines.freeze('worker-1', 'kubelet')),
    end: () => tab.page.evaluate(() => lab.machines.thaw('worker-1', 'kubelet')),
  },
  notice: {
    shows: '.notices .notice',
    async begin() {
      await tab.page.evaluate(() => {
        const { setRate } = lab.time;
        lab.time.setRate = () => {
          lab.time.setRate = setRate;
          return Promise.reject(new Error('the clock worker has stopped, so the lab keeps its speed'));
        };
      });
      await part('.time .controls button').click();
    },
    end: () => part('.notices [aria-label^=Dismiss]').click(),
  },
  coach: {
    shows: '.lesson-column [data-coach]',
    begin: () => new LessonPage(tab.page).type('kubectl anotate service web note=$RANDOM --overwrite'),
    end: () => Promise.resolve(),
  },
  details: {
    shows: 'aside h2',
    begin: () => part('.map [data-machine=control-plane-1][data-component=kube-apiserver]').click(),
    end: () => clickIfShown('[aria-label="Close the panel"]'),
  },
  replay: {
    shows: '.beat-player [data-sentence] p',
    async begin() {
      await part('[role=tab]').click();
      await part('[data-does=replay-last]').click();
    },
    end: () => clickIfShown('[data-does=exit-replay]'),
  },
} satisfies Record<string, Happening>;
type Name = keyof typeof HAPPENINGS;

const sizeOfMap = async () => {
  const { width, height } = (await part('.map').boundingBox())!;
  return [Math.round(width), Math.round(height)];
};

/** Runs `look` at each size, with the map in front. */
async function atEachSize(look: (at: number) => Promise<void>): Promise<void> {
  for (const [at, size] of SIZES.entries()) {
    await tab.page.setViewportSize(size);
    if (size.width < size.height) await showTab(tab.page, 'view');
    await look(at);
  }
}

const expectNothingCovered = () => expect.poll(() => coveredIn(tab.page.locator('#page'))).toEqual([]);

async function begin(name: Name): Promise<void> {
  await HAPPENINGS[name].begin();
  await part(HAPPENINGS[name].shows).waitFor();
}

beforeAll(async () => {
  tab = await openLab(`?ephemeral&${CURRENT_VERSION}&controlPlanes=3&workers=1`, { viewport: SIZES[0] });
  await tab.ready();
});
afterAll(() => tab?.close());

test('the check notices a bar that lies on the timeline', async () => {
  const style = await tab.page.addStyleTag({ content: '.terminal { translate: 0 -30px }' });
  expect((await coveredIn(tab.page.locator('#page'))).join()).toContain('"Pause" is under');
  await style.evaluate((element: Element) => element.remove());
});

test(
  'in the free lab, any two things leave everything in sight, and only Details and the lanes take room from the map',
  STORY,
  async () => {
    await new LessonPage(tab.page).type(
      'kubectl create service clusterip web --tcp=80 && kubectl create deployment web --image=nginx:1.27',
    );
    await part('[data-does=replay-last]').waitFor();
    const usual: number[][] = [];
    await atEachSize(async () => void usual.push(await sizeOfMap()));
    const names: Name[] = ['visitors', 'fault', 'notice', 'details', 'replay'];
    for (const pair of names.flatMap((first, at) => names.slice(at + 1).map((second) => [first, second] as const)))
      await step(pair.join(' and '), async () => {
        await tab.page.setViewportSize(SIZES[0]!);
        for (const name of pair) await begin(name);
        await atEachSize(async (at) => {
          await part(HAPPENINGS[pair[1]].shows).waitFor();
          await expectNothingCovered();
          if (pair[1] !== 'details' && pair[0] !== 'visitors') await expect.poll(sizeOfMap).toEqual(usual[at]);
        });
        await tab.page.setViewportSize(SIZES[0]!);
        for (const name of pair.toReversed()) await HAPPENINGS[name].end();
      });
    expect(tab.errors).toEqual([]);
  },
);

test("in a lesson, the coach's advice stays in sight beside each of them", STORY, async () => {
  const lesson = new LessonPage(tab.page);
  await tab.page.setViewportSize(SIZES[0]!);
  await tab.open('?ephemeral&lesson=lose-quorum');
  await lesson.atStep(1);
  await lesson.predict();
  await lesson.type('kubectl scale deployment web --replicas=2');
  await part(HAPPENINGS.visitors.shows).waitFor();
  await begin('coach');
  for (const name of [undefined, 'notice', 'details', 'replay', 'fault'] as const)
    await step(`the coach and ${name ?? 'visitors'}`, async () => {
      if (name) await begin(name);
      await part(HAPPENINGS.coach.shows).waitFor();
      await atEachSize(expectNothingCovered);
      await showTab(tab.page, 'lesson');
      await part(HAPPENINGS.coach.shows).waitFor();
      await expectNothingCovered();
      await tab.page.setViewportSize(SIZES[0]!);
      if (name) await HAPPENINGS[name].end();
    });
});
