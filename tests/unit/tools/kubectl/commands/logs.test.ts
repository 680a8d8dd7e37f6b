import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';
import { pod } from '../pod.ts';
import { createShopBench } from './shop-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createKubectlBench());
});

describe('kubectl logs', () => {
  beforeEach(() => {
    api.objects.set('pods/default/a', {
      ...pod('a'),
      spec: { containers: [{ name: 'web' }, { name: 'side' }] },
      status: { phase: 'Running' },
    } as never);
  });

  it('prints a log and says which container it took', async () => {
    api.answers.set('GET /api/v1/namespaces/default/pods/a/log', () => ({
      status: 200,
      headers: [['content-type', 'text/plain']],
      body: 'hello\n',
    }));
    expect(await bench.run('kubectl logs a --tail=5')).toEqual({
      stdout: 'hello\n',
      stderr: 'Defaulted container "web" out of: web, side\n',
      code: 0,
    });
    expect(api.seen.at(-1)!.path).toBe('/api/v1/namespaces/default/pods/a/log?container=web&tailLines=5');
    expect((await bench.run('kubectl logs a -c nope')).stderr).toBe('error: container nope is not valid for pod a out of: web, side\n');
  });
});

describe('kubectl logs in another namespace', () => {
  /** Each log has two lines: the pod's name and the container's. */
  async function withLogs() {
    const shop = await createShopBench();
    for (const name of ['web-1', 'web-2', 'db'])
      shop.api.answers.set(`GET /api/v1/namespaces/shop/pods/${name}/log`, ({ path }) => ({
        status: 200,
        headers: [],
        body: `${name}\n${/container=(\w+)/.exec(path)![1]}\n`,
      }));
    return shop;
  }

  it.each([
    ['db', {}],
    ['db --tail=0', { tailLines: '0' }],
    ['-l app=db', { tailLines: '10' }],
    ['-l app=db --tail=1', { tailLines: '1' }],
    ['-l app=db --tail=-1', {}],
    ['db -f --tail=20', { follow: 'true', tailLines: '20' }],
    ['db -p --timestamps', { previous: 'true', timestamps: 'true' }],
    ['db --since=1h30m', { sinceSeconds: '5400' }],
    ['db --since-time=2026-01-05T09:00:00Z', { sinceTime: '2026-01-05T09:00:00Z' }],
  ])('logs %s asks for %j', async (args, query) => {
    const { kubectl, requests } = await withLogs();
    await kubectl(`logs ${args} -c dns`);
    expect(requests('GET').at(-1)!.query).toEqual({ container: 'dns', ...query });
  });

  it.each([
    ['db dns', 'db\ndns\n'],
    ['db -c setup', 'db\nsetup\n'],
    ['db --all-containers', 'db\nsetup\ndb\napp\ndb\ndns\n'],
    ['deploy/web -c app', 'Found 2 pods, using pod/web-2\nweb-2\napp\n'],
    ['nope', 'error: error from server (NotFound): pods "nope" not found in namespace "shop"\n'],
    ['-l app=none', 'No resources found in shop namespace.\n'],
  ])('logs %s prints %j', async (args, output) => {
    const { kubectl } = await withLogs();
    expect(await kubectl(`logs ${args}`)).toBe(output);
  });

  it.each(['-l app=web --prefix', '-l app=web --prefix -f --max-log-requests=2', 'deploy/web --all-pods'])(
    'logs %s marks each line of each pod',
    async (args) => {
      const { kubectl } = await withLogs();
      expect((await kubectl(`logs ${args} -c app`)).trimEnd().split('\n').sort()).toEqual([
        '[pod/web-1/app] app',
        '[pod/web-1/app] web-1',
        '[pod/web-2/app] app',
        '[pod/web-2/app] web-2',
      ]);
    },
  );
});
