import { expect, test } from 'vitest';
import { read } from '../../../../../../../src/ui/features/inspect/dashboard/monitoring/prometheus.ts';

test('a query is asked over the axis in seconds, and the curves beyond the first 24 are counted', async () => {
  const asked: string[] = [];
  const result = Array.from({ length: 26 }, (_, at) => ({ metric: { at: String(at) }, values: [[30, '7']] }));
  const get = async (path: string): Promise<Response> => {
    asked.push(path.split('/').at(-1)!);
    return Response.json({ data: { activeTargets: [], alerts: [], result } });
  };
  const { results } = await read(get, { fromMs: 15_000, toMs: 45_000, stepMs: 15_000 }, 'up+1');
  expect(asked).toContain('query_range?query=up%2B1&start=15&end=45&step=15');
  expect(results.get('up+1')?.curves[0]).toEqual({ labels: { at: '0' }, values: [undefined, 7, undefined] });
  expect(results.get('up+1')?.leftOut).toBe(2);
});
