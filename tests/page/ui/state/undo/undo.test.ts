/** Undo on a stored cluster, with real keys and clicks. */
// @covers src/ui/features/cluster/compare/fork-side.svelte
// @covers src/ui/features/cluster/compare/fork-view.svelte
// @covers src/ui/features/cluster/panel/watch-boot.svelte
// @covers src/ui/features/cluster/time/history-list.svelte
// @covers src/ui/features/cluster/time/step-verbs.svelte
// @covers src/ui/features/cluster/time/undo-button.svelte
// @covers src/ui/features/workbench/saved-clusters/named-snapshots.svelte
// @covers src/texts/en/undo.ts
// @covers src/ui/state/comparing.svelte.ts
// @covers src/ui/state/fork.ts
import type { Locator } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { seriousViolations } from '../../../axe.ts';
import { cutOffIn } from '../../../in-sight.ts';
import { openLab, type LabPage } from '../../../lab-page.ts';
import { lookBackTo, openClockMenu, openTab } from '../../../dock.ts';
import { step, STORY } from '../../../story.ts';

describe('undo', () => {
  let tab: LabPage;
  const bar = () => tab.page.getByRole('region', { name: 'Time', exact: true });
  const button = (name: string, within = bar()) => within.getByRole('button', { name, exact: true });
  const history = () => tab.page.getByRole('region', { name: 'History' });
  const terminal = (at = 0) => tab.page.locator('.xterm:visible').nth(at);
  const textOf = (part: Locator) => expect.poll(async () => (await part.innerText()).replace(/\s+/g, ' ').trim());
  const status = () => textOf(tab.page.locator('header .status'));
  const rows = (at = 0) => textOf(terminal(at).locator('.xterm-rows'));
  const namespaces = () => tab.sh('kubectl get ns -o name');

  /** Types a line, and waits until the screen ends with `end`. */
  async function type(line: string, end: RegExp, at = 0): Promise<void> {
    await terminal(at).click();
    await tab.page.keyboard.insertText(line);
    await tab.page.keyboard.press('Enter');
    await rows(at).toMatch(end);
  }

  async function press(name: string, announcement: string): Promise<void> {
    await button(name).click();
    await bar().getByRole('status').getByText(announcement).waitFor();
  }

  async function powerOff(machine: string): Promise<void> {
    await tab.page.locator(`[data-thing=machine][data-machine=${machine}]`).getByText(machine, { exact: true }).click({ button: 'right' });
    await tab.page.getByRole('menuitem', { name: /^Power off/ }).click();
    await expect.poll(async () => (await tab.machine(machine)).power).toBe('off');
  }

  beforeAll(async () => {
    tab = await openLab(`?controlPlanes=3&workers=1&kubernetesVersion=${CURRENT}`, { viewport: { width: 1280, height: 900 } });
    await tab.ready();
    await tab.sh('kubectl create ns shop && kubectl -n shop create cm stock');
  });
  afterAll(() => tab?.close());

  test('takes back commands, faults, restores and boots, one after the other', STORY, async () => {
    await step('brings back a deleted namespace, past a command that only reads', async () => {
      await type('kubectl delete ns shop', /"shop" deleted \S+\$$/);
      await type('kubectl get ns', /kube-system Active \S+ \S+\$$/);
      await press('Undo', 'Undone: kubectl delete ns shop');
      await rows().toMatch(/kube-system Active .* Undone: kubectl delete ns shop \S+\$$/);
      await type('kubectl -n shop get cm stock -o name', /configmap\/stock \S+\$$/);
      expect(await button('Undo').getAttribute('aria-disabled')).toBe('true');
    });

    await step('redoes it, and undoes it again with the keyboard', async () => {
      await openClockMenu(tab.page);
      await press('Redo', 'Redone: kubectl delete ns shop');
      expect(await namespaces()).not.toContain('shop');
      await button('Undo').press('Enter');
      await bar().getByText('Undone: kubectl delete ns shop').waitFor();
      expect(await namespaces()).toContain('shop');
    });

    await step('undoes a kubeadm reset, leaves vi, and stays logged in', async () => {
      await type('ssh control-plane-1', /control-plane-1:\S*[$#]$/);
      await type('sudo kubeadm reset', /\[y\/N\]:$/);
      await type('y', /kubeconfig.*control-plane-1:\S*[$#]$/);
      await type('ls -1 /etc/kubernetes/manifests | wc -l', / 0 \S+$/);
      await type('vi notes', /"notes"/);
      await press('Undo', 'Undone: sudo kubeadm reset');
      await rows().toMatch(/vi notes Undone: sudo kubeadm reset .*control-plane-1:\S*[$#]$/);
      await type('ls -1 /etc/kubernetes/manifests | wc -l', / 4 \S+$/);
      await type('exit', /workstation:\S*\$$/);
      expect((await tab.sh('source ~/etcdctl.env && etcdctl member list')).trim().split('\n')).toHaveLength(3);
    });

    await step('goes back to a mark from before a lost quorum, and forgets the marks after it', async () => {
      await powerOff('control-plane-1');
      await powerOff('control-plane-2');
      await status().toMatch(/no quorum/i);
      await lookBackTo(tab.page, 'before “Power off: control-plane-1”.');
      await press('Go back to here', 'Undone: Power off: control-plane-1 and 1 more');
      await status().toMatch(/^Healthy/);
      await type('kubectl -n shop label cm stock quorum=back', /labeled \S+\$$/);
      await openTab(tab.page, 'Details');
      expect(await tab.page.getByRole('log').innerText()).not.toMatch(/is off|booting/);
      expect(await bar().getByRole('radio', { name: 'is off' }).count()).toBe(0);
      expect(await tab.page.locator('.notice').allInnerTexts()).toEqual([]);
    });

    await step('compares two copies of a snapshot, each with its own shell and switches', async () => {
      await openClockMenu(tab.page);
      expect(await seriousViolations(tab.page)).toEqual([]);
      await button('Compare from here', history()).first().click();
      const side = (name: string) => tab.page.getByRole('region', { name, exact: true });
      await side('Cluster B').getByRole('switch', { name: 'Power switch for worker-1' }).click();
      await type('kubectl -n shop delete cm stock', /deleted from shop namespace \S+\$$/, 0);
      await type('kubectl -n shop get cm stock --show-labels', /<none> \S+\$$/, 1);
      await textOf(side('Cluster B')).toContain('worker-1 is off');
      await textOf(side('Cluster A')).not.toContain('worker-1 is off');
      expect(await seriousViolations(tab.page)).toEqual([]);
      await tab.page.getByRole('button', { name: 'End comparison' }).click();
      expect(await tab.sh('kubectl -n shop get cm stock --show-labels')).toContain('quorum=back');
    });

    await step('lists the steps newest first, and scrolls if there are many', async () => {
      await openTab(tab.page, 'Terminal');
      for (const name of 'abcde') await type(`touch ${name}; echo made-${name}`, new RegExp(`made-${name} made-${name} \\S+\\$$`));
      await openClockMenu(tab.page);
      const steps = history().locator('ol');
      await textOf(steps).toMatch(/touch e.*touch d.*touch a/);
      expect(await steps.evaluate((list) => list.scrollHeight > list.clientHeight)).toBe(true);
      expect(await cutOffIn(history())).toEqual([]);
    });

    await step('keeps a named snapshot across a reload, and can undo its restore', async () => {
      await history().getByRole('textbox').fill('with shop');
      await tab.page.keyboard.press('Enter');
      await history().getByText('Saved the snapshot “with shop”.').waitFor();
      await tab.sh('kubectl -n shop delete cm stock');
      expect(tab.errors).toEqual([]);
      await tab.reload();
      await tab.ready();
      await openClockMenu(tab.page);
      await press('Restore “with shop”', 'Restored the snapshot “with shop”');
      expect(await tab.sh('kubectl -n shop get cm -o name')).toContain('stock');
      await press('Undo', 'Undone: Restore “with shop”');
      expect(await tab.sh('kubectl -n shop get cm -o name')).not.toContain('stock');
    });

    await step('boots a cluster from cold with one click, and undoes that halfway', async () => {
      await openTab(tab.page, 'Details');
      await tab.page.getByRole('button', { name: 'Watch a real boot' }).click();
      await status().toMatch(/^Starting/);
      await press('Undo', 'Undone: Watch a real boot');
      await status().toMatch(/^Healthy/);
      expect(await namespaces()).toContain('shop');
      expect(await tab.page.locator('.notice').allInnerTexts()).toEqual([]);
      expect(tab.errors).toEqual([]);
    });

    await step('opens a shell again if a restore has overtaken the last try', async () => {
      await openTab(tab.page, 'Terminal');
      await tab.page.evaluate(() => {
        const { terminal } = lab;
        const overtaken = () => new Promise((_resolve, reject) => lab.on('restore', () => reject(new Error('switched off'))));
        Object.assign(lab, { terminal: () => (Object.assign(lab, { terminal }), overtaken()) });
      });
      await type('touch overtaken', /overtaken \S+\$$/);
      await tab.page.keyboard.press('Control+d');
      await tab.page.getByRole('button', { name: 'Open a new shell' }).click();
      await press('Undo', 'Undone: touch overtaken');
      await rows().toMatch(/Undone: touch overtaken \S+\$$/);
      await type('ls overtaken', /No such file or directory \S+\$$/);
    });

    await step('reboots a node with its files, and undoes a poweroff', async () => {
      const up = 'until ssh worker-1 true 2>/dev/null; do sleep 1; done';
      await type('ssh worker-1', /worker-1:\S*[$#]$/);
      await type('yq -n .a=1 > kept; reboot', /will reboot now!.*closed by remote host.*workstation:\S*\$$/);
      await type(`${up}; ssh worker-1 cat kept`, /a: 1 \S+\$$/);
      await type('ssh worker-1 poweroff', /minikube node start worker-1.*\$$/);
      await expect.poll(async () => (await tab.machine('worker-1')).power).toBe('off');
      await press('Undo', 'Undone: ssh worker-1 poweroff');
      await type('ssh worker-1 man yq | grep -c ^NAME', / 1 \S+\$$/);
    });
  });
});
