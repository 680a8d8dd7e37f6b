/** Nothing replaces the cluster or removes a machine without a snapshot, unless the learner agrees. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seriousViolations } from '../../../axe.ts';
import { openLab, SMALL, untilSaved, type LabPage } from '../../../lab-page.ts';
import { step, STORY } from '../../../story.ts';

let tab: LabPage;
const button = (name: string) => tab.page.getByRole('button', { name, exact: true });
const question = (name: string) => tab.page.getByRole('alertdialog', { name });
const rows = () => expect.poll(() => tab.page.locator('.xterm:visible .xterm-rows').innerText());
const nodes = () => tab.sh('kubectl get nodes -o name');
const stock = () => tab.sh('kubectl get configmap stock -o name --ignore-not-found');

/** Makes snapshots wait, or fail, until the returned function is called. */
async function breakSnapshots(how: 'slow' | 'failing'): Promise<() => Promise<void>> {
  const repair = await tab.page.evaluateHandle((isSlow) => {
    const { take } = lab.snapshots;
    let resolve = (): void => undefined;
    const promise = new Promise<void>((each) => (resolve = each));
    Object.assign(lab.snapshots, { take: () => (isSlow ? promise.then(() => take()) : Promise.reject(new Error('There is no room.'))) });
    return () => (Object.assign(lab.snapshots, { take }), resolve());
  }, how === 'slow');
  return () => repair.evaluate((call) => call());
}

async function createCluster(): Promise<void> {
  await button('New cluster').click();
  await button('Create cluster…').click();
  await button('Delete and create').click();
}

async function undo(name: string): Promise<void> {
  await button('Undo').click();
  await tab.page.getByRole('region', { name: 'Time', exact: true }).getByText(`Undone: ${name}`).waitFor();
  await tab.ready();
}

async function type(line: string): Promise<void> {
  await tab.page.locator('.xterm:visible').click();
  await tab.page.keyboard.insertText(line);
  await tab.page.keyboard.press('Enter');
}

beforeAll(async () => {
  tab = await openLab(SMALL, { viewport: { width: 1366, height: 650 } });
  await tab.ready();
  await tab.sh('kubectl create configmap stock');
});
afterAll(() => tab?.close());

test('a slow or failed snapshot never costs the old cluster', STORY, async () => {
  await step('New cluster waits for a slow snapshot just after a reload, and Undo brings the old cluster back', async () => {
    await untilSaved(tab.page);
    await tab.reload();
    const repair = await breakSnapshots('slow');
    const replaced = await tab.page.evaluateHandle(() => ({ promise: new Promise((resolve) => lab.on('cluster', resolve)) }));
    await createCluster();
    await question('Taking a snapshot…').waitFor();
    expect(await seriousViolations(tab.page)).toEqual([]);
    await repair();
    await replaced.evaluate(({ promise }) => promise);
    await tab.ready();
    expect(await stock()).toBe('');
    await undo('New cluster');
    expect(await stock()).toContain('stock');
  });

  await step('Cancel keeps the cluster if the snapshot fails', async () => {
    const repair = await breakSnapshots('failing');
    await createCluster();
    await question('The lab couldn’t take a snapshot').getByText('There is no room.').waitFor();
    await tab.page.keyboard.press('Escape');
    await repair();
    expect(await stock()).toContain('stock');
  });

  await step('minikube waits before it adds a node, which Undo removes', async () => {
    const repair = await breakSnapshots('slow');
    await type('minikube node add; echo added-$?');
    await question('Taking a snapshot…').getByText('minikube node add').waitFor();
    await repair();
    await rows().toContain('added-0');
    expect(await nodes()).toContain('worker-2');
    await undo('minikube node add');
    expect(await nodes()).not.toContain('worker-2');
  });

  await step('minikube deletes a node only with a snapshot', async () => {
    const repair = await breakSnapshots('failing');
    await type('minikube node delete worker-1; echo first-$?');
    await rows().toMatch(/\[y\/N\]\s*$/);
    await type('y');
    await question('The lab couldn’t take a snapshot').getByRole('button', { name: 'Cancel' }).click();
    await rows().toMatch(/Canceled\.\s+first-1/);
    expect(await nodes()).toContain('worker-1');
    await repair();
    await type('minikube node delete worker-1; echo second-$?');
    await rows().toMatch(/\[y\/N\]\s*$/);
    await type('y');
    await rows().toContain('second-0');
    await undo('minikube node delete');
    expect(await nodes()).toContain('worker-1');
    expect(tab.errors).toEqual([]);
  });
});
