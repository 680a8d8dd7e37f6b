/** File operations without a lab around them. tests/simulation/lab/api/files.test.ts calls them through `lab.files`. */
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { serveFiles } from '../../../../../src/tools/workstation/files/operations.ts';
import { boot, newSimulation, startProcess } from '../../../os/host/machines.ts';

const LIMITS = { entries: 3, bytes: 100 };
const file = (path: string) => ({ path, data: strToU8('new') });
const archive = (path: string, text: string) => ({ path: 'a.zip', data: zipSync({ [path]: strToU8(text) }), unzip: true });

async function home() {
  const simulation = newSimulation();
  const machine = await boot(simulation, 'workstation', 5);
  machine.files.makeDirectory('/home/ada', { recursive: true });
  machine.files.write('/home/ada/old', 'old');
  const serve = serveFiles(machine, await startProcess(simulation, machine), '/home/ada');
  const upload = (...entries: ReturnType<typeof file>[]) =>
    simulation.settle(serve('upload', ['~', entries, 'refuse', LIMITS]), 1_000, 'the upload');
  return { files: machine.files, disk: simulation.disk('workstation'), upload };
}

test('an upload writes files and unpacks archives', async () => {
  const { files, upload } = await home();
  expect(await upload(file('a/b'), archive('c/d', 'unpacked'))).toEqual({ result: ['a/b', 'c/d'] });
  expect(files.readText('/home/ada/c/d')).toBe('unpacked');
});

test.each([
  ['EEXIST', file('old')],
  ['DUPLICATE', file('first')],
  ['OUTSIDE', archive('../up', 'a')],
  ['EFBIG', archive('large', 'a'.repeat(100))],
])('an upload that is refused with %s writes none of its files', async (code, entry) => {
  const { files, upload } = await home();
  expect(await upload(file('first'), entry)).toMatchObject({ refusal: { code } });
  expect(files.list('/home/ada')).toEqual(['old']);
});

test('a full disk rolls the upload back', async () => {
  const { files, disk, upload } = await home();
  disk.setFault('full');
  expect(await upload(file('a/b'))).toMatchObject({ refusal: { code: 'ENOSPC' } });
  expect(files.list('/home/ada')).toEqual(['old']);
});
