/** Clusters of earlier versions open on a device whose clock is years ahead, and again once it is corrected. */
// @covers src/os/host/browser/database-migrations.ts
// @covers src/os/host/browser/rename-disk.ts
// @covers src/ui/app/shell/boot-remedies.svelte
// @covers src/ui/features/cluster/faults/fault-menu.svelte
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { DAY_MS, MADE_AT_MS, savedCluster, storedCluster, TEN_YEARS_MS } from '../../../fixtures/old-clusters/index.ts';
import { openLab, PATIENCE_MS, until, type LabPage } from '../../lab-page.ts';
import { step, STORY } from '../../story.ts';

type Databases = Record<string, Record<string, [IDBValidKey, unknown][]>>;

const TIMEOUT = { timeout: 4 * PATIENCE_MS };

let tab: LabPage;

beforeAll(async () => {
  tab = await openLab(null);
  await tab.page.addInitScript(() => {
    const realNow = Date.now;
    Date.now = () => realNow() + Number(sessionStorage.getItem('offset'));
  });
  await tab.open('?controlPlanes=1&workers=0');
});
afterAll(() => tab.close());

/** Puts the databases of an old cluster into the browser under another cluster's name. */
async function restore(fixture: Parameters<typeof storedCluster>[0], clusterName: string): Promise<void> {
  await tab.page.evaluate(
    async ([json, cluster]) => {
      for (const [name, stores] of Object.entries(JSON.parse(json) as Databases)) {
        const request = indexedDB.open(name.replace('/default/', `/${cluster}/`), 1);
        request.onupgradeneeded = () => {
          for (const [storeName, entries] of Object.entries(stores)) {
            const store = request.result.createObjectStore(storeName);
            for (const [key, value] of entries) store.put(value, key);
          }
        };
        await new Promise((resolve, reject) => Object.assign(request, { onsuccess: resolve, onerror: reject }));
        request.result.close();
      }
    },
    [storedCluster(fixture), clusterName] as const,
  );
}

/** Opens a cluster with the device clock that long after the old clusters were made. */
async function openAfter(laterMs: number, query: string): Promise<void> {
  await tab.page.evaluate((offset) => sessionStorage.setItem('offset', String(offset)), MADE_AT_MS + laterMs - Date.now());
  await tab.open(query);
}

async function expectWhole(labTimeAtLeastMs: number): Promise<void> {
  await tab.ready();
  expect(await tab.page.evaluate(() => lab.time.now)).toBeGreaterThan(MADE_AT_MS + labTimeAtLeastMs - DAY_MS);
  expect(await tab.sh('cat note.txt')).toBe('homework\n');
  await until('the Service answers', async () => (await tab.run('kubectl exec client -- wget -qO- -T2 web')).stdout.includes('nginx'));
  expect(await tab.sh('ssh control-plane kubeadm certs check-expiration')).not.toContain('<invalid>');
  expect(tab.errors).toEqual([]);
}

const status = async (): Promise<string> => (await tab.page.locator('header p.status').textContent())!.trim();

test('a cluster that 0.1.0 stored opens after 400 days, after 10 years, and with the clock corrected', TIMEOUT, async () => {
  await restore('stored-0.1.0', 'stored');
  for (const laterMs of [400 * DAY_MS, TEN_YEARS_MS, DAY_MS]) {
    await openAfter(laterMs, '?cluster=stored');
    await expectWhole(laterMs);
  }
});

test('a cluster that 0.1.0 saved opens after 400 days, after 10 years, and with the clock corrected', TIMEOUT, async () => {
  for (const laterMs of [400 * DAY_MS, TEN_YEARS_MS]) {
    await openAfter(laterMs, `?cluster=saved-${laterMs}&controlPlanes=1&workers=1`);
    await tab.page.evaluate(
      (base64) => lab.load(new Blob([Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))])),
      savedCluster().toString('base64'),
    );
    await expectWhole(laterMs);
  }
  await openAfter(DAY_MS, `?cluster=saved-${TEN_YEARS_MS}&resume=0`);
  await expectWhole(DAY_MS);
  await tab.sh('kubectl create ingress web --class=nginx --rule=web.example/*=web:80');
});

test('a cluster that 0.1.0-pre stored opens after 10 years', TIMEOUT, async () => {
  await restore('stored-0.1.0-pre', 'oldest');
  await openAfter(TEN_YEARS_MS, '?cluster=oldest');
  await expectWhole(TEN_YEARS_MS);
});

test('a cluster whose disks were being moved when the storage filled up opens whole once there is room', TIMEOUT, async () => {
  await restore('stored-0.1.0', 'moved');
  await tab.page.addInitScript(() => {
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (...args) {
      const isFull = sessionStorage.getItem('full') && this.name === 'records' && this.transaction.db.name.endsWith('/worker-1.1');
      if (isFull) throw new DOMException('full', 'QuotaExceededError');
      return put.apply(this, args);
    };
  });
  const makeRoom = () => tab.page.evaluate(() => sessionStorage.removeItem('full'));
  onTestFinished(makeRoom);
  await tab.page.evaluate(() => sessionStorage.setItem('full', 'yes'));
  await openAfter(DAY_MS, '?cluster=moved&controlPlanes=1&workers=1');
  await tab.page.getByText('Your stored clusters are unchanged').waitFor();
  await makeRoom();
  await openAfter(DAY_MS, '?cluster=moved');
  await expectWhole(DAY_MS);
});

test('a stuck cluster recovers, and its page then names faults of its clock and certificates', STORY, async () => {
  await step('a cluster that 0.1.0 left stuck opens with the clock corrected', async () => {
    await restore('stuck-0.1.0', 'stuck');
    await openAfter(DAY_MS, '?cluster=stuck#map/faults');
    await expectWhole(400 * DAY_MS);
  });

  await step('the page names a skewed clock and expired certificates, and a reload keeps the expiry', async () => {
    const panel = tab.page.locator('aside');
    const inject = async (name: string): Promise<void> => {
      await panel.locator('.choices select').first().selectOption(name);
      await panel.locator('.choices ~ * button').first().click();
    };
    await inject('skew-clock');
    await until('the skew is named', async () => (await status()).includes('clock 400 days ahead'));
    await panel.getByRole('button', { name: 'Repair', exact: true }).click();
    await until('the skew is over', async () => !(await status()).includes('clock'));
    await inject('expire-certificates');
    await until('kubectl fails', async () => (await tab.run('kubectl get nodes')).stderr.includes('certificate has expired'));
    expect(await status()).toMatch(/^Certificates expired/);
    await tab.reload();
    await tab.page.getByRole('alert').getByText('certificates have expired').waitFor();
    expect(await status()).toMatch(/^Certificates expired/);
    expect(await tab.sh('ssh control-plane kubeadm certs check-expiration')).toMatch(/apiserver +.*<invalid>/);
    await tab.page.getByRole('button', { name: 'Renew the certificates for me' }).click();
    await until('the page sees the cluster again', async () => /^Healthy · 2 of 2 nodes Ready ·/.test(await status()));
  });
});
