/** The built page over a real cluster of workers: it boots, types what the address asks for, shows what runs, and survives a reload. */
// @covers src/ui/features/cluster/map/spot-badge.svelte
// @covers src/ui/features/cluster/map/legend-keys.svelte
// @covers src/ui/features/cluster/map/load-balancer.svelte
// @covers src/ui/features/cluster/map/log-cells.svelte
// @covers src/ui/features/cluster/map/other-actors.svelte
// @covers src/ui/state
import type { BrowserContext, Page } from 'playwright';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { collectErrors, createProfile, type Profile } from '../../../chromium.ts';
import { serveLab } from '../../../serve.ts';
import { openTab, terminalMenu } from '../../../dock.ts';

const lines = (...each: string[]): string => Buffer.from(each.join('\n'), 'utf8').toString('base64url');

describe('the page over a real cluster', () => {
  let served: Awaited<ReturnType<typeof serveLab>>;
  let profile: Profile;
  let context: BrowserContext;
  let page: Page;
  let errors: string[];

  beforeAll(async () => {
    served = await serveLab();
    profile = await createProfile();
    ({ context, page } = await profile.launch({ viewport: { width: 1440, height: 900 } }));
    errors = collectErrors(page);
    // `read` would take the last line if the page typed them all at once.
    await page.goto(`${served.url}?run=${lines('cat <<END', 'typed by the address', 'END', 'read -t 0.2', 'kubectl get nodes')}`);
    await page.waitForFunction(() => typeof window.lab?.run === 'function');
    await page.evaluate(() => window.lab?.ready);
  });
  // This clears the selection.
  beforeEach(() => page.evaluate(() => void (location.hash = 'map')));

  afterAll(async () => {
    await context?.close();
    await profile?.remove();
    await served?.close();
  });

  test('fetches its own script before the workers and the terminal', () => {
    const firstScript = served.served.findIndex(({ path }) => path.includes('/page/index-'));
    const firstLate = served.served.findIndex(({ path }) => path.includes('/workers/') || path.includes('/screen-'));
    expect(firstScript).toBeGreaterThanOrEqual(0);
    expect(firstLate).toBeGreaterThan(firstScript);
  });

  test('types the lines of the address into the terminal once the cluster is ready', async () => {
    const rows = page.locator('.xterm-rows');
    await rows.getByText('typed by the address').last().waitFor();
    await expect.poll(() => rows.textContent()).toContain(`v${CURRENT}`);
  });

  test('shows who leads etcd, that the nodes are Ready, and the pods of the API', async () => {
    await page.getByText(/etcd leader: control-plane-\d/).waitFor();
    await page.getByText('6 of 6 nodes Ready').waitFor();
    expect(await page.locator('.etcd .cells').count()).toBe(0);
    await page.locator('[data-does=more-scenes]').click();
    await page.getByRole('menuitemcheckbox', { name: 'Show all parts' }).click();
    await expect
      .poll(() =>
        page
          .locator('.etcd .cells')
          .first()
          .locator('i')
          .allTextContents()
          .then((cells) => Number(cells[2]) - Number(cells[0])),
      )
      .toBe(2);
    await page
      .getByRole('button', { name: /^pod coredns-.* in kube-system, Running$/ })
      .first()
      .waitFor();
    await page.locator('[data-pod^="kube-system/coredns-"]').first().click();
    await page.getByText(/Belongs to\s+coredns, along with\s+coredns-/).waitFor();
  });

  test('shows the etcd leader’s size and recent writes, and offers to transfer leadership', async () => {
    await page.locator('.map .etcd.acts').click();
    await expect
      .poll(() => page.locator('aside').innerText())
      .toMatch(/On disk\s+\d+\.\d MiB.*Transfer leadership[^:]*:\s+to control-plane-\d/s);
    await page.locator('aside h3:text-is("Recent writes") + ol li').first().waitFor();
  });

  test('names a Lease holder that isn’t one of the machines', async () => {
    const spec = { holderIdentity: 'laptop_1', leaseDurationSeconds: 15, renewTime: '2100-01-01T00:00:00.000000Z' };
    const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: 'operator' }, spec };
    await page.evaluate((text) => lab.run(`kubectl create -n kube-system -f - <<< '${text}'`), JSON.stringify(lease));
    await page.locator('[data-other-actors]').getByText('laptop holds the Lease operator').waitFor();
    await page.evaluate(() => lab.run('kubectl delete lease -n kube-system operator'));
  });

  test('explains a component by its own log, and tells of its death and return', async () => {
    await page.getByRole('button', { name: /^kubelet on worker-1\b/ }).click();
    await page.getByRole('region', { name: 'Log', exact: true }).waitFor();
    await page.getByRole('button', { name: 'Freeze' }).click();
    await page.getByRole('button', { name: 'kubelet on worker-1, frozen' }).waitFor();
    await page.getByText('Running with 1 fault').waitFor();
    await page.getByRole('button', { name: 'Thaw' }).click();
    await page.getByRole('button', { name: 'kubelet on worker-1, running' }).waitFor();
    await page.getByText('Healthy', { exact: true }).waitFor();
  });

  test('follows a request from kubectl through etcd to the kubelet, numbered on the map, and lets go on Escape', async () => {
    const { exitCode, stderr } = await page.evaluate(() => lab.run('kubectl run traced --image=nginx'));
    expect([exitCode, stderr]).toEqual([0, '']);
    await page.evaluate(() => lab.run('kubectl wait --for=condition=Ready pod/traced'));
    await terminalMenu(page, 'Requests');
    await page.getByRole('combobox', { name: 'Command' }).selectOption({
      label: (await page.getByRole('combobox', { name: 'Command' }).locator('option', { hasText: 'run traced' }).textContent()) ?? '',
    });
    const hops = page.getByRole('list', { name: 'Hops' });
    const titles = ['kubectl on workstation', 'Load balancer', /^kube-apiserver on control-plane-\d/, /^etcd leader on control-plane-\d/];
    const later = [/^kube-scheduler on /, /^kubelet on worker-\d/, /^containerd on worker-\d/];
    for (const title of [...titles, ...later]) await hops.getByText(title).first().waitFor();
    await hops.getByText('mutating admission').waitFor();
    await expect.poll(() => hops.getByText(/(appends|writes) entry \d+/).count()).toBe(3);
    await expect.poll(() => page.locator('.map .badge').count()).toBeGreaterThanOrEqual(7);
    await expect.poll(() => page.locator('.map [data-spot=quiet]').count()).toBeGreaterThan(5);
    await page.keyboard.press('Escape');
    await hops.waitFor({ state: 'detached' });
    await expect.poll(() => page.locator('.map [data-spot]').count()).toBe(0);
    await page.evaluate(() => lab.run('kubectl delete pod traced --now'));
    await openTab(page, 'Details');
    await expect
      .poll(() => page.getByRole('log', { name: 'Recent activity' }).textContent())
      .toMatch(/pod traced: deleted.*pod [^:]*: Ready/s);
  });

  test('kills the leader by one click, tells who takes over, switches it on again by another, and no pod notices', async () => {
    const pods = () => page.evaluate(async () => (await lab.run('kubectl get pods -A --field-selector=spec.nodeName!=x -o name')).stdout);
    await expect.poll(pods).not.toContain('traced');
    const before = await pods();
    await openTab(page, 'Details');
    await page.getByRole('button', { name: /^Power off the etcd leader/ }).click();
    await page.getByRole('button', { name: 'Every message' }).waitFor();
    await page.keyboard.press('End');
    await page.getByRole('button', { name: 'What’s next' }).click();
    const told = page.getByRole('log', { name: 'Failover timeline' });
    await told.getByText(/^\S+ s control-plane-\d, the etcd leader in term \d+, has lost power\..* between 1 and 2\ss/).waitFor();
    await told.getByText(/is elected leader for term \d+, \d+\.\d\ss after the failure\. 2 of 3 members form a quorum/).waitFor();
    await told.getByText('The load balancer sends requests to 2 of 3 API servers').waitFor();
    await page.locator('.map .balancer').getByText('2 of 3 ready').waitFor();
    expect(await pods()).toBe(before);
    await page
      .getByRole('button', { name: /^Power on control-plane-\d/ })
      .first()
      .click();
    await page
      .locator('aside')
      .getByText(/control-plane-\d is back\. control-plane-\d stays the leader/)
      .waitFor();
    await page.getByRole('button', { name: /^Power off the etcd leader/ }).waitFor();
  });

  test('stands still when time is paused, and moves by steps', async () => {
    const clock = () => page.evaluate(() => window.lab?.time.now ?? 0);
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByText('Time is paused. The shell responds when you resume.').waitFor();
    const before = await clock();
    await page.getByRole('button', { name: 'Step 1 s' }).click();
    await expect.poll(clock).toBe(before + 1_000);
    await page.getByRole('button', { name: 'Resume' }).first().click();
  });

  test('says that a machine is off, and remembers it over a reload', async () => {
    await page.getByRole('button', { name: /^worker-1 ?, running/ }).click();
    await page.getByRole('button', { name: 'Power off', exact: true }).click();
    await page.getByRole('article', { name: 'worker-1' }).getByRole('button', { name: 'kubelet on worker-1, off' }).waitFor();
    await page.goto(served.url);
    await page.getByRole('button', { name: /^worker-1 ?, off/ }).waitFor();
    await page.getByRole('button', { name: /^worker-1 ?, off/ }).click();
    await page.getByRole('button', { name: 'Power on', exact: true }).click();
    await page.getByRole('button', { name: 'kubelet on worker-1, running' }).waitFor();
    expect(errors).toEqual([]);
  });
});
