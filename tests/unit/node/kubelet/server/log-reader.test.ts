/** Reading and following a CRI log. */
import { describe, expect, it } from 'vitest';
import { logTail, readLog, type LogOptions } from '../../../../../src/node/kubelet/server/log-reader.ts';
import { createNodeBench } from '../node-bench.ts';

const time = (second: number): string => `1970-01-01T00:00:0${second}.000000000Z`;
const line = (second: number, text: string, tag = 'F'): string => `${time(second)} stdout ${tag} ${text}\n`;
const LOG = line(1, 'one') + 'damaged\n' + line(2, 'tw', 'P') + line(3, 'o words') + line(4, 'three');

async function setUp(text: string | undefined, options: Partial<LogOptions>) {
  const bench = await createNodeBench();
  if (text !== undefined) bench.write('/0.log', text);
  const state = { chunks: [] as string[], isRunning: true, aborted: false, isDone: false };
  const all = { follow: false, tailLines: undefined, sinceMs: undefined, timestamps: false, limitBytes: undefined, ...options };
  const read = async (): Promise<void> => {
    for await (const chunk of readLog(bench.files, bench.process.clock, '/0.log', all, async () => state.isRunning, state))
      state.chunks.push(chunk);
    state.isDone = true;
  };
  void read();
  await bench.run(10);
  return { ...bench, state };
}

it.each<[Partial<LogOptions>, string[]]>([
  [{}, ['one\ntwo words\nthree\n']],
  [{ tailLines: 1 }, ['three\n']],
  [{ tailLines: 3 }, ['two words\nthree\n']],
  [{ tailLines: 99 }, ['one\ntwo words\nthree\n']],
  [{ tailLines: 1, sinceMs: 2_000, timestamps: true }, [`${time(4)} three\n`]],
  [{ tailLines: 0 }, []],
  [{ sinceMs: 2_000 }, ['two words\nthree\n']],
  [{ limitBytes: 5 }, ['one\nt']],
  [{ limitBytes: 5, follow: true }, ['one\nt']],
  [{ timestamps: true }, [`${time(1)} one\n${time(2)} two words\n${time(4)} three\n`]],
])('reads the complete lines with %j', async (options, chunks) => {
  const { state } = await setUp(`${LOG}${time(5)} stdout F unfinis`, options);
  expect(state).toMatchObject({ chunks, isDone: true });
});

it('splits a long log into chunks, and applies the limit across them', async () => {
  const { state } = await setUp(line(1, 'x'.repeat(16_383)).repeat(3), { limitBytes: 20_000 });
  expect(state.chunks.map(({ length }) => length)).toEqual([16_384, 3_616]);
});

it('counts the limit in bytes, not in characters', async () => {
  const { state } = await setUp(line(1, 'äöü'), { limitBytes: 4 });
  expect(state.chunks).toEqual(['äö']);
});

it('returns the last lines of a log, or nothing if it is missing', async () => {
  const { files } = await setUp(LOG, {});
  expect([logTail(files, '/0.log', 1), logTail(files, '/0.log', 9), logTail(files, '/1.log', 1)]).toEqual([
    'three\n',
    'one\ntwo words\nthree\n',
    '',
  ]);
});

describe('following', () => {
  it('yields new lines at once, also from a new or rotated file', async () => {
    const { files, run, state } = await setUp(undefined, { follow: true });
    for (const text of [line(1, 'one'), line(1, 'one') + line(2, 'two'), line(3, 'new')]) {
      files.write('/0.log', text);
      await run(10);
    }
    await run(2_000);
    expect(state).toMatchObject({ chunks: ['one\n', 'two\n', 'new\n'], isDone: false });
  });

  it.each([{ isRunning: false }, { aborted: true }])('ends within a second of %j', async (change) => {
    const { run, state } = await setUp(LOG, { follow: true, tailLines: 1 });
    Object.assign(state, change);
    await run(1_000);
    expect(state).toMatchObject({ chunks: ['three\n'], isDone: true });
  });
});
