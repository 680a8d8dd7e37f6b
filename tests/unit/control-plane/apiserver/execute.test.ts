import { expect, it } from 'vitest';
import { requestOf, startBareLab, startLab } from './lab/server.ts';

const nodes = '/api/v1/nodes';

it.each([
  ['', 60_000],
  ['?timeout=2s', 2_050],
  ['?timeout=1h', 60_050],
])('ends a request with the query "%s" after %i ms', async (query, ms) => {
  const lab = await startLab({ started: false });
  lab.etcd.range = () => new Promise(() => undefined);
  const ended = lab.ask({ path: `${nodes}/a${query}` }).then(({ status }) => [status, lab.clock.monotonicMs()]);
  await lab.clock.advance(70_000);
  expect(await ended).toEqual([504, ms]);
});

it('does nothing for a client that leaves while its request waits for the CPU', async () => {
  const client = new AbortController();
  let isBusy = false;
  const spendCpu = () =>
    isBusy
      ? Object.assign(
          Promise.resolve().then(() => client.abort()),
          { cancel: () => undefined },
        )
      : undefined;
  const lab = await startBareLab({ capacity: { spendCpu, holdMemory: () => () => undefined } });
  const { length } = lab.etcd.calls;
  isBusy = true;
  await lab.server.handler(requestOf({ path: `${nodes}/a` }, client.signal));
  expect(lab.etcd.calls.slice(length)).toEqual([]);
});

it.each([
  [2, 500, 1],
  [2, 499, 0],
  [1, 500, 0],
])('at verbosity %i, a request of %i ms logs %i traces', async (verbosity, ms, count) => {
  const lab = await startLab({ started: false, config: { verbosity } });
  const { range } = lab.etcd;
  lab.etcd.range = (request) => lab.clock.sleep(ms).then(() => range(request));
  await lab.clock.advance(1_000);
  await Promise.all([lab.ask({ path: `${nodes}/a` }), lab.clock.advance(ms)]);
  expect(lab.logs).toEqual(Array(count).fill(expect.stringContaining('"cacher.Get"')));
});
