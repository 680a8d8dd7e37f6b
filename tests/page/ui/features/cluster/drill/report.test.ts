/** Test my cluster, with a drill whose results the test supplies. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { DrillOptions, DrillReport, DrillStart } from '#lab';
import { SHOP_TRIALS, SHOP_WORKLOADS } from '../../../../../unit/ui/model/drill/trials.ts';
import { seriousViolations } from '../../../../axe.ts';
import { openSettings } from '../../../../dock.ts';
import { cutOffIn } from '../../../../in-sight.ts';
import { openRecordedPage, SIZES, type RecordedPage } from '../../../../recorded-page.ts';
import { hearsOnce, recordSpeech } from '../../../../speech.ts';

declare global {
  var drills: { options: DrillOptions; resolve(report: DrillReport): void; reject(error: unknown): void }[];
}

const START = {
  snapshot: {},
  targets: [{ name: 'shop' }],
  unmeasured: [{ kind: 'Service', name: 'default/syslog', finding: { what: 'noTcpPort' } }],
  notes: [{ kind: 'CronJob', name: 'default/export', finding: { what: 'jobWithoutRetry' } }],
} as unknown as DrillStart;

let tab: RecordedPage;
beforeAll(async () => {
  tab = await openRecordedPage();
  await recordSpeech(tab.page);
});
afterAll(() => tab?.close());

const button = (name: string | RegExp) => tab.page.getByRole('button', { name });
const headline = () => tab.page.locator('.drill h2').innerText();
const titles = () => tab.page.locator('.trials .title').allInnerTexts();
const shows = (text: string | RegExp) => tab.page.getByText(text).waitFor();

async function open(query = ''): Promise<void> {
  await tab.page.setViewportSize(SIZES[0]!);
  await tab.load(`fake-copies&${query}`);
  await tab.showCluster('healthy');
  await tab.page.evaluate(() => {
    globalThis.drills = [];
    recordings.answerDrills((options = {}) => new Promise((resolve, reject) => drills.push({ options, resolve, reject })));
  });
}

async function begin(): Promise<void> {
  await tab.page.locator('[data-does=drill]').click();
  await tab.page.locator('.drill .controls button').click();
}

/** Reports the first `count` trials, and ends the drill after the last one. */
function report(count: number, start = START): Promise<void> {
  return tab.page.evaluate(
    (json) => {
      const { planned, trials, workloads, started } = JSON.parse(json) as Record<'planned' | 'trials', DrillReport['trials']> & {
        workloads: DrillReport['workloads'];
        started: DrillStart;
      };
      const { options, resolve } = drills.at(-1)!;
      options.onStart!(started);
      options.onProgress!({ planned, trials, workloads, labSeconds: 0 });
      if (trials.length === planned.length) resolve({ trials, workloads, unmeasured: started.unmeasured });
    },
    JSON.stringify({ planned: SHOP_TRIALS, trials: SHOP_TRIALS.slice(0, count), workloads: SHOP_WORKLOADS, started: start }),
  );
}

const fail = (code: string) => tab.page.evaluate((given) => drills.at(-1)!.reject(Object.assign(new Error('it broke'), given)), { code });

const tooWide = (parts: Element[]): string[] =>
  parts.filter((part) => part.scrollWidth > part.clientWidth + 1).map((part) => part.outerHTML.slice(0, 200));

test.each(SIZES.map((size, at) => ({ ...size, lang: at === 0 ? 'en' : 'de' })))(
  'a report fits $width × $height in "$lang", and is accessible',
  async ({ lang, ...size }) => {
    await open(`lang=${lang}`);
    await begin();
    await tab.page.setViewportSize(size);
    await report(SHOP_TRIALS.length);
    await tab.page.locator('.drawing').waitFor();
    expect(await headline()).toMatch(/^(Two single points of failure|Zwei Single Points of Failure): worker-2 (and|und) lb-1$/);
    await hearsOnce(tab.page, await headline());
    await shows(/CronJob default\/export: (It wasn’t tried|Er wurde nicht getestet).*backoffLimit: 0/);
    expect(await tab.page.locator('.finding .kind-chip').allInnerTexts()).toEqual(expect.arrayContaining(['cart', 'worker-2']));
    expect(await tab.page.locator('.drill, .trials, .workloads, .line > *, .finding, .machine').evaluateAll(tooWide)).toEqual([]);
    // In a table, the results' labels are only for screen readers.
    const cutOff = async () => (await cutOffIn(tab.page.locator('.drill'))).filter((html) => !html.startsWith('<span class="label'));
    await expect.poll(cutOff).toEqual([]);
    expect((await tab.page.locator('.line .label').first().boundingBox())!.width > 1, 'cards have labels').toBe(size.width < 600);
    expect(await seriousViolations(tab.page)).toEqual([]);
    expect(tab.errors.splice(0)).toEqual([]);
  },
);

test('rows keep their places under the pointer and the focus, and the drill outlasts a visit to the map', async () => {
  await open();
  await begin();
  await report(1);
  await button('Power off worker-1').hover();
  await report(2);
  await expect.poll(titles).toEqual(['Power off worker-1', 'Power off worker-2']);
  await button('Power off worker-1').focus();
  await tab.page.mouse.move(0, 0);
  await report(3);
  await expect.poll(titles).toEqual(['Power off worker-1 or worker-3', 'Power off worker-2']);
  expect(await tab.page.locator('.drill progress').evaluate((bar: HTMLProgressElement) => [bar.value, bar.max])).toEqual([3, 10]);
  await button('Cancel').focus();
  await expect.poll(titles).toEqual(['Power off worker-2', 'Power off worker-1 or worker-3']);
  await tab.page.goBack();
  await button('Testing… 3/10').click();
  await button('Cancel').click();
  expect(await headline()).toBe('One single point of failure so far: worker-2');
  await shows('It stopped after 3 of 10 trials');
  await shows('default/syslog: It has no TCP port');
  await tab.page.getByLabel('Also power off each zone').check();
  await button('Test again').click();
  expect(await titles()).toEqual([]);
  const asked = await tab.page.evaluate(() => drills.map(({ options }) => [options.zones, options.signal!.aborted]));
  expect(asked).toEqual([
    [false, true],
    [true, false],
  ]);
  expect(tab.errors.splice(0)).toEqual([]);
});

