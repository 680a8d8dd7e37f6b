/** The dashboard over a real cluster: every action, each checked by kubectl; logs, revisions, YAML, search, and who may what. */
// @covers src/ui/features/cluster/scenes/workloads/custom-owners.svelte
// @covers src/ui/features/inspect/dashboard/details/yaml.svelte
// @covers src/texts/en/dashboard-actions.ts
// @covers src/texts/en/dashboard-objects.ts
// @covers src/texts/en/dashboard.ts
import { readFile } from 'node:fs/promises';
import type { BrowserContext, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ACTIONS } from '../../../../../../src/ui/features/inspect/dashboard/actions/index.ts';
import { seriousViolations } from '../../../../axe.ts';
import { collectErrors, createProfile, type Profile } from '../../../../chromium.ts';
import { editorText } from '../../editor-text.ts';
import { cutOffIn } from '../../../../in-sight.ts';
import { serveLab } from '../../../../serve.ts';
import { step, STORY } from '../../../../story.ts';
import { CURRENT_VERSION } from '../../../../lab-page.ts';

const ACCOUNT = `
kubectl create serviceaccount viewer
kubectl create clusterrolebinding viewer --clusterrole=view --serviceaccount=default:viewer`;

/** The line and the request of each action. */
const SAME: Readonly<Record<string, RegExp>> = {
  Scale: /kubectl scale deployment\/web --replicas=3.*PATCH \S+\/web\/scale/s,
  Restart: /kubectl rollout restart deployment\/web.*PATCH \S+\/deployments\/web/s,
  'Pause the rollout': /kubectl rollout pause .*PATCH \S+\/web/s,
  'Resume the rollout': /kubectl rollout resume .*PATCH \S+\/web/s,
  'Roll back': /kubectl rollout undo .*PATCH \S+\/web/s,
  'Run now': /kubectl create job .*POST \S+\/jobs/s,
  Suspend: /kubectl patch .*true.*PATCH \S+\/example/s,
  Resume: /kubectl patch .*false.*PATCH \S+\/example/s,
  Cordon: /kubectl cordon .*PATCH \S+\/worker-1/s,
  Uncordon: /kubectl uncordon .*PATCH \S+\/worker-1/s,
  Drain: /kubectl drain .*PATCH \S+\/worker-1.*POST \S+\/eviction/s,
  Logs: /kubectl logs .*GET \S+\/log/s,
  Shell: /kubectl exec .*GET \S+\/exec/s,
  Delete: /kubectl delete .*DELETE \/api/s,
};

