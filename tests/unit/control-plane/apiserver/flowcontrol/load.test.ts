import { expect, it } from 'vitest';
import { Level } from '../../../../../src/control-plane/apiserver/flowcontrol/level.ts';
import { ClientTable, levelLoad } from '../../../../../src/control-plane/apiserver/flowcontrol/load.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { createManualClock } from '../lab/manual-clock.ts';

const info = requestInfoOf('GET', '/api/v1/pods');
const ann = { name: 'ann', groups: [] };

it("shows a client's most common verb and resource", () => {
  const table = new ClientTable();
  const shown = ['pods', 'pods', 'nodes', 'pods/a', 'nodes'].map((path) => {
    const { stats } = table.count(requestInfoOf('GET', `/api/v1/${path}`), ann, 'schema', 'level', 0);
    return `${stats.verb} ${stats.resource}`;
  });
  expect(shown).toEqual([...Array<string>(4).fill('list pods'), 'list nodes']);
  expect(table.list(0)).toMatchObject([{ user: 'ann', flowSchema: 'schema', level: 'level', requests: 5, pods: [] }]);
});

it('forgets the client that it has not seen for the longest time', () => {
  const table = new ClientTable();
  [...Array(64).keys(), 0, 64].forEach((index, atMs) => table.count(info, { name: String(index), groups: [] }, '', '', atMs));
  expect(
    table
      .list(0)
      .slice(0, 2)
      .map(({ user }) => user),
  ).toEqual(['0', '2']);
});

it("lists the pods that used a client's account in the last minute", () => {
  const table = new ClientTable();
  ['a', 'b'].forEach((pod, index) =>
    table.count(
      info,
      { name: 'system:serviceaccount:x:web', groups: [], extra: { 'authentication.kubernetes.io/pod-name': [pod] } },
      '',
      '',
      5 + index,
    ),
  );
  expect(table.list(60_005)[0]?.pods).toEqual(['x/b']);
});

it("describes a level's type and its queues", () => {
  const levels = ['exempt', 'rejecting', 'queuing'].map((name) => new Level(name, createManualClock()));
  const [level, tickets] = [levels[2]!, [0, 1].map(() => ({ info, user: ann, schema: '', distinguisher: '', seats: 1, arrivedMs: 0 }))];
  level.queuing = { queues: 2, handSize: 2, queueLengthLimit: 5 };
  for (const ticket of tickets) if (!level.enter(ticket)) void level.wait(ticket, 1, new AbortController().signal);
  expect(levels.map(levelLoad)).toMatchObject([
    { type: 'Exempt' },
    { type: 'Reject' },
    { type: 'Queue', queueLengths: [1], requests: 2, finished: 0 },
  ]);
});