test('a link starts nothing, and whatever goes wrong says what to do', async () => {
  await open();
  await tab.page.evaluate(() => (location.hash = 'drill/watch'));
  await button('Start the test').waitFor();
  expect(await tab.page.evaluate(() => drills.length)).toBe(0);
  await button('Start the test').click();
  const failures = {
    'no-api': 'until kubectl get nodes works',
    busy: 'Another test is running',
    replaced: 'as happens with Undo',
    '': 'it broke',
  };
  for (const [code, text] of Object.entries(failures)) {
    await fail(code);
    await shows(text);
    await button('Test again').click();
  }
  await report(1, { ...START, targets: [] });
  await button('Deploy a shop with visitors').waitFor();
  await button('Watch it').click();
  await shows('Couldn’t play this trial');
  await button('Results').click();
  await expect.poll(() => tab.page.locator(':focus').innerText()).toContain('Watch it');
  expect(tab.errors.splice(0)).toEqual([]);
});

test('its button starts no test, and the view leads to Compare', async () => {
  await open();
  await tab.page.locator('[data-does=drill]').click();
  await button('Compare two topologies').click();
  await tab.page.locator('section.compare').waitFor();
  expect(await tab.page.evaluate(() => drills.length)).toBe(0);
});

test('during a lesson, the header lacks it, and Settings leads to Compare', async () => {
  await open();
  await tab.openLesson('kill-an-api-server');
  await tab.page.locator('.lesson-column').waitFor();
  await tab.page.locator('header [data-does=drill]').waitFor({ state: 'detached' });
  await openSettings(tab.page);
  await tab.page.getByRole('button', { name: 'Compare two topologies' }).waitFor();
});

test('it isn’t offered while the learner has to find a fault', async () => {
  await open();
  await tab.page.locator('[data-does=drill]').waitFor();
  await tab.openLesson('find-the-fault');
  await tab.page.locator('[data-does=drill]').waitFor({ state: 'detached' });
  await tab.page.evaluate(() => (location.hash = 'drill'));
  await shows('could give away an answer');
});

test('each row shows its own results, and opens its own finding and replay', async () => {
  const row = (title: string) => tab.page.locator('.trials li').filter({ has: tab.page.getByRole('button', { name: title }) });
  const texts = async (title: string, selector: string) => (await row(title).locator(selector).allInnerTexts()).map((text) => text.trim());
  await open();
  await begin();
  await report(SHOP_TRIALS.length);
  await row('Power off worker-2').locator('.finding').waitFor();
  expect(await texts('Power off control-plane-1', '.result')).toEqual(['No outage', 'Back after 7 s', 'Back after 18 s']);
  expect(await texts('Power off worker-2', '.flag')).toEqual(['Single point of failure']);
  expect(await texts('Drain worker-2', '.flag')).toEqual(['Drain blocked']);
  expect(await texts('Power off worker-1 or worker-3', '.flag')).toEqual(['2 trials']);
  expect((await texts('Power off worker-2', '.target')).join()).toMatch(
    /^Service default\/cart\s+Down,Service default\/shop\s+Partly failing for 50 s$/,
  );
  expect((await texts('Power off worker-2', '.drawing .machine')).map((text) => text.replace(/\s+/g, ' '))).toEqual([
    'worker-2 off cart-6d8f7c9b5d-h4x9t lost local volume cart-data',
    'Replacement Created after 5 min 50 s. At the end of the trial: cart-6d8f7c9b5d-p6r2n Pending',
  ]);

  await button('Power off worker-2').click();
  await tab.page.locator('.finding').waitFor({ state: 'detached' });
  await button('Drain worker-2').click();
  await row('Drain worker-2').locator('.finding').waitFor();
  expect((await texts('Drain worker-2', 'dd'))[0]).toMatch(/minAvailable: 1 forbids evicting the.*cart/s);
  await button('Watch it').click();
  await tab.page.getByRole('heading', { name: 'Copy Drain worker-2' }).waitFor();
  expect(tab.errors.splice(0)).toEqual([]);
});

test('each workload has its verdict and its own cause, and the only load balancer leads to its lesson', async () => {
  await open();
  await begin();
  await report(SHOP_TRIALS.length);
  const rows = tab.page.locator('.workloads li');
  await expect
    .poll(() => rows.locator('.result').allInnerTexts())
    .toEqual(['Stays down', 'Not measured', 'Survives, partly failing for 52 s']);
  await rows.first().locator('summary').press('Enter');
  expect(await rows.first().innerText()).toMatch(/Power off worker-2.*Cause: The cart pod needs a volume.*blocks the drain of worker-2/s);
  expect(await rows.last().innerText()).toContain('It names the Service default/cart, which was down for 600 s.');
  expect(await tab.page.evaluate(() => drills[0]!.options.actions)).toContain('rolling-drain');
  await button('Power off lb-1').click();
  await button('Learn how to add a second load balancer').waitFor();
  expect(tab.errors.splice(0)).toEqual([]);
});