describe('the dashboard', () => {
  let served: Awaited<ReturnType<typeof serveLab>>;
  let profile: Profile;
  let context: BrowserContext;
  let page: Page;
  let errors: string[];

  async function kubectl(line: string): Promise<string> {
    const { stdout, stderr, exitCode } = await page.evaluate((each) => lab.run(each), `kubectl ${line}`);
    expect([exitCode, stderr], line).toEqual([0, '']);
    return stdout;
  }
  const open = (hash: string) => page.evaluate((wanted) => void (location.hash = wanted), hash);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const expectField = (object: string, path: string) => expect.poll(() => kubectl(`get ${object} -o jsonpath={${path}}`));
  /** Titles of the actions that were clicked and showed their request. */
  const tried = new Set<string>();

  /** Clicks an action and answers its question; it has to show the same in kubectl, and the call that it made. */
  async function act(name: string, answer?: () => Promise<void>): Promise<void> {
    await page.getByRole('group', { name: 'Actions' }).getByRole('button', { name, exact: true }).click();
    await answer?.();
    await expect.poll(() => page.locator('.same').first().textContent()).toMatch(SAME[name]!);
    tried.add(name);
  }
  const region = (name: string) => page.getByRole('region', { name, exact: true });
  const textOf = (name: string) => expect.poll(async () => (await region(name).innerText()).replace(/\s+/g, ' '));
  const cutOff = () => cutOffIn(region('Dashboard'));

  beforeAll(async () => {
    served = await serveLab();
    profile = await createProfile();
    ({ context, page } = await profile.launch({ viewport: { width: 1440, height: 900 } }));
    errors = collectErrors(page);
    await page.goto(`${served.url}?controlPlanes=1&workers=2&${CURRENT_VERSION}&ephemeral=1`);
    await page.waitForFunction(() => typeof window.lab?.run === 'function');
    await page.evaluate(() => lab.ready);
    await kubectl('create deployment web --image=nginx:1.25 --replicas=2');
    await kubectl('rollout status deployment/web');
    for (const line of ACCOUNT.trim().split('\n')) await kubectl(line.replace('kubectl ', ''));
  });
  afterAll(async () => {
    await context?.close();
    await profile?.remove();
    await served?.close();
  });

  test('manages a Deployment and other objects with every action that it has', STORY, async () => {
    await step('scales, and says the same in kubectl', async () => {
      await open('#dashboard/deployments/default/web');
      await act('Scale', async () => {
        expect(await page.getByRole('spinbutton', { name: 'Replicas' }).inputValue()).toBe('2');
        await page.getByRole('spinbutton', { name: 'Replicas' }).fill('3');
        await page.getByText('kubectl scale deployment/web --replicas=3').waitFor();
        await page.getByRole('spinbutton', { name: 'Replicas' }).press('Enter');
      });
      await page.getByText('3 of 3 pods ready').waitFor();
      await expect.poll(() => region('Pods').getByRole('row').count()).toBe(4);
    });

    await step('restarts, pauses, resumes and rolls back, and shows pods by revision meanwhile', async () => {
      await open('#dashboard/deployments/default/web');
      await act('Restart');
      await expect.poll(() => kubectl('rollout history deployment/web')).toMatch(/^2 /m);
      await kubectl('rollout status deployment/web');
      await act('Pause the rollout');
      await expectField('deployment/web', '.spec.paused').toBe('true');
      await act('Resume the rollout');
      await page.getByRole('button', { name: 'Pause the rollout' }).waitFor();
      await kubectl('set image deployment/web nginx=nginx:1.999');
      await region('Pods').getByText('nginx:1.999, new, from').waitFor();
      await region('Pods')
        .getByText(/ErrImagePull|ImagePullBackOff/)
        .waitFor();
      await region('Why?').getByText('The registry doesn’t have nginx:1.999').waitFor();
      await expect
        .poll(() => page.locator('.rollout i').evaluateAll((parts) => parts.map((part) => part.matches('.starts'))))
        .toEqual([true, false, false]);
      await open('#dashboard/overview');
      await expect
        .poll(() => page.getByRole('article', { name: 'Overview' }).textContent())
        .toMatch(/Nodes Ready\s+3 of 3.*CPU requested\s+\d+m of \d+m.*need attention\s+Deployment\s+web/s);
      await open('#dashboard/deployments/default/web');
      await region('Revisions').getByRole('button', { name: 'Roll back to 2' }).click();
      await region('Revisions').getByText('kubectl rollout undo deployment/web --to-revision=2').waitFor();
      await kubectl('rollout status deployment/web');
      expect(await kubectl('get deployment web -o jsonpath={.spec.template.spec.containers[0].image}')).toBe('nginx:1.25');
      await textOf('Revisions').toMatch(/^Revisions 4 nginx:1\.25 \w+ ago current 3 nginx:1\.999 \w+ ago Roll back to 3 1 nginx:1\.25 /);
      await kubectl('set image deployment/web nginx=nginx:1.998');
      await region('Pods').getByText('nginx:1.998, new, from').waitFor();
      await region('Pods').getByText('nginx:1.25, old, from').first().waitFor();
      await act('Roll back');
      await page.getByText('Rolling back to revision 4.').waitFor();
      await expectField('deployment/web', '.spec.template.spec.containers[0].image').toBe('nginx:1.25');
      await kubectl('rollout status deployment/web');
    });

    await step('follows the logs of all pods, and finds lines', async () => {
      const log = page.getByRole('log', { name: 'Logs' });
      await log.getByText('ready for start up').first().waitFor();
      await page.getByLabel('Search logs').fill('no such words');
      await log.getByText('No lines match.').waitFor();
      await page.getByLabel('Search logs').fill('');
      await log.getByText('ready for start up').first().waitFor();
      const [file] = await Promise.all([page.waitForEvent('download'), button('Download').click()]);
      expect(await readFile(await file.path(), 'utf8')).toMatch(/ web-.*ready for start up/);
      expect(await cutOff()).toEqual([]);
      expect(await seriousViolations(page)).toEqual([]);
    });

    await step('narrows the log to one pod and one line, with or without its time', async () => {
      const lines = () => expect.poll(() => page.getByRole('log', { name: 'Logs' }).locator('div').allTextContents());
      const pod = page.getByLabel('Pod', { exact: true });
      await expect.poll(() => pod.locator('option').count()).toBe(4);
      await page.getByLabel('Search logs').fill('READY for start');
      await lines().toHaveLength(3);
      await pod.selectOption({ index: 2 });
      const suffix = (await pod.inputValue()).split('-').at(-1)!;
      await lines().toEqual([expect.stringMatching(new RegExp(`^\\d\\d:\\d\\d:\\d\\d +${suffix} .*ready for start up`))]);
      await page.getByLabel('timestamps').uncheck();
      await lines().toEqual([expect.stringMatching(new RegExp(`^${suffix} `))]);
    });

    await step('shows the status in the YAML only on request', async () => {
      await textOf('YAML').toContain('replicas: 3');
      await textOf('YAML').not.toContain('readyReplicas');
      await page.getByLabel('include status').check();
      await textOf('YAML').toContain('readyReplicas: 3');
    });

    await step('edits YAML: checks, shows what would change, stores, and keeps the text through a conflict', async () => {
      await page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: 'Edit' }).click();
      const field = page.getByRole('textbox', { name: 'YAML' });
      const change = async (from: string, to: string): Promise<void> => {
        const text = (await editorText(field)).replace(from, to);
        await field.press('ControlOrMeta+a');
        await page.keyboard.insertText(text);
      };
      await expect.poll(() => editorText(field)).toContain('replicas: 3');
      expect((await page.locator('[data-editor]').boundingBox())!.width).toBeGreaterThan(page.viewportSize()!.width * 0.7);
      await change('replicas: 3', 'replicas: many');
      await button('Apply…').click();
      await page.getByText(/^Deployment in version "v1" .* cannot unmarshal string into Go struct field/).waitFor();
      await change('replicas: many', 'replicas: 2');
      await button('Apply…').click();
      await page.getByText('+   replicas: 2').waitFor();
      await page.getByText('−   replicas: 3').waitFor();
      await button('Keep editing').click();
      expect(await editorText(field)).toContain('replicas: 2');
      expect(await kubectl('get deployment web -o jsonpath={.spec.replicas}')).toBe('3');
      await button('Apply…').click();
      await page.getByText('+   replicas: 2').waitFor();
      expect(await page.getByRole('group', { name: 'Changes' }).textContent()).not.toContain('managedFields');
      expect(await seriousViolations(page)).toEqual([]);
      await kubectl('annotate deployment web somebody=else');
      await kubectl('scale deployment web --replicas=4');
      await button('Apply').click();
      await page.getByText('Nothing was saved, because someone else has just changed spec.replicas.').waitFor();
      expect(await editorText(field)).toContain('replicas: 2');
      await button('Apply…').click();
      await page.getByText('someone else also changed spec.replicas').waitFor();
      await page.getByText('−   replicas: 4').waitFor();
      await button('Keep editing').click();
      await kubectl('scale deployment web --replicas=3');
      await change('replicas: 2', 'minReadySeconds: 1\n  replicas: 3');
      await button('Apply…').click();
      await page.getByText('+   minReadySeconds: 1').waitFor();
      await kubectl('delete pod --selector=app=web');
      await kubectl('rollout status deployment/web');
      await button('Apply').click();
      await page.getByText('Saved.', { exact: true }).waitFor();
      await page.getByText('PUT /apis/apps/v1/namespaces/default/deployments/web').waitFor();
      expect(await kubectl('get deployment web -o yaml')).toMatch(/somebody: else.*minReadySeconds: 1/s);
      await kubectl('wait deployment/web --for=jsonpath={.status.availableReplicas}=3');
    });

    await step('says why a pod is there: its owners, and the verdict on each node by plugin', async () => {
      await button('app=web').click();
      await expect.poll(() => page.getByLabel('Filter the rows').inputValue()).toBe('app=web');
      await expect.poll(() => region('Pods').locator('.name').count()).toBe(3);
      await region('Pods').getByRole('button', { name: /^web-/ }).first().click();
      const why = () => expect.poll(async () => (await region('Why?').innerText()).replace(/\s+/g, ' '));
      await why().toMatch(/owned by ReplicaSet web-.*owned by Deployment web.*The scheduler assigned it to Node worker-/);
      await why().toMatch(/worker-1: \d+ points.*NodeResourcesFit \d+.*control-plane: filtered out by TaintToleration/);
      expect(await seriousViolations(page)).toEqual([]);
    });

    await step('opens logs and a shell in terminal tabs of their own', async () => {
      const screen = page.locator('.shell:not(.hidden) .xterm-rows');
      await act('Logs');
      await screen.getByText('ready for start up').first().waitFor();
      await act('Shell');
      await expect.poll(() => screen.innerText()).toMatch(/#\s*$/);
      await page.keyboard.type('echo in-$(hostname)\n');
      await screen.getByText('in-web-').waitFor();
      expect(await page.locator('.shell').count()).toBe(3);
    });

    await step('deletes from the menu of a row, and the rows that are ticked', async () => {
      for (const name of ['one', 'two', 'three', 'four']) await kubectl(`create configmap ${name}`);
      await open('#dashboard/configmaps/default');
      await button('Actions: one').click();
      await act('Delete', () => button('Delete one').click());
      await button('Actions: one').waitFor({ state: 'detached' });
      await page.getByLabel('Select two').check();
      await page.getByLabel('Select three').check();
      await button('Delete').click();
      await button('Delete 2 objects and their dependents').click();
      await page.getByText('2 of 2 deleted.').waitFor();
      await page.getByText('kubectl delete configmaps three two', { exact: true }).waitFor();
      await expectField('configmaps', '.items[*].metadata.name').toBe('four kube-root-ca.crt');
    });

    await step('cordons, drains and uncordons a node', async () => {
      await open('#dashboard/nodes/_/worker-1');
      await act('Cordon');
      await page.getByText('SchedulingDisabled').first().waitFor();
      await act('Uncordon');
      await expectField('node/worker-1', '.spec.unschedulable').toBe('');
      await act('Drain', () => button('Drain worker-1').click());
      await page.getByText(/Evicted \d+ of .* DaemonSet pods and static pods stay/).waitFor();
      await expect.poll(() => kubectl('get pods -o wide')).not.toContain('worker-1');
      await act('Uncordon');
    });

    await step('makes a CronJob from a skeleton, runs it now, suspends it and lets it go on', async () => {
      await open('#dashboard/cronjobs/default');
      await page.getByRole('button', { name: 'Create…' }).click();
      const form = region('New CronJob');
      await form.getByRole('button', { name: 'Check' }).click();
      await form.getByText('+ kind: CronJob').waitFor();
      await form.getByRole('button', { name: 'Create' }).click();
      await page.getByRole('heading', { name: 'example' }).waitFor();
      await page.getByText('POST /apis/batch/v1/namespaces/default/cronjobs').waitFor();
      await act('Run now');
      await region('Jobs').getByRole('button', { name: 'example-by-hand' }).waitFor();
      await act('Run now');
      await region('Jobs').getByRole('button', { name: 'example-by-hand' }).nth(1).waitFor();
      await textOf('Jobs').toMatch(/example-by-hand-\w+ \w+ ago, complete/);
      await act('Suspend');
      await expectField('cronjob/example', '.spec.suspend').toBe('true');
      await act('Resume');
      await expectField('cronjob/example', '.spec.suspend').toBe('false');
      await act('Delete', () => button('Delete example').click());
      await page.getByText('This object no longer exists.').waitFor();
    });

    await step('greys what a service account may not do, with the reason', async () => {
      await open('#dashboard/deployments/default/web');
      await page.getByLabel('Act as').selectOption({ label: 'default/viewer' });
      const remove = page.getByRole('group', { name: 'Actions' }).getByRole('button', { name: 'Delete' });
      await expect.poll(() => remove.isDisabled()).toBe(true);
      await page.getByText(/Disabled for system:serviceaccount:default:viewer: .*No role allows “delete deployments”/).waitFor();
      await page.getByText('kubectl --as=system:serviceaccount:default:viewer ').waitFor();
      for (const name of ['Edit', 'Roll back to 1']) await expect.poll(() => button(name).isDisabled()).toBe(true);
      await kubectl('create role reader --verb=get,list,watch --resource=deployments');
      await kubectl('create rolebinding reader --role=reader --serviceaccount=default:default');
      await page.getByLabel('Act as').selectOption({ label: 'default/default' });
      await region('Pods').getByText('pods is forbidden').waitFor();
      await page.getByLabel('Act as').selectOption({ label: 'kubernetes-admin' });
      await expect.poll(() => remove.isDisabled()).toBe(false);
      await open('#dashboard/roles/default/reader');
      await expect.poll(() => region('Permissions').getByRole('cell').allInnerTexts()).toEqual(['apps', 'deployments', 'get, list, watch']);
      await open('#dashboard/rolebindings/default/reader');
      await textOf('Permissions').toBe('Permissions Role reader ServiceAccount default');
    });

    expect([...tried].sort()).toEqual(ACTIONS.map((action) => action.title()).sort());
  });

  test('a list works on the chosen namespace and the rows that match', STORY, async () => {
    const names = () => expect.poll(() => region('ConfigMaps').locator('.name').allTextContents());
    const stored = () => expectField('configmaps -n shop', '.items[*].metadata.name');
    const filter = page.getByLabel('Filter the rows');
    await kubectl('create namespace shop');
    for (const name of ['item-a', 'item-b', 'price']) await kubectl(`create configmap ${name} -n shop`);

    await step('sorts in both directions, and filters', async () => {
      await open('#dashboard/configmaps/default');
      await page.getByLabel('Namespace', { exact: true }).selectOption('shop');
      await page.getByText('kubectl get configmaps -n shop').waitFor();
      await names().toEqual(['item-a', 'item-b', 'kube-root-ca.crt', 'price']);
      await button('Name').click({ clickCount: 2 });
      await names().toEqual(['price', 'kube-root-ca.crt', 'item-b', 'item-a']);
      await filter.fill('nothing');
      await page.getByText('None of the 4 rows matches the filter.').waitFor();
      await button('Show all rows').click();
      await names().toHaveLength(4);
    });

    await step('deletes nothing on Cancel, and selects only the matching rows', async () => {
      await button('Actions: price').click();
      await button('Delete').click();
      await button('Cancel').click();
      await button('Close').click();
      await page.getByLabel('Select price').check();
      await button('Delete').click();
      await button('Cancel').click();
      await button('Clear selection').click();
      await filter.fill('item');
      await page.getByLabel('Select all rows').check();
      await button('Delete').click();
      await button('Delete 2 objects and their dependents').click();
      await page.getByText('kubectl delete configmaps item-a item-b -n shop').waitFor();
      await stored().toBe('kube-root-ca.crt price');
    });

    await step('reopens the unsaved text of a new object after a look at the map', async () => {
      const editor = page.locator('.yaml-editor .cm-content');
      await button('Create…').click();
      await editor.press('ControlOrMeta+End');
      await page.keyboard.type('# unfinished');
      await open('#map');
      await editor.waitFor({ state: 'detached' });
      await open('#dashboard/configmaps/shop');
      await expect.poll(() => editor.innerText()).toContain('# unfinished');
      await open('#map');
      await page.getByRole('button', { name: /^Dismiss: Your unsaved text/ }).click();
      await open('#dashboard/configmaps/shop');
      await page.getByLabel('Select price').waitFor();
      expect(await editor.count(), 'a dismissed draft waits for Create').toBe(0);
      await button('Create…').click();
      await expect.poll(() => editor.innerText()).toContain('# unfinished');
      await button('Cancel').click();
      expect(await page.getByRole('button', { name: /^Recovered files/ }).count()).toBe(0);
    });

    await step('creates an object there, and leads back to the list', async () => {
      await button('Create…').click();
      await button('Check').click();
      await button('Create').click();
      await page.getByRole('article', { name: 'ConfigMap example' }).waitFor();
      await textOf('Data').toMatch(/colour Copy blue$/);
      await stored().toBe('example kube-root-ca.crt price');
      await page.getByRole('article').getByRole('button', { name: 'shop', exact: true }).click();
      await page.getByText('kubectl get configmaps -n shop').waitFor();
    });

    await step('offers a command and all namespaces when it is empty', async () => {
      await open('#dashboard/deployments/shop');
      await page.getByText('kubectl create deployment web --image=nginx --replicas=2 -n shop').waitFor();
      await button('All namespaces').click();
      await page.getByLabel('wide', { exact: true }).check();
      await page.getByText('kubectl get deployments -A -o wide').waitFor();
      await textOf('Deployments').toMatch(/coredns kube-system .*k8s-app=kube-dns/);
      expect(await cutOff()).toEqual([]);
      await region('Deployments').getByRole('button', { name: 'coredns', exact: true }).click();
      await page.getByText('kubectl describe deployment/coredns -n kube-system').waitFor();
      await textOf('About').toContain('Exposed by Service kube-dns, port 53');
    });
    await kubectl('delete namespace shop --wait=false');
  });

  test('creates every document in its own namespace, and only the rest after a partial failure', async () => {
    const object = (kind: string, metadata: string) => `{apiVersion: v1, kind: ${kind}, metadata: {${metadata}}}`;
    const list = `{apiVersion: v1, kind: List, items: [${object('Secret', 'name: b, namespace: many')}, ${object('ConfigMap', 'name: c')}]}`;
    const text = (last: string) =>
      [object('Namespace', 'name: many'), object('ConfigMap', 'generateName: a-, namespace: many'), list, object('ConfigMap', last)].join(
        '\n---\n',
      );
    const field = page.getByRole('textbox', { name: 'YAML' });
    const alert = () => expect.poll(() => page.locator('.yaml-editor [role=alert]').allInnerTexts().then(String));
    async function check(last: string): Promise<void> {
      await field.press('ControlOrMeta+a');
      await page.keyboard.insertText(text(last));
      await button('Check').click();
    }
    await open('#dashboard/configmaps/kube-public');
    await button('Create…').click();
    await check('name: Not_Valid');
    await alert().toMatch(/ConfigMap Not_Valid: .* is invalid/);
    expect(await button('Create').count()).toBe(0);

    await check('name: d, namespace: missing');
    await alert().toMatch(/^ConfigMap many\/a-: .*tries them all in order/s);
    await button('Create').click();
    await alert().toMatch(
      /^Couldn’t create ConfigMap missing\/d: .*\nCreated Namespace many, ConfigMap many\/a-\w+, Secret many\/b, ConfigMap kube-public\/c\.$/,
    );
    expect(await editorText(field)).toBe(text('name: d, namespace: missing'));

    await kubectl('delete secret b -n many');
    await check('name: d, namespace: many');
    await button('Create').click();
    await page.getByText(/^Created Namespace many, .* ConfigMap many\/d\.$/).waitFor();
    expect(await kubectl('get configmaps,secrets -n many -o name')).toMatch(
      /^configmap\/a-\w+\nconfigmap\/d\nconfigmap\/kube-root-ca.crt\nsecret\/b\n$/,
    );
    await kubectl('delete configmap c -n kube-public');
    await kubectl('delete namespace many --wait=false');
  });

  test("lists an object's own events and the cluster's warnings, newest first", async () => {
    const nowMs = await page.evaluate(() => lab.time.now);
    const event = (number: number, kind = 'ConfigMap', name = 'noted') => ({
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: `noted-${number}` },
      involvedObject: { kind, name, namespace: 'kube-node-lease' },
      type: number === 6 || number === 7 ? 'Warning' : 'Normal',
      reason: 'Noted',
      message: `note ${number}`,
      count: number === 7 ? 3 : 1,
      lastTimestamp: new Date(nowMs + (number - 7) * 1_000).toISOString().replace(/\.\d+/, ''),
    });
    const items = [...[1, 2, 3, 4, 5, 6, 7].map((number) => event(number)), event(8, 'Secret'), event(9, 'ConfigMap', 'other')];
    const notes = () => expect.poll(() => page.getByText(/^note \d/).allTextContents());
    await kubectl('create configmap noted -n kube-node-lease');
    await kubectl(`create -n kube-node-lease -f - <<< '${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}'`);
    await open('#dashboard/overview');
    await notes().toEqual(['note 7', 'note 6']);
    await button('noted').first().click();
    await notes().toEqual(['note 7 (×3)', 'note 6', 'note 5', 'note 4', 'note 3', 'note 2']);
    expect(await region('Events').locator('.bad').count()).toBe(2);
    await button('1 older event').click();
    await page.getByText('note 1', { exact: true }).waitFor();
  });

  test('the search opens the result that the arrow keys choose', async () => {
    await open('#dashboard/overview');
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Search' }).fill('machine on the map worker-');
    await page.getByRole('option', { name: 'worker-2 machine on the map' }).waitFor();
    for (const key of ['ArrowDown', 'ArrowUp', 'ArrowDown']) await page.keyboard.press(key);
    await page.getByRole('option', { name: 'worker-2 machine on the map', selected: true }).waitFor();
    await page.keyboard.press('Enter');
    await page.waitForURL(/#map\/machine\/worker-2/);
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Search' }).fill('coredns deployment');
    await page.getByRole('option', { name: 'coredns Deployment in kube-system' }).click();
    await page.getByText('kubectl describe deployment/coredns -n kube-system').waitFor();
  });

  test('is told apart from kubectl and curl at the API server', async () => {
    const agents = await page.evaluateHandle(() => {
      const seen = new Set<string>();
      lab.on('span', ({ component, attributes }) => {
        if (component === 'kube-apiserver' && attributes['url.path'] === '/api/v1/namespaces/kube-public/limitranges')
          seen.add(String(attributes['user_agent.original']).split('/')[0]!);
      });
      return seen;
    });
    await open('#dashboard/limitranges/kube-public');
    await kubectl('get limitranges -n kube-public -o name');
    await page.evaluate(() => lab.run('curl -k https://10.0.0.10:6443/api/v1/namespaces/kube-public/limitranges'));
    await expect.poll(() => agents.evaluate((seen) => [...seen].sort())).toEqual(['curl', 'dashboard', 'kubectl']);
  });

  test('"Why?" quotes a well-known error from the log of a failed container, also after a restart', async () => {
    await open('#dashboard/pods/default/bashism');
    await kubectl("run bashism --image=nginx --command -- sh -c 'set -o errtrace'");
    const explanation = /its log says sh: 1: set: Illegal option -o errtrace.*run it with bash/;
    await textOf('Why?').toMatch(explanation);
    await expectField('pod bashism', '.status.containerStatuses[0].restartCount').toMatch(/^[2-9]/);
    await textOf('Why?').toMatch(explanation);
    await kubectl('delete pod bashism');
  });

  test('shows the log of another container, of the run before, and of the last minute', async () => {
    const container = (name: string, script: string) => ({
      name,
      image: 'busybox',
      command: ['sh', '-c', script],
      volumeMounts: [{ name: 'kept', mountPath: '/kept' }],
    });
    const spec = {
      nodeName: 'worker-2',
      volumes: [{ name: 'kept', emptyDir: {} }],
      initContainers: [container('prepare', 'echo prepared')],
      containers: [container('twice', 'if [ -f /kept/ran ]; then echo second; sleep 9999; else touch /kept/ran; echo first; fi')],
    };
    await open('#dashboard/pods/default/twice');
    await kubectl(`run twice --image=busybox --overrides='${JSON.stringify({ spec })}'`);
    const log = page.getByRole('log', { name: 'Logs' });
    await log.getByText('second').waitFor();
    await region('Why?').getByText('bypassed the scheduler').waitFor();
    await expect.poll(() => region('Containers').innerText()).toMatch(/prepare \(init\)\s+busybox\s+Completed, exit code 0/);
    await textOf('Containers').toMatch(/twice busybox running, \w+ 1 Completed, exit code 0 Shell/);
    await page.getByLabel('previous container').check();
    await log.getByText('first').waitFor();
    await page.getByLabel('previous container').uncheck();
    await page.getByLabel('Container', { exact: true }).selectOption('prepare');
    await log.getByText('prepared').waitFor();
    const asked = await page.evaluateHandle(() => {
      const [paths, fetch] = [[] as string[], lab.fetch];
      Object.assign(lab, { fetch: (path: string, init?: RequestInit) => (paths.push(path), fetch(path, init)) });
      return paths;
    });
    await page.getByLabel('Since').selectOption('1 minute ago');
    await expect.poll(() => asked.evaluate((paths) => paths.join())).toContain('container=prepare&sinceSeconds=60');
    await open('#dashboard/logs/default');
    await log.getByText('second').waitFor();
    await log.getByText('ready for start up').first().waitFor();
  });

  test('marks a pod that runs a stand-in', async () => {
    await kubectl('run shop -n kube-public --image=ghcr.io/example/shop:1.0');
    await open('#dashboard/pods/kube-public');
    await page.getByRole('img', { name: /^simulated image/ }).waitFor();
    await open('#dashboard/pods/kube-public/shop');
    await region('Containers').getByRole('note').getByText("The lab doesn't know ghcr.io/example/shop:1.0").waitFor();
    await kubectl('delete pod shop -n kube-public --now --wait=false');
  });

  test('agrees with kubectl about sidecars and init containers', STORY, async () => {
    const inits = {
      sidecar: { command: ['sleep', '3600'], restartPolicy: 'Always', resources: { requests: { cpu: '700m' } } },
      sleeping: { command: ['sleep', '3600'] },
      failing: { command: ['false'] },
    };
    await kubectl('create namespace inits');
    for (const [name, init] of Object.entries(inits)) {
      const spec = { initContainers: [{ name: 'init', image: 'busybox', ...init }], containers: [{ name: 'app', image: 'nginx:1.25' }] };
      const template = { metadata: { labels: { name } }, spec };
      const deployment = {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name },
        spec: { selector: { matchLabels: { name } }, template },
      };
      await kubectl(`create -n inits -f - <<< '${JSON.stringify(deployment)}'`);
    }
    const rows = { sidecar: /2\/2\s+Running\s+0\s/, sleeping: /0\/1\s+Init:0\/1\s+0\s/, failing: /0\/1\s+Init:\w+\s+[1-9]/ };
    for (const [name, row] of Object.entries(rows))
      await step(`shows the ${name} pod`, async () => {
        await open(`#dashboard/deployments/inits/${name}`);
        await expect.poll(() => kubectl(`get pods -n inits -l name=${name}`)).toMatch(row);
        await expect.poll(() => region('Pods').innerText()).toMatch(row);
      });
    await step('sums the requests as kubectl describe does', async () => {
      await open('#dashboard/overview');
      const amounts = [...(await kubectl('describe nodes')).matchAll(/^ {2}cpu +(\d+)(m?) /gm)];
      const millis = amounts.reduce((sum, [, amount, unit]) => sum + Number(amount) * (unit ? 1 : 1_000), 0);
      await expect
        .poll(() => page.getByRole('article', { name: 'Overview' }).textContent())
        .toMatch(new RegExp(`CPU requested\\s+${millis}m of`));
    });
    await kubectl('delete namespace inits --wait=false');
  });

  test("shows a ConfigMap's binary data", async () => {
    await kubectl('create configmap logo');
    await kubectl(`patch configmap logo -p '{"binaryData":{"logo.png":"iVBORw0KGgo="}}'`);
    await open('#dashboard/configmaps/default/logo');
    await expect.poll(() => region('Data').innerText()).toMatch(/logo\.png\s*binary, base64-encoded.*iVBORw0KGgo=/s);
    expect(await region('Data').innerText()).not.toContain('None.');
    await kubectl('delete configmap logo');
  });

  test('hides a Secret until asked, and says what base64 is not', async () => {
    await kubectl('create secret generic door --from-literal=code=s3cret');
    await open('#dashboard/secrets/default/door');
    await region('Data').getByText('••••••••').waitFor();
    await region('Data').getByRole('button', { name: 'Show' }).click();
    await region('Data').getByText('s3cret').waitFor();
    await region('Data').getByRole('button', { name: 'Hide' }).click();
    await region('Data').getByText('••••••••').waitFor();
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await region('Data').getByRole('button', { name: 'Copy' }).click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe('s3cret');
    await region('Data').getByText('base64-encoded, not encrypted').waitFor();
    expect(await region('YAML').innerText()).not.toContain(btoa('s3cret'));
    await button('Show with values').click();
    await region('YAML')
      .getByText(`code: ${btoa('s3cret')}`)
      .waitFor();
  });

  test('shows custom resources', STORY, async () => {
    await open('#dashboard/deployments/default/web');

    await step('shows objects of kinds that somebody defined, and finds anything by its words', async () => {
      const definition = {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: 'boats.sea.example.com' },
        spec: {
          group: 'sea.example.com',
          scope: 'Namespaced',
          names: { plural: 'boats', singular: 'boat', kind: 'Boat', listKind: 'BoatList' },
          versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
        },
      };
      await page.evaluate((text) => lab.run(`kubectl apply -f - <<'X'\n${text}\nX`), JSON.stringify(definition));
      const kinds = page.getByRole('navigation', { name: 'Kinds' });
      await kinds.getByRole('button', { name: 'Custom resources' }).click();
      await kinds.getByRole('button', { name: 'Boats' }).click();
      await page.getByRole('heading', { name: 'No Boats in default' }).waitFor();
      await kubectl(`create -f - <<< '{"apiVersion":"sea.example.com/v1","kind":"Boat","metadata":{"name":"ferry"}}'`);
      await open('#map?scene=workloads&workload=default/Boat/ferry');
      await page.locator('.scene-headline', { hasText: 'Boat ferry doesn’t own a workload' }).waitFor();
      await button('Map').click();
      await page.keyboard.press('Control+k');
      await page.getByRole('combobox', { name: 'Search' }).fill('web deployment');
      await page.getByRole('option', { name: 'web Deployment in default' }).waitFor();
      await page.keyboard.press('Enter');
      await page.getByRole('heading', { name: 'web', exact: true }).waitFor();
      expect(errors).toEqual([]);
    });

    await step('shows two kinds, conditions and owners that have the same name', async () => {
      const apply = (object: object) => kubectl(`apply -f - <<< '${JSON.stringify(object)}'`);
      const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
      const [names, versions] = [{ plural: 'backups', kind: 'Backup' }, [{ name: 'v1', served: true, storage: true, schema }]];
      for (const group of ['a.example.com', 'b.example.com']) {
        const [metadata, spec] = [{ name: `backups.${group}` }, { group, scope: 'Cluster', names, versions }];
        await apply({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata, spec });
      }
      await kubectl('wait --for=condition=Established crd --all');
      const ownerReferences = ['1', '2'].map((uid) => ({ apiVersion: 'c.example.com/v1', kind: 'Plan', name: 'daily', uid }));
      const conditions = [{ type: 'Ready', status: 'True' }, null, { type: 'Ready', status: 'False' }];
      await apply({ apiVersion: 'a.example.com/v1', kind: 'Backup', metadata: { name: 'db', ownerReferences }, status: { conditions } });
      await open('#dashboard/backups.a.example.com/_/db');
      await expect.poll(() => region('Conditions').innerText()).toMatch(/Ready True\s+Ready False/);
      await page.keyboard.press('Control+k');
      await page.getByRole('combobox', { name: 'Search' }).fill('backups');
      await expect
        .poll(() =>
          page
            .getByRole('dialog')
            .getByRole('option', { name: /^Backups/ })
            .count(),
        )
        .toBe(2);
      await page.keyboard.press('Enter');
      expect(errors).toEqual([]);
    });
  });
});
