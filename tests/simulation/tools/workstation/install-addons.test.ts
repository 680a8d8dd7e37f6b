/** A cluster that is ordered with add-ons, and what a later boot does to the student's changes. */
// @covers src/addons/index.ts
// @covers src/addons/manifests.ts
// @covers src/addons/metrics-server/metrics-server.ts
// @covers src/cluster/images
// @covers src/cluster/lazy
// @covers src/ui/features/inspect/dashboard/addons/addons.ts
import { beforeAll, expect, test } from 'vitest';
import { addonManifests } from '#addons';
import { ADDONS } from '../../../../src/ui/features/inspect/dashboard/addons/addons.ts';
import { simulatedLab, type SimulatedLab } from '../../simulated-lab.ts';
import { undoAfterTest } from '../../undo.ts';

let world: SimulatedLab;
const notices: string[] = [];
let noticesOfFirstBoot: string[];
const out = async (line: string): Promise<string> => (await world.run(`{ ${line}; } 2>&1`)).stdout;

beforeAll(async () => {
  world = await simulatedLab('ordered', { workers: 0, addons: [...Object.keys(addonManifests), 'constructor'] });
  world.lab.on('notice', ({ message }) => notices.push(message));
  await world.settle(world.lab.ready, 300_000);
  noticesOfFirstBoot = [...notices];
});

test('all are up without workers when the lab is ready, and an unknown name is told', async () => {
  expect(noticesOfFirstBoot).toEqual([expect.stringMatching(/^The add-on "constructor" doesn't exist.*metrics-server/)]);
  expect(await out('kubectl top nodes')).toMatch(/control-plane +\d+m/);
  expect(await out('kubectl get pods -A')).not.toMatch(/ 0\/\d/);
  for (const addon of Object.keys(addonManifests)) {
    const { plural, namespace, name } = ADDONS[addon as keyof typeof ADDONS];
    expect((await world.run(`kubectl -n ${namespace} get ${plural} ${name}`)).stderr).toBe('');
  }
});

test.each([
  ['viewer', 'list nodes', 'yes'],
  ['viewer', 'get pods --subresource=log', 'yes'],
  ['viewer', 'get services/prometheus:9090 --subresource=proxy -n monitoring', 'yes'],
  ['viewer', 'get services/log-store --subresource=proxy -n logging', 'yes'],
  ['viewer', 'get services/web --subresource=proxy', 'no'],
  ['viewer', 'get secrets', 'no'],
  ['viewer', 'delete pods', 'no'],
  ['admin', 'delete pods', 'yes'],
])('may %s %s? %s', async (account, what, answer) => {
  expect((await world.run(`kubectl auth can-i ${what} --as=system:serviceaccount:dashboard:${account}`)).stdout.trim()).toBe(answer);
});

test('a later boot leaves removed add-ons away and edited files alone, and renews the others', async () => {
  await undoAfterTest(world);
  await out('kubectl delete -f addons --wait=false');
  await out('echo mine > addons/dashboard.yaml; echo old | tee addons/metrics-server.yaml /usr/share/addons/*');
  await world.settle(world.lab.load(await world.settle(world.lab.save())));
  await world.settle(world.lab.ready);
  expect(await out('kubectl get clusterrole dashboard-viewer')).toContain('NotFound');
  expect(await out('cat addons/dashboard.yaml addons/metrics-server.yaml')).toBe(`mine\n${addonManifests['metrics-server']}`);
  expect(notices.join()).not.toContain("didn't start");
});
