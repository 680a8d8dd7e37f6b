import { beforeAll, describe, expect, it } from 'vitest';
import { NESTING_MAX } from '#stdlib';
import { startLab, type Lab, type ApiResponse } from './lab/server.ts';

describe('nesting in a request', () => {
  const PATH = '/apis/apps/v1/namespaces/default/controllerrevisions';
  const nested = (depth: number): string => `${'{"a":'.repeat(depth)}1${'}'.repeat(depth)}`;
  const revision = (name: string, depth: number): string =>
    `{"apiVersion":"apps/v1","kind":"ControllerRevision","metadata":{"name":"${name}"},"revision":1,"data":${nested(depth)}}`;
  let lab: Lab;
  const patch = (type: string, body: unknown): Promise<ApiResponse> =>
    lab.ask({ method: 'PATCH', path: `${PATH}/deep?fieldManager=me`, headers: { 'content-type': `application/${type}` }, body });

  beforeAll(async () => {
    lab = await startLab();
    expect((await lab.ask({ method: 'POST', path: PATH, body: revision('deep', NESTING_MAX - 1) })).status).toBe(201);
  });

  it('is handled up to the limit', async () => {
    expect((await patch('merge-patch+json', { revision: 2 })).status).toBe(200);
    expect((await patch('strategic-merge-patch+json', revision('deep', NESTING_MAX - 1))).status).toBe(200);
    expect((await lab.ask({ path: PATH, headers: { accept: 'application/yaml' } })).status).toBe(200);
  });

  it.each([NESTING_MAX, 9_000, 20_000])('is refused at %i levels', async (depth) => {
    const answers = [
      await lab.ask({ method: 'POST', path: PATH, body: revision('deeper', depth) }),
      await lab.ask({ method: 'POST', path: PATH, body: revision('deeper', depth).replace(':1,', ':12345678901234567,') }),
      await patch('merge-patch+json', `{"data":${nested(depth)}}`),
      await patch('strategic-merge-patch+json', `{"data":${nested(depth)}}`),
      await patch('json-patch+json', `[{"op":"add","path":"/data","value":${nested(depth)}}]`),
    ];
    for (const { status, json } of answers) expect([status, json.message]).toEqual([400, expect.stringContaining('exceeded max depth')]);
  });

  it('is refused when the operations of a JSON patch build it', async () => {
    const { json } = await patch('json-patch+json', [{ op: 'copy', from: '/data', path: `/data${'/a'.repeat(20)}` }]);
    expect(json.message).toBe("invalid character '{' exceeded max depth");
  });

  it('is refused when copy operations keep doubling the object', async () => {
    const copies = Array.from({ length: 60 }, (_, at) => ({ op: 'copy', from: '/more', path: `/more/copy${at}` }));
    expect((await patch('json-patch+json', [{ op: 'add', path: '/more', value: {} }, ...copies])).status).toBe(422);
  });
});
