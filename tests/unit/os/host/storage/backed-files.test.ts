// @covers src/os/host/machine/process-disk.ts
import { expect, test } from 'vitest';
import { parseStore } from '#host';
import { boot, oneMachine, startProcess } from '../machines.ts';

/** A process with an open store, which backs the file /db. */
async function createDatabase() {
  const bench = await oneMachine();
  const { child, process } = await bench.start();
  const store = await bench.settle(process.disk.createStore('db'));
  process.files.write('/db', '', { backedBy: { store: store.name, hasRecords: true } });
  const log = store.log('strict');
  await bench.settle(
    Promise.all([log.append(1, ['a'], ''), log.append(2, ['b'], ''), store.records.put({ key: 'value' }), process.files.sync()]),
  );
  return { ...bench, child, store, files: bench.machine.files };
}

test("a backed file shows its store's log and records, and follows a compaction", async () => {
  const { files, settle, store } = await createDatabase();
  await settle(store.log('strict').compactTo(2));
  expect(parseStore(files.readText('/db'))).toEqual({
    batches: [{ firstIndex: 2, entries: ['b'], meta: '' }],
    records: new Map([['key', 'value']]),
  });
  expect(files.stat('/db')?.sizeBytes).toBe(files.readBytes('/db').length);
});

test('a store survives a power cut', async () => {
  const { simulation, files, store } = await createDatabase();
  const text = files.readText('/db');
  simulation.powerOff('a');
  const process = await startProcess(simulation, await boot(simulation, 'a', 1));
  expect(process.files.readText('/db')).toBe(text);
  expect(process.disk.openStore(store.name)?.contents().records.get('key')).toBe('value');
});

test('a store is locked until its process exits', async () => {
  const { child, settle, start, store } = await createDatabase();
  const { disk } = (await start()).process;
  expect(disk.openStore(store.name)).toBeUndefined();
  child.kill('KILL');
  await settle(child.exit);
  expect(disk.openStore(store.name)?.hasFiles()).toBe(true);
});

test('overwriting the file makes it a plain file, and tells the owner', async () => {
  const { files, settle, store } = await createDatabase();
  const overwritten = new Promise((resolve) => store.onOverwrite(resolve));
  files.write('/db', 'plain');
  expect([await settle(overwritten), files.readText('/db'), store.hasFiles()]).toEqual([
    { store: store.name, hasRecords: true },
    'plain',
    false,
  ]);
});

test('a store is freed once it has no file and is closed', async () => {
  const { simulation, files, store } = await createDatabase();
  const storedBatches = () =>
    simulation
      .disk('a')
      .logsAndRecords()
      .batches.filter(({ log }) => log.startsWith(store.name));
  files.remove('/db');
  await simulation.run(100);
  expect(storedBatches()).toHaveLength(2);
  store.close();
  await simulation.run(100);
  expect(storedBatches()).toEqual([]);
});
