// @covers src/os/shell/outside.ts
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Process } from '#host';
import { withNoInternetNote } from '../../../../../src/os/shell/outside.ts';
import { readUrl } from '../../../../../src/tools/kubectl/documentation/read-url.ts';

const process = {
  asset: (name: string) => Promise.resolve(readFileSync(`src/addons/${name}/manifest.yaml`, 'utf8')),
  load: (importer: () => Promise<unknown>) => importer(),
} as unknown as Process;

describe('an address beyond the lab', () => {
  it.each([
    ['https://k8s.io/examples/nope.yaml', 'the lab has no way to the Internet, and this is none of the examples it holds'],
    ['https://github.com/cert-manager/cert-manager/releases/latest/download/cert-manager.yaml', 'the lab has no way to the Internet'],
    ['http://8.8.8.8/x.yaml', 'the lab has no way to the Internet'],
  ])('is refused by kubectl with the cause: %s', async (address, cause) =>
    expect(readUrl(process, address)).rejects.toThrow(`unable to read URL "${address}", ${cause}`),
  );

  it.each([
    ['example.com', true],
    ['8.8.8.8', true],
    ['web.default', false],
    ['nowhere.test', false],
    ['10.0.0.250', false],
    ['172.20.0.1', false],
  ])('is told from one within by curl and wget: %s', (host, isBeyond) =>
    expect(withNoInternetNote('no', host)).toBe(isBeyond ? 'no\n(the lab has no way to the Internet)' : 'no'),
  );
});
