/** Two mounts of one share, with the storage add-on's file server on a simulated machine. */
import { expect, test } from 'vitest';
import { mountNfs, networkMountAt } from '#host';
import { fileServer } from '../../../../../src/addons/storage/file-server.ts';
import { oneMachine } from '../machines.ts';
import { codeOf } from './fixtures.ts';

async function startServer() {
  const bench = await oneMachine();
  const { simulation, machine, settle } = bench;
  const { process } = await bench.start({ privileged: true });
  machine.files.makeDirectory('/exports/data', { recursive: true });
  machine.files.write('/exports/data/log', 'a');
  const serve = () => machine.spawn(fileServer, { name: 'nfsd' });
  const server = serve();
  await simulation.run(10);
  const mount = async (target: string, { share = '/data', readOnly = false } = {}) => {
    await settle(mountNfs(process, { server: '10.0.0.1', share, target, readOnly }));
    return networkMountAt(machine.kernel, target)!.mount;
  };
  return { ...bench, server, serve, mount };
}

test("a write reaches the server by the next sync, and then the share's other clients", async () => {
  const { simulation, machine, settle, mount } = await startServer();
  const [{ files }, other] = [await mount('/mnt/a'), await mount('/mnt/b')];
  files.write('/new', 'text');
  files.remove('/log');
  await settle(files.sync());
  expect(machine.files.list('/exports/data')).toEqual(['new']);
  await simulation.run(100);
  expect([other.files.list('/'), other.files.readText('/new')]).toEqual([['new'], 'text']);
});

test('appends from two clients are both kept', async () => {
  const { simulation, mount } = await startServer();
  const mounts = [await mount('/mnt/a'), await mount('/mnt/b')];
  for (const { files } of mounts) files.append('/log', 'b');
  await simulation.run(100);
  expect(mounts.map(({ files }) => files.readText('/log'))).toEqual(['abb', 'abb']);
});

test('a read-only mount and a full one refuse writes', async () => {
  const { mount } = await startServer();
  const mounts = [await mount('/mnt/a', { readOnly: true }), await mount('/mnt/b')];
  mounts[1]!.sizeBytes = 4;
  expect(mounts.map(({ files }) => codeOf(() => files.write('/new', 'text')))).toEqual(['EROFS', 'ENOSPC']);
});

test('an outage fails reads, and an unmounted share still sends its writes afterward', async () => {
  const { simulation, machine, server, serve, mount } = await startServer();
  const share = await mount('/mnt/a');
  server.kill('KILL');
  share.files.write('/log', 'late');
  await simulation.run(17_000);
  expect(codeOf(() => share.files.readText('/log'))).toBe('EIO');
  share.unmount();
  serve();
  await simulation.run(2_000);
  expect([machine.files.readText('/exports/data/log'), machine.kernel.mounts.size]).toEqual(['late', 0]);
});

test("a share that doesn't exist can't be mounted", async () => {
  const { mount } = await startServer();
  await expect(mount('/mnt/a', { share: '/other' })).rejects.toThrow(
    'mounting 10.0.0.1:/other failed, reason given by server: No such file',
  );
});
