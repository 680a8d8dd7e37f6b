import { expect, it } from 'vitest';
import { environmentOf, executablesOf, pullDurationMs, type Executables } from '../../../../../src/node/containerd/oci/image.ts';
import { app } from '../app.ts';

it("lets a release override its image's size and variables", () => {
  const image = { ...app, env: { A: 'image', B: 'image' }, envOfVersion: (software: string) => ({ VERSION: software }) };
  const resolved = { image, release: { version: '1-alpine', software: '1', tags: [], sizeBytes: 1_000_000, env: { B: 'release' } } };
  expect([pullDurationMs(resolved), environmentOf(resolved)]).toEqual([
    190,
    { PATH: expect.stringContaining('/usr/bin'), A: 'image', B: 'release', VERSION: '1' },
  ]);
});

it('builds lazy programs on request', () =>
  expect([executablesOf(() => app.programs as Executables), executablesOf(app.programs)]).toEqual([app.programs, app.programs]));
