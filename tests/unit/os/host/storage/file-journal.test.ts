/** What a machine's files leave on its disk, and that it comes back: from a journal, and from format 1. */
import { seededRandom, type Disk } from '#host';
import { expect, it } from 'vitest';
import { createDurableFiles } from '../../../../../src/os/host/storage/file-persistence.ts';
import { withoutJournal } from '../../../../../src/os/host/storage/stored-files.ts';

function diskWith(first: Record<string, string> = {}) {
  const held = new Map(Object.entries(first));
  const state = { written: 0, fails: undefined as 'before' | 'after' | undefined };
  const records = {
    entries: async () => new Map([...held].sort(([a], [b]) => (a < b ? -1 : 1))),
    async put(entries: Record<string, string | undefined>) {
      for (const [key, value] of state.fails === 'before' ? [] : Object.entries(entries)) {
        state.written += value?.length ?? 0;
        if (value === undefined) held.delete(key);
        else held.set(key, value);
      }
      if (state.fails) throw new Error('input/output error');
    },
  };
  const boot = async () => {
    const durable = createDurableFiles(
      { records: () => records } as unknown as Disk,
      () => 7,
      () => undefined,
    );
    await durable.load();
    return durable;
  };
  return { held, state, boot };
}

const below = (directory: string, records: readonly { key: string; value: string }[]) =>
  Object.fromEntries(records.filter(({ key }) => key.startsWith(directory)).map(({ key, value }) => [key, JSON.parse(value) as unknown]));

it('opens format 1 whole, makes a journal of it with the first write, and saves it as it was', async () => {
  const old = {
    '/data': '{"d":1,"m":448,"t":1,"u":999,"g":998}',
    '/data/bytes': '{"b":"AP8=","m":384,"t":2}',
    '/data/link': '{"l":"text","m":511,"t":3}',
    '/data/text': '{"c":"Grüße\\n","m":420,"t":4}',
  };
  const { held, boot } = diskWith(old);
  const saved = () => [...held].map(([key, value]) => ({ set: 'files', key, value }));
  const before = below('/data', saved());
  const { files } = await boot();
  expect(files.readText('/data/link')).toBe('Grüße\n');
  files.write('/etc/new', '');
  await files.sync();
  expect([...held.keys()]).toEqual(['journal-0000000001']);
  expect(below('/data', (await boot()).asRecords())).toEqual(before);
  expect(below('/data', withoutJournal({ batches: [], records: saved() }).records)).toEqual(before);
});

it('writes only the new lines of a log, and gives its room back when it is removed', async () => {
  const { held, state, boot } = diskWith();
  const { files } = await boot();
  for (let at = 0; at < 100; at++) {
    files.append('/var/log/0.log', `${at}`.padEnd(10_000));
    await files.sync();
  }
  expect(state.written).toBeLessThan(1_020_000);
  expect((await boot()).files.readText('/var/log/0.log')).toBe(files.readText('/var/log/0.log'));
  files.remove('/var/log/0.log');
  await files.sync();
  expect([...held.values()].join('').length).toBeLessThan(1_000);
});

it('holds what was synced after any changes, restarts and failed writes', async () => {
  const random = seededRandom('journal');
  const { state, boot } = diskWith();
  let durable = await boot();
  for (let step = 0; step < 1_500; step++) {
    const { files } = durable;
    const [directory, other, name] = [`/d/${random.below(3)}`, `/d/${random.below(3)}`, random.below(2)];
    files.makeDirectory(directory, { recursive: true });
    const act = random.below(6);
    if (act === 0) files.remove(directory, { recursive: true });
    else if (act === 1 && !files.stat(other)) files.rename(directory, other);
    else files[act === 2 ? 'write' : 'append'](`${directory}/${name}`, `${random.below(2)}`.repeat(random.below(15_000)));
    if (random.below(2) === 0) continue;
    state.fails = (['before', 'after'] as const)[random.below(30)];
    if (state.fails) {
      await expect(files.sync()).rejects.toThrow('input/output error');
      continue;
    }
    await files.sync();
    const next = await boot();
    expect(below('/d', next.asRecords())).toEqual(below('/d', durable.asRecords()));
    if (random.below(20) === 0) durable = next;
  }
});

it('stores a long text of control characters compactly, because its JSON could be too long for a string', async () => {
  const { state, boot } = diskWith();
  const length = 32 * 1024 ** 2 + 1;
  const { files } = await boot();
  files.write('/big', '\u0001'.repeat(length));
  await files.sync();
  expect(state.written).toBeLessThan(2 * length);
  expect((await boot()).files.stat('/big')?.sizeBytes).toBe(length);
});

it.each(['truncated', 'removed', 'moved to /tmp'])('gives the room of a large file back when it is %s', async (how) => {
  const { held, boot } = diskWith();
  const { files } = await boot();
  files.write('/var/large', new Uint8Array(2_000_000));
  await files.sync();
  files.write('/var/small', 'This write weighs the tree.');
  await files.sync();
  if (how === 'truncated') files.write('/var/large', '');
  else if (how === 'removed') files.remove('/var/large');
  else files.rename('/var/large', '/tmp/large');
  await files.sync();
  expect([...held.values()].join('').length).toBeLessThan(10_000);
});
