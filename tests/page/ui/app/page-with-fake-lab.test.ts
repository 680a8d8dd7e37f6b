/** The page over a fake lab: accessibility, keyboard, narrow screens, states in words, bad addresses. */
// @covers src/ui/app/shell
// @covers src/ui/components
// @covers src/ui/features/cluster/failover
// @covers src/ui/features/cluster/faults
// @covers src/ui/features/cluster/map/component-card.svelte
// @covers src/ui/features/cluster/map/etcd-card.svelte
// @covers src/ui/features/cluster/map/legend.svelte
// @covers src/ui/features/cluster/map/zoom.svelte.ts
// @covers src/ui/features/cluster/new-cluster
// @covers src/ui/features/cluster/panel
// @covers src/ui/features/inspect/dashboard/namespace-choice.svelte
// @covers src/texts/en/invitation.ts
// @covers src/texts/en/panel.ts
// @covers src/texts/en/terminal.ts
// @covers src/ui/state
import type { BrowserContext, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { seriousViolations } from '../../axe.ts';
import { collectErrors, createProfile, type Profile } from '../../chromium.ts';
import { serveFakeLab } from '../fake-lab/serve.ts';
import { clockMenu, openTab, openView, terminalMenu } from '../../dock.ts';

describe('the page', () => {
  let served: Awaited<ReturnType<typeof serveFakeLab>>;
  let profile: Profile;
  let context: BrowserContext;
  let page: Page;
  let errors: string[];

  beforeAll(async () => {
    served = await serveFakeLab();
    profile = await createProfile();
    ({ context, page } = await profile.launch({ viewport: { width: 1440, height: 900 } }));
    errors = collectErrors(page);
  });
  afterAll(async () => {
    await context?.close();
    await profile?.remove();
    await served?.close();
  });

  async function open(query = '', width = 1440, height = 900): Promise<void> {
    await page.setViewportSize({ width, height });
    if (page.url().startsWith(served.url)) await page.evaluate(() => localStorage.clear());
    await page.goto(`${served.url}${query}`);
    // A narrow screen shows the map first, and a terminal that is not shown writes nothing.
    const isMapFirst = (width < 600 || query.includes('embed')) && !query.includes('panels');
    await (isMapFirst ? page.locator('.machine') : page.getByText('student@workstation')).first().waitFor({ state: 'attached' });
  }
  const component = (machine: string, name: string) =>
    page.locator('.machine', { hasText: machine }).getByRole('button', { name: new RegExp(`^${name}\\b`) });
  const status = async () => ((await page.locator('header').getByRole('status').textContent()) ?? '').replace(/\s+/g, ' ').trim();

  test.each([
    ['wide and light', '?theme=light', 1440, 900],
    ['wide and dark', '?theme=dark', 1440, 900],
    [
      'with failures',
      '?theme=dark&fake-off=worker-1&fake-ready=failed&fake-states=control-plane-1/etcd=failed,control-plane-2/kube-scheduler=frozen',
      1440,
      900,
    ],
    ['middling, with a sheet', '?theme=light&topology=external', 800, 900],
    ['narrow', '?theme=light', 360, 740],
    ['embedded, with its task', '?embed', 800, 560],
    ['embedded', '?embed&panels=terminal', 600, 400],
  ])('keeps nobody out: %s', async (_name, query, width, height) => {
    await open(query, width, height);
    expect(await seriousViolations(page)).toEqual([]);
    if (!query.includes('panels')) {
      await page.locator('.etcd').first().click();
      await page.getByRole('heading', { name: /^etcd on/ }).waitFor();
      expect(await seriousViolations(page)).toEqual([]);
    }
    expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
    expect(errors).toEqual([]);
  });

  test('lets the keyboard out of the terminal: Esc then Tab, Shift-Tab, F6', async () => {
    await open();
    const isInside = () => page.evaluate(() => document.activeElement?.closest('.xterm') !== null);
    for (const way of [['Escape', 'Tab'], ['Shift+Tab'], ['F6']]) {
      await page.locator('.xterm-helper-textarea').focus();
      await page.keyboard.press('Tab');
      expect(await isInside()).toBe(true);
      for (const key of way) await page.keyboard.press(key);
      expect(await isInside(), way.join(' ')).toBe(false);
    }
  });

  test('copies what is selected with Ctrl-C, and pastes', async () => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await open();
    await page.locator('.xterm-helper-textarea').focus();
    await page.keyboard.type('hello');
    const word = page.locator('.xterm-rows').getByText('hello');
    await word.waitFor();
    await page.locator('.xterm-screen').dblclick({ position: { x: 215, y: 10 } });
    await page.keyboard.press('ControlOrMeta+c');
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe('hello');
    await page.keyboard.press('ControlOrMeta+v');
    await page.locator('.xterm-rows').getByText('hellohello').waitFor();
  });

  test('shows the terminal as plain text and takes lines there', async () => {
    await open();
    await terminalMenu(page, 'Transcript');
    await page.getByLabel('Command').fill('kubectl get pods');
    await page.getByLabel('Command').press('Enter');
    await page.getByRole('log', { name: 'Transcript of workstation' }).getByText('you said: kubectl get pods').waitFor();
  });

  test('goes from thing to thing by arrow keys, explains it on Enter, and tells what was done to it in words', async () => {
    await open();
    await component('control-plane-2', 'API server').focus();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'etcd on control-plane-2' }).waitFor();
    await page.getByRole('button', { name: 'Kill' }).click();
    await expect.poll(() => component('control-plane-2', 'etcd').textContent()).toContain('failed');
    await expect.poll(status).toContain('No etcd leader');
    await page.getByRole('tab', { name: 'Faults 1' }).waitFor();
    await page.getByRole('button', { name: 'etcd on control-plane-2' }).press('Escape');
    await openTab(page, 'Details');
    await page.getByRole('log', { name: 'Recent activity' }).getByText('etcd on control-plane-2 has failed').waitFor();
  });

  test('names every thing on the map by what it is, where and how it does', async () => {
    await open('?fake-states=worker-1/kubelet=frozen');
    await component('worker-1', 'kubelet on worker-1, frozen').waitFor();
    await component('control-plane-2', 'etcd on control-plane-2, leader').waitFor();
    await component('control-plane-1', 'scheduler on control-plane-1, active').waitFor();
    await page.getByRole('button', { name: 'pod crash-7f9c6d5b8-q2xkd in default, CrashLoopBackOff' }).waitFor();
  });

  test('says so when the address is wrong, and goes on with defaults', async () => {
    await open('?workers=-1&theme=sepia&nobody=knows');
    await page.locator('.notices').getByText('1 more').waitFor();
    await page.getByRole('button', { name: /^Dismiss: theme=sepia/ }).click();
    await page.getByText('workers=-1 in the URL isn’t a whole number from 0 to 57').waitFor();
    expect(await page.getByText('theme=sepia').count()).toBe(0);
    expect(await page.getByText('nobody').count()).toBe(0);
  });

  test('says what keeps a cluster from being ready, and offers one way on that asks first', async () => {
    await open('?fake-ready=failed');
    await page.getByRole('alert').getByText('no quorum: 1 of 3 etcd members answers').waitFor();
    await page.getByRole('button', { name: 'Start a new cluster…' }).click();
    await page.getByText('This deletes everything in the cluster.').waitFor();
    const resets = await page.evaluateHandle(() => {
      const counter = { count: 0 };
      lab.reset = async () => void counter.count++;
      return counter;
    });
    await page.getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('button', { name: 'Start a new cluster…' }).click();
    expect(await resets.jsonValue()).toEqual({ count: 0 });
    await page.getByRole('button', { name: 'Delete and start over' }).click();
    await page.getByRole('button', { name: 'Continue without a snapshot' }).click();
    await expect.poll(() => resets.jsonValue()).toEqual({ count: 1 });
  });

  test('stops, steps and says in the terminal that time is paused', async () => {
    await open();
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'Show', exact: true }).click();
    await page.getByText('Time is paused. The shell responds when you resume.').waitFor();
    const before = await page.locator('.time time').textContent();
    await page.getByRole('button', { name: 'Step 1 s' }).click();
    await expect.poll(() => page.locator('.time time').textContent()).not.toBe(before);
    await page.locator('section.terminal').getByRole('button', { name: 'Resume' }).click();
    await expect.poll(() => page.evaluate(() => lab.time.rate)).toBe(1);
  });

  test('shows one view at a time on a phone, and what is selected as a sheet over the map', async () => {
    await open('', 360, 740);
    const visible = async () => Promise.all(['section.map', 'section.terminal', 'aside'].map((pane) => page.locator(pane).isVisible()));
    expect(await visible()).toEqual([true, false, false]);
    await page.getByRole('button', { name: 'Terminal', exact: true }).click();
    expect(await visible()).toEqual([false, true, false]);
    await page.getByRole('button', { name: 'Ctrl' }).waitFor();
    await page.getByRole('button', { name: 'Map', exact: true }).click();
    await page.locator('.etcd').first().click();
    expect(await visible()).toEqual([true, false, true]);
    await page.getByRole('button', { name: 'Close the panel' }).click();
    expect(await visible()).toEqual([true, false, false]);
  });

  test('cuts, slows and heals links and disks from the inspector, and shows it on the map and in words', async () => {
    await open();
    const title = page.locator('.machine', { hasText: 'control-plane-1' }).locator('button').first();
    await title.click();
    await page.getByRole('button', { name: 'Isolate machine' }).click();
    await expect.poll(status).toContain('Running with 1 fault · control-plane-1 is isolated');
    expect(await title.textContent()).toContain('isolated');
    expect([await page.locator('svg path.cut').count(), await page.locator('[data-band] [data-hole]').count()]).toEqual([1, 1]);
    await page.getByRole('button', { name: 'Restore network' }).click();
    await expect.poll(status).toMatch(/^Healthy ·/);
    await page.locator('aside').getByRole('button', { name: 'control-plane-2' }).click();
    await page.getByRole('heading', { name: 'control-plane-1 ↔ control-plane-2' }).waitFor();
    await page.getByText('Connects two etcd members').waitFor();
    await page.getByRole('button', { name: 'Add latency', exact: true }).click();
    await expect.poll(status).toContain('control-plane-1 ↔ control-plane-2: +300 ms');
    await title.click();
    await page.getByRole('button', { name: 'Fill disk' }).click();
    await page.getByRole('tab', { name: 'Faults 2' }).click();
    const told = page.locator('aside');
    await told.getByText('control-plane-1: disk full').waitFor();
    expect(await seriousViolations(page)).toEqual([]);
    await told.getByRole('group', { name: 'Fault: control-plane-1: disk full' }).getByRole('button', { name: 'Repair' }).click();
    await expect.poll(status).toContain('1 fault · ');
    await told.getByRole('button', { name: 'Repair all links and disks' }).click();
    await expect.poll(status).toMatch(/^Healthy ·/);
  });

  test('partitions machines by keyboard alone', async () => {
    await open();
    await page.getByRole('tab', { name: 'Faults', exact: true }).press('Enter');
    for (const name of ['control-plane-1', 'worker-1']) await page.getByRole('checkbox', { name }).press('Space');
    await page.getByRole('button', { name: 'Create partition' }).press('Enter');
    await expect.poll(status).toContain('control-plane-1, worker-1 are partitioned from the rest');
    expect(await page.locator('.machine.apart').count()).toBe(2);
  });

  test('shows what the topology costs and survives, and asks before it begins another cluster', async () => {
    await open();
    await page.getByRole('button', { name: 'Settings' }).click();
    await page.getByText('2, more than half of 3').waitFor();
    await page.getByRole('button', { name: 'New cluster' }).click();
    await page.getByRole('radio', { name: /^Stacked etcd/ }).press('ArrowDown');
    expect(await seriousViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Customize…' }).click();
    await page.getByLabel('etcd members').fill('4');
    await page.getByRole('status').getByText('4 etcd members tolerate 1 failure, the same as 3').waitFor();
    expect(await seriousViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Create cluster…' }).click();
    expect(await page.evaluate(() => (globalThis as unknown as { asked: object }).asked)).toEqual({});
    await page.getByRole('button', { name: 'Delete and create' }).click();
    await page.getByRole('button', { name: 'Continue without a snapshot' }).click();
    await expect
      .poll(() => page.evaluate(() => (globalThis as unknown as { asked: object }).asked))
      .toEqual({
        kubernetesVersion: CURRENT,
        topology: 'external',
        controlPlanes: 3,
        etcdMembers: 4,
        workers: 3,
        proxyMode: 'iptables',
        cloudProvider: 'none',
      });
    expect(new URL(page.url()).searchParams.get('etcdMembers')).toBe('4');
  });

  test('removes the taint for the preset One node and for its link, but not for a plain workers=0', async () => {
    const ran = () => page.evaluate('ran');
    const removal = ['kubectl taint nodes --all node-role.kubernetes.io/control-plane-'];
    await open('?controlPlanes=1&workers=0');
    await page.getByRole('button', { name: 'New cluster' }).click();
    await page.getByRole('radio', { name: /^Stacked etcd/ }).press('ArrowUp');
    await page.getByRole('button', { name: 'Create cluster…' }).click();
    expect(await ran()).toEqual([]);
    await page.getByRole('button', { name: 'Delete and create' }).click();
    await page.getByRole('button', { name: 'Continue without a snapshot' }).click();
    await expect.poll(ran).toEqual(removal);
    await open(new URL(page.url()).search);
    await expect.poll(ran).toEqual(removal);
  });

  test('runs until the next election and pauses there, and marks what happened on the timeline', async () => {
    await open();
    await page.getByRole('button', { name: 'Pause' }).click();
    await clockMenu(page, 'Until next election');
    await page.getByRole('button', { name: 'Until election' }).waitFor();
    await page.getByRole('button', { name: 'Pause' }).waitFor();
    await elect(4);
    expect(await page.getByRole('button', { name: 'Pause' }).count()).toBe(1);
    await elect(5);
    await page.getByRole('button', { name: 'Resume' }).first().waitFor();
    await page.getByText('A new term started').waitFor();
    await page.locator('.machine', { hasText: 'worker-1' }).locator('button').first().click();
    await page.getByRole('button', { name: 'Isolate machine' }).click();
    await page.getByRole('radio', { name: /worker-1/ }).waitFor();
  });

  const elect = (term: number, role?: string) =>
    page.evaluate(
      ([newTerm, newRole]) => (globalThis as unknown as { elect: (term: number, role?: string) => void }).elect(newTerm, newRole),
      [term, role] as const,
    );

  test('tells what follows the loss of the leader, and moves nothing meanwhile', async () => {
    await open('', 1440, 740);
    const inSight = page.locator('aside');
    const places = () =>
      page
        .locator('[role=tab], .switcher, .machine')
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect()).map(({ x, y }) => [x, y]));
    await page.getByRole('button', { name: 'Power off control-plane-2' }).click();
    await page.getByRole('button', { name: 'Failover timeline' }).click();
    await inSight.getByText('control-plane-2, the etcd leader in term 4, has lost power.').waitFor();
    const before = await places();
    await elect(5);
    await inSight.getByText('The election timeout expires on control-plane-3').waitFor();
    await elect(5, 'leader');
    await inSight.getByText('control-plane-3 is elected leader for term 5').waitFor();
    expect(await places()).toEqual(before);
    expect(await seriousViolations(page)).toEqual([]);
    await inSight.getByRole('button', { name: 'Power on control-plane-2' }).click();
    await inSight
      .getByText(/control-plane-2 (has power again|is back)/)
      .first()
      .waitFor();
    expect(await places()).toEqual(before);
    expect(errors).toEqual([]);
  });

  test('applies a slider of the Load scene once per gesture, and shows a change from elsewhere', async () => {
    await open('#map?scene=load');
    const slider = page.getByRole('slider', { name: 'Slow etcd disk' });
    for (let count = 0; count < 4; count++) await slider.press('ArrowRight');
    const latencies = () => page.evaluate(() => lab.faults.list().map((fault) => fault.kind === 'disk' && fault.latencyMs));
    expect(await latencies()).toEqual([]);
    await expect.poll(latencies).toEqual([100, 100, 100]);
    await page.evaluate(() => lab.disk.latency('control-plane-2', 400));
    await expect.poll(() => slider.getAttribute('aria-valuetext')).toMatch(/^400\sms on 1 of 3 disks$/);

    // Another cluster opens during this gesture, so only the next one has an effect.
    await slider.evaluate((input: HTMLInputElement) => {
      input.value = '0';
      for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }));
      (globalThis as unknown as { emit: (type: string, event: unknown) => void }).emit('cluster', lab.spec);
    });
    await page.evaluate(() => {
      const { setNoisyClient } = lab.faults;
      lab.faults.setNoisyClient = (isDeployed, qps) => {
        Object.assign(globalThis, { qps });
        return setNoisyClient(isDeployed, qps);
      };
    });
    const client = page.getByRole('slider', { name: 'Noisy client', disabled: false });
    for (let count = 0; count < 2; count++) await client.press('ArrowRight');
    await expect.poll(() => page.evaluate('globalThis.qps')).toBe(25);
    expect((await latencies()).toSorted()).toEqual([100, 100, 400, false]);
    await open('?readonly#map?scene=load');
    await page.locator('.load-columns').waitFor();
    expect(await page.getByRole('slider').count()).toBe(0);
  });

  test('tells a failover in Details on a phone, and hides its button in a past moment', async () => {
    await open('', 360, 740);
    const button = page.getByRole('button', { name: 'Failover timeline' });
    await page.getByRole('button', { name: 'Power off control-plane-2' }).click();
    await button.click();
    await page.locator('aside').getByText('control-plane-2, the etcd leader in term 4, has lost power.').waitFor();
    await page.getByRole('button', { name: 'Close the panel' }).click();
    await page.setViewportSize({ width: 1440, height: 900 });
    await button.waitFor();
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.locator('.time [role=radio]').first().click();
    await button.waitFor({ state: 'detached' });
  });

  test('leads back to the failover while the inspector explains something else', async () => {
    await open();
    await page.getByRole('button', { name: 'Power off control-plane-2' }).click();
    await page.locator('.etcd').first().click();
    await page.getByRole('button', { name: 'Failover timeline' }).click();
    await page.locator('aside').getByText('control-plane-2, the etcd leader in term 4, has lost power').waitFor();
  });

  test.each([
    ['three and three machines', '', 6, 0],
    // In a smaller window, three rows scroll so that they keep their agents and pods.
    ['etcd on hosts of its own', '?topology=external', 9, 1280],
  ])('fits the whole cluster without scrolling: %s', async (_name, query, machines, fromWidth) => {
    await open(query);
    for (const [width, height] of [
      [360, 740],
      [800, 560],
      [1280, 720],
      [1440, 900],
      [3840, 2160],
    ] as const) {
      if (width < fromWidth) continue;
      await page.setViewportSize({ width, height });
      const overhang = () =>
        page.locator('.frame').evaluate((frame) => [frame.scrollHeight - frame.clientHeight, frame.scrollWidth - frame.clientWidth]);
      await expect.poll(overhang, { message: `${width}×${height}` }).toEqual([0, 0]);
      expect(await page.locator('article.machine').count()).toBe(machines);
    }
  });

  test('lets one come nearer where not all fits, by buttons, keys and wheel', async () => {
    await open('?workers=20', 1280, 720);
    const compact = page.locator('.machine.narrow');
    expect(await compact.count()).toBe(20);
    await page.getByRole('button', { name: 'Zoom in' }).click();
    await expect.poll(() => compact.count()).toBe(0);
    await page.locator('.etcd').first().focus();
    await page.keyboard.press('0');
    await compact.first().hover();
    await page.keyboard.down('Control');
    await page.mouse.wheel(0, -120);
    await page.keyboard.up('Control');
    await expect.poll(() => compact.count()).toBe(0);
  });

  test('has an address for what one looks at, and Back goes through views first', async () => {
    await open();
    await page.locator('.etcd').first().click();
    await page.getByRole('button', { name: 'Dashboard' }).click();
    await expect.poll(() => new URL(page.url()).hash).toBe('#dashboard/pods/_');
    await page.goBack();
    await page.getByRole('heading', { name: 'etcd on control-plane-1' }).waitFor();
    expect(new URL(page.url()).hash).toBe('#map/machine/control-plane-1/etcd');
    await page.goBack();
    await page.getByRole('heading', { name: 'etcd on control-plane-1' }).waitFor({ state: 'detached' });
    await page.goto(`${served.url}#map/faults`);
    await page.reload();
    await page.getByRole('heading', { name: 'Faults' }).waitFor();
  });

  test('keeps the terminal’s height when there is more than fits, and lets the reader change it', async () => {
    await open();
    const height = () => page.locator('section.terminal').evaluate((terminal) => terminal.clientHeight);
    await page.locator('.xterm-helper-textarea').focus();
    await expect.poll(height).toBeGreaterThan(150);
    const before = await height();
    for (let line = 0; line < 20; line++) await page.keyboard.type(`line ${line}\n`);
    await page.locator('.xterm-rows').getByText('line 19').first().waitFor();
    expect(await height()).toBe(before);
    await terminalMenu(page, 'Hide');
    await expect.poll(height).toBe(30);
    await page.getByRole('button', { name: 'Show' }).click();
    await expect.poll(height).toBe(before);
    await page.getByRole('separator', { name: 'Terminal height' }).press('ArrowUp');
    await expect.poll(height).toBe(before + 48);
    const grip = (await page.getByRole('separator').boundingBox())!;
    await page.mouse.move(grip.x + 40, grip.y + 5);
    await page.mouse.down();
    await page.mouse.move(grip.x + 40, 500);
    await page.mouse.up();
    await expect.poll(height).toBe(400);
    await terminalMenu(page, 'New shell');
    const fresh = page.locator('.shell:not(.hidden) .xterm-rows');
    await fresh.getByText('student@workstation').waitFor();
    await page.keyboard.type('typed without a click');
    await fresh.getByText('typed without a click').waitFor();
    await openTab(page, 'Terminal');
    await fresh.getByText('line 19').first().waitFor();
    await page.getByRole('separator', { name: 'Terminal height' }).press('ArrowDown');
    await expect.poll(height).toBe(352);
    await page.getByRole('button', { name: 'Close workstation 2' }).click();
    await page.getByRole('tab', { name: 'workstation 2' }).waitFor({ state: 'detached' });
    await fresh.getByText('line 19').first().waitFor();
  });

  test('shows the tables of the API server: sorted, filtered, by namespace, and the page of an object', async () => {
    await open();
    await page.getByRole('button', { name: 'Dashboard' }).click();
    const table = page.getByRole('region', { name: 'Pods' });
    const names = () => table.locator('.name').allTextContents();
    await table.getByText('crash-7f9c6d5b8-q2xkd').waitFor();
    expect(await table.locator('thead').textContent()).toMatch(/^NameNamespaceReadyStatusRestartsAgeNode$/);
    expect(await table.locator('[aria-sort=ascending]').innerText()).toBe('Namespace');
    expect(await table.getByText('CrashLoopBackOff').count()).toBe(1);
    expect(await seriousViolations(page)).toEqual([]);
    await table.getByRole('button', { name: 'Restarts' }).click();
    await table.getByRole('button', { name: 'Restarts' }).click();
    await expect.poll(async () => (await names())[0]).toBe('crash-7f9c6d5b8-q2xkd');
    expect(await table.locator('th[aria-sort=descending]').textContent()).toContain('Restarts');
    await page.getByLabel('Filter the rows').fill('web');
    await expect.poll(async () => (await names()).length).toBe(3);
    await page.getByLabel('Filter the rows').fill('');
    await page.getByLabel('Namespace', { exact: true }).selectOption('kube-system');
    await expect.poll(async () => (await names()).every((name) => /^(kube-proxy|coredns)/.test(name))).toBe(true);
    await page.getByText('kubectl get pods -n kube-system').waitFor();
    await page.getByLabel('Namespace', { exact: true }).selectOption('default');
    await page.getByLabel('wide').check();
    await table.getByRole('button', { name: 'Node' }).waitFor();
    await table.getByRole('button', { name: 'web-7f9c6d5b8-0mxkq', exact: true }).click();
    await page.getByRole('heading', { name: 'web-7f9c6d5b8-0mxkq' }).waitFor();
    await page.getByText('Successfully assigned default/web to worker-1').waitFor();
    expect(await seriousViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Map', exact: true }).click();
    await page.locator('.etcd').first().waitFor();
    expect(errors).toEqual([]);
  });

  test('has its dashboard on a phone, too', async () => {
    await open('', 360, 740);
    await openView(page, 'Dashboard');
    await page.getByRole('region', { name: 'Pods' }).getByText('crash-7f9c6d5b8-q2xkd').waitFor();
    expect(await seriousViolations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
  });

  test('embedded, has a button that pauses and resumes, and a tab for each panel that its URL names', async () => {
    await open('?embed&panels=terminal,map,faults', 1000, 700);
    for (const [name, rate] of [
      ['Pause', 0],
      ['Resume', 1],
    ] as const) {
      await page.locator('header').getByRole('button', { name }).click();
      await expect.poll(() => page.evaluate(() => lab.time.rate)).toBe(rate);
    }
    await page.getByRole('navigation', { name: 'Views' }).getByRole('tab', { name: 'Faults' }).click();
    await page.getByRole('heading', { name: 'Faults' }).waitFor();
    await page.getByRole('navigation', { name: 'Views' }).getByRole('tab', { name: 'Map' }).click();
    await page.locator('aside').waitFor({ state: 'detached' });
  });

  test('as a dock, changes its height, opens a second shell and the map, and closes', async () => {
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await open('?dock', 1280, 468);
    for (const name of ['Taller', 'Shorter', 'Collapse', 'Expand', 'Taller', 'More options']) await button(name).click();
    await page.getByRole('menuitem', { name: 'New shell' }).click();
    await page.getByRole('tab', { name: 'workstation 2' }).waitFor();
    await button('Open map').click();
    await page.getByRole('tab', { name: 'Map', selected: true }).waitFor();
    await button('More options').click();
    await page.getByRole('menuitem', { name: 'Close the lab' }).click();
    await button('Expand').waitFor();
  });

  test('can be made for looking only', async () => {
    await open('?readonly');
    await page.locator('.etcd').first().click();
    await page.getByText('This lab is read-only.').waitFor();
    expect(await page.getByRole('button', { name: 'Kill' }).count()).toBe(0);
    expect(await page.getByRole('button', { name: 'Pause' }).count()).toBe(0);
  });
});
