/** The pictures of docs/learn/TOUR.md and README.md, taken by doing what the tour says. */

/** The time to read a screen of the recording. */
const READING_MS = 2_000;
/** The lab time for which visitors are served before the recording, and the speed at which it waits for a node to become NotReady. */
const CALM_MS = 30_000;
const FORWARD_RATE = 10;

/** A terminal line as a student types it, and the prompt that follows. */
async function type(page, line) {
  await page.locator('.xterm:visible .xterm-helper-textarea').focus();
  await page.keyboard.type(`${line}\n`);
}

const goTo = (page, name) => page.getByRole('button', { name, exact: true }).first().click();
const openPanel = (page, name) => page.getByRole('tab', { name }).click();
const untilVisitors = (page, verdict) => page.locator('[data-lane=visits]').getByText(verdict).waitFor();

const nextStep = (page) => page.locator('[data-does=next-beat]').click();

async function powerOffLeader(page) {
  await page.getByRole('button', { name: /^Power off the etcd leader/ }).click();
  await page.getByRole('button', { name: 'Every message' }).waitFor();
}

async function powerOn(page) {
  await page
    .locator('.map')
    .getByRole('button', { name: /^Power on control-plane/ })
    .click();
  await page
    .locator('aside')
    .getByText(/is back\. \S+ stays the leader/)
    .waitFor();
}

/** The stations of the tour, one after the other on the same cluster; each leaves the page as its picture shows it. */
export const tour = [
  {
    name: 'first-screen',
    go: (page) => page.getByText('Type a command').waitFor(),
    async after(page) {
      await type(page, 'kubectl create deployment web --image=nginx --replicas=3');
      await page.getByText('deployment.apps/web created').waitFor();
      await page.evaluate(() => lab.run('kubectl rollout status deployment/web'));
      await type(page, 'kubectl get pods -o wide');
      await page.getByText('READINESS GATES').waitFor();
    },
  },
  {
    name: 'request',
    async go(page) {
      await page.getByRole('button', { name: 'More terminal options' }).click();
      await page.getByRole('menuitem', { name: 'Requests' }).click();
      const option = page.getByRole('combobox', { name: 'Command' }).locator('option', { hasText: 'create deployment web' }).first();
      await page.getByRole('combobox', { name: 'Command' }).selectOption((await option.getAttribute('value')) ?? '');
      await page.getByRole('list', { name: 'Hops' }).getByText('Starts the container').waitFor();
    },
  },
  {
    name: 'failover',
    async go(page) {
      await openPanel(page, 'Details');
      await powerOffLeader(page);
      for (let step = 1; step < 3; step++) await nextStep(page);
      await page.locator('[data-beat-arrows]').getByText('Vote granted').waitFor();
    },
    async after(page) {
      await page.keyboard.press('End');
      await nextStep(page);
      await powerOn(page);
    },
  },
  {
    name: 'dashboard',
    async go(page) {
      await page.locator('header').getByText('Healthy', { exact: true }).first().waitFor();
      await openPanel(page, 'Terminal');
      await goTo(page, 'Dashboard');
      await page.getByRole('button', { name: 'Deployments' }).click();
      await page.getByRole('region', { name: 'Deployments' }).getByRole('button', { name: 'web', exact: true }).click();
      await page.getByText('Scaled up replica set').first().waitFor();
    },
  },
  {
    name: 'etcd',
    async go(page) {
      await goTo(page, 'etcd');
      for (const name of [/^deployments\//, /^default\//, /^web$/]) await page.getByRole('button', { name }).click();
      await page.getByRole('button', { name: 'Show the previous change' }).click();
      await page
        .getByText(/^Revision \d+ changed:$/)
        .first()
        .waitFor();
    },
  },
  {
    name: 'faults',
    async go(page) {
      await goTo(page, 'Map');
      await openPanel(page, 'Faults');
      await page.getByRole('checkbox', { name: 'control-plane-1' }).check();
      await page.getByRole('button', { name: 'Create partition' }).click();
      await page.locator('header').getByText('Running with 1 fault').first().waitFor();
    },
  },
  {
    name: 'phone',
    async go(page) {
      await page.evaluate(() => lab.network.heal());
      await page.setViewportSize({ width: 360, height: 740 });
      await page.getByRole('button', { name: 'Close the panel' }).click();
      await page.locator('.machine').first().waitFor();
    },
  },
  {
    name: 'learn',
    async go(page) {
      await page.setViewportSize({ width: 1280, height: 720 });
      await goTo(page, 'Learn');
      await page.locator('[data-chapter]').waitFor();
    },
  },
  {
    name: 'task',
    async go(page) {
      await page.evaluate(() => lab.practice.open('deployment-with-probe', 2));
      await type(page, 'kubectl -n shop create deployment web --image=nginx:1.27 --replicas=3');
      await page.locator('.xterm:visible').getByText('deployment.apps/web created').waitFor();
      await type(page, 'kubectl -n shop set resources deployment web --requests=cpu=100m,memory=128Mi');
      await page.locator('.xterm-rows').getByText('resource requirements updated').waitFor();
      await page.getByRole('button', { name: 'Grade', exact: true }).click();
      await page.getByRole('heading', { name: '3 of 5 points' }).waitFor();
    },
  },
  {
    name: 'recovery',
    async go(page) {
      // The recording gets a new cluster, so that the panel shows no earlier failover.
      await page.setViewportSize({ width: 1280, height: 720 });
      await page.goto(new URL('?cluster=recording', page.url()).href);
      await page.waitForFunction(() => typeof window.lab?.run === 'function');
      await page.evaluate(() => lab.ready);
      await page.locator('.map[aria-busy=true]').waitFor({ state: 'detached' });
      await page.locator('[data-does=deploy-shop]').first().click();
      await untilVisitors(page, 'No outage');
      await page.evaluate(async (ms) => {
        await lab.time.setRate(0);
        await lab.time.step(ms);
        await lab.time.setRate(1);
      }, CALM_MS);
      await page.getByRole('button', { name: 'More terminal options' }).click();
      await page.getByRole('menuitem', { name: 'Hide' }).click();
    },
    async recorded(page) {
      await page.waitForTimeout(READING_MS);
      const leader = await page.locator('.map .etcd.acts').getAttribute('data-machine');
      await goTo(page, `Power off ${leader}`);
      await goTo(page, 'Replay the election');
      await page.getByRole('button', { name: 'Every message' }).waitFor();
      for (let step = 1; step <= 4; step++) {
        await page.waitForTimeout(2 * READING_MS);
        await (step < 4 ? nextStep(page) : goTo(page, 'Exit replay'));
      }
      await page.waitForTimeout(READING_MS);
      await goTo(page, `Power on ${leader}`);
      await page.locator('.map .balancer').getByText('3 of 3 ready').waitFor();
      await goTo(page, 'Power off worker-2');
      await untilVisitors(page, 'Partly failing');
      await page.waitForTimeout(READING_MS);
      await page.evaluate((rate) => lab.time.setRate(rate), FORWARD_RATE);
      await untilVisitors(page, 'Was partly failing');
      await page.evaluate(() => lab.time.setRate(1));
      await page.waitForTimeout(READING_MS);
    },
  },
];
