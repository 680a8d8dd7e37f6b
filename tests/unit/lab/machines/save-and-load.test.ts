/** Saving and loading over a data centre without machines: bad files, and storage that fails at each step of a load. */
// @covers src/lab/clusters/clusters.ts
// @covers src/lab/clusters/initial-state.ts
// @covers src/lab/file.ts
// @covers src/lab/storage/saved-cluster.ts
import { gzipSync } from 'node:zlib';
import { expect, it, test } from 'vitest';
import { memoryStore, type LabStore } from '#lab';
import { labFile } from '#lab/file';
import { CURRENT } from '#releases';
import { copyDisks } from '../../../../src/lab/machines/save-and-load.ts';
import { openFake } from '../fake-data-centre.ts';

const diskOf = (entry: string) => ({ batches: [{ log: 'wal', firstIndex: 1, entries: [entry], meta: '' }], records: [] });

/** A file with worker-1 off, and the lab after it has gone on. */
async function savedAndChanged(store: LabStore = memoryStore()) {
  const { lab, dataCentre } = await openFake({ store });
  await lab.ready;
  dataCentre.disks.set('worker-1', diskOf('saved ü \ud800'));
  await lab.machines.powerOff('worker-1');
  await lab.disk.latency('worker-1', 1_500);
  const file = await lab.save();
  await lab.reset({ workers: 2 });
  dataCentre.disks.set('worker-2', diskOf('later'));
  const boots = dataCentre.boots.length;
  const expectUntouched = async (): Promise<void> => {
    expect([...dataCentre.disks]).toEqual([['worker-2', diskOf('later')]]);
    expect([dataCentre.boots.length, dataCentre.running.length, dataCentre.rate]).toEqual([boots, 5, 1]);
    expect([lab.spec.workers, (await store.load())?.spec.workers]).toEqual([2, 2]);
  };
  return { lab, dataCentre, file, expectUntouched };
}

test('a load brings back disks, switches and faults, and leaves nothing of its own in storage', async () => {
  const store = memoryStore();
  const { lab, dataCentre, file } = await savedAndChanged(store);
  await lab.load(file);
  expect(dataCentre.disks.get('worker-1')).toEqual(diskOf('saved ü \ud800'));
  expect([...dataCentre.disks.keys()]).toEqual(['load-balancer', 'control-plane', 'worker-1', 'workstation']);
  expect(dataCentre.running).toEqual(['load-balancer', 'control-plane', 'workstation']);
  expect(lab.faults.list()).toEqual([{ kind: 'disk', machine: 'worker-1', fault: 'slow', latencyMs: 1_500 }]);
  expect(JSON.stringify(await store.load())).not.toContain('replaces');
});

test('time stands still while disks are copied, and a rate that is set meanwhile counts afterwards', async () => {
  const { lab, dataCentre } = await savedAndChanged();
  dataCentre.readDisk = async () => {
    await lab.time.setRate(5);
    expect(dataCentre.isHeld).toBe(true);
    return diskOf('');
  };
  await lab.save();
  expect(dataCentre).toMatchObject({ isHeld: false, rate: 5 });
});

test('a bad file is refused with a sentence', async () => {
  const { lab, file, expectUntouched } = await savedAndChanged();
  const values = JSON.stringify(await labFile.read(file));
  const edited = (from: string, to: string): Promise<Blob> => labFile.write(JSON.parse(values.replaceAll(from, to)) as unknown[]);
  const otherChecksum = new Uint8Array(await file.arrayBuffer()).map((byte, at) => (at === file.size - 6 ? byte ^ 1 : byte));
  const refused: [Blob, string][] = [
    [new Blob([]), "isn't a saved cluster"],
    [null as unknown as Blob, "isn't a saved cluster"],
    [new Blob(['tabernetes cluster 6\n']), 'It uses format 6, and this lab reads format 5'],
    [await edited(`"${CURRENT}"`, '"1.99"'), 'needs Kubernetes 1.99, and this lab has 1.33, 1.34'],
    [file.slice(0, 100), 'incomplete'],
    [file.slice(0, -1), 'incomplete'],
    [new Blob([otherChecksum]), 'damaged'],
    [new Blob(['tabernetes cluster 1\n', gzipSync(Buffer.alloc(257 * 1024 ** 2), { level: 1 })]), 'limit of 256 MiB'],
    [await labFile.write([null]), '"spec"'],
    [await edited('"workers":1', '"workers":1e9'), '"spec"'],
    [await edited('worker-1', 'data-centre'), '"machines"'],
    [await edited('worker-1', '__proto__'), '"machines"'],
    [await edited('10.0.0.41', '10.0.0.11'), '"plan"'],
    [await edited('"links":{}', '"links":{"a>b":{}}'), '"links"'],
    [await edited('"links":{}', '"links":{},"builtImages":{"address":"10.0.0.249","local":{},"pushed":{}}'), '"builtImages"'],
    [await edited('"links":{}', '"links":{},"builtImages":{"address":"10.0.0.41","local":{},"pushed":{"a":"b"}}'), '"builtImages"'],
    [await edited('"records":[]', '"records":[{"set":"files","key":"/a","value":"{"}]'), '"load-balancer"'],
    [
      await edited('"records":[]', `"records":${JSON.stringify([{ set: 'files', key: 'journal-1', value: '{"c":"","m":420,"t":1}' }])}`),
      '"load-balancer"',
    ],
  ];
  for (const [bad, sentence] of refused) await expect(lab.load(bad)).rejects.toThrow(sentence);
  await expectUntouched();
});

const full = (): Promise<void> => Promise.reject(new Error('no space left on device'));

test.each(['.journal', '.room', 'state'])('storage that is full at %s leaves the old cluster running', async (step) => {
  const store = memoryStore();
  const { lab, dataCentre, file, expectUntouched } = await savedAndChanged(store);
  const { writeDisk } = dataCentre;
  dataCentre.writeDisk = (cluster, name, image) => (name === step ? full() : writeDisk(cluster, name, image));
  if (step === 'state') store.save = full;
  await expect(lab.load(file)).rejects.toThrow('(no space left on device). Nothing was changed.');
  await expectUntouched();
});

test('a load that broke off after it was decided is finished by the next tab', async () => {
  const store = memoryStore();
  const { lab, dataCentre, file } = await savedAndChanged(store);
  const { writeDisk } = dataCentre;
  dataCentre.writeDisk = (cluster, name, image) => (name === 'worker-1' ? full() : writeDisk(cluster, name, image));
  await expect(lab.load(file)).rejects.toThrow('reload the page');
  lab.close();
  const next = await openFake({ store, prepare: ({ disks }) => dataCentre.disks.forEach((image, name) => disks.set(name, image)) });
  await next.lab.ready;
  expect([next.lab.spec.workers, next.dataCentre.disks.size]).toEqual([1, 4]);
  expect(next.dataCentre.disks.get('worker-1')).toEqual(diskOf('saved ü \ud800'));
});

it('refuses a cluster that is too large to save before it has read every disk', async () => {
  const value = 'y'.repeat(150 * 1024 ** 2);
  const read: string[] = [];
  const readDisk = async (_cluster: string, name: string) => {
    read.push(name);
    return { batches: [], records: [{ set: 'files', key: '/big', value }] };
  };
  const plan = ['a', 'b', 'c', 'd'].map((name) => ({ name }));
  const copy = copyDisks({ dataCentre: { readDisk }, cluster: 'default' } as never, { plan } as never, { running: new Map() } as never);
  await expect(copy).rejects.toMatchObject({ fact: { what: 'file-too-large' } });
  expect(read).toEqual(['a', 'b']);
});
