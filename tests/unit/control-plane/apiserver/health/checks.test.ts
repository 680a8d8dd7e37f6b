import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';

describe('answers', () => {
  let lab: Lab;
  beforeAll(async () => {
    lab = await startLabWithAccount();
  });
  afterAll(() => lab.server.stop());

  it('tell each check of health by itself, and what cannot be excluded', async () => {
    const text = async (path: string): Promise<string> => (await lab.ask({ path })).text;
    expect(await text('/livez/ping')).toBe('ok');
    expect(await text('/readyz/poststarthook/rbac/bootstrap-roles')).toBe('ok');
    expect((await lab.ask({ path: '/readyz/none' })).status).toBe(404);
    expect(await text('/livez?verbose&exclude=etcd&exclude=none')).toMatch(
      /^\[\+\]ping ok\n\[\+\]log ok\n\[\+\]etcd excluded: ok\n[\s\S]*\nwarn: some health checks cannot be excluded: no matches for "none"\nlivez check passed\n$/,
    );
  });
});
