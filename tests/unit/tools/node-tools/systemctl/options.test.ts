/** systemctl's help names the options that it refuses. */
import { expect, it } from 'vitest';
import { HELP, readSystemctlOptions } from '../../../../../src/tools/node-tools/systemctl/options.ts';
import { listedUnder } from '../../../os/shell/listed-limits.ts';

it('refuses everything that its help lists as not supported', () => {
  const listed = listedUnder('Not supported', HELP);
  expect(listed).toEqual(expect.arrayContaining(['--user', '--wait', '--runtime for unit files']));
  for (const entry of listed) {
    const [option = '', condition] = entry.split(' ');
    expect(() => readSystemctlOptions([condition ? 'enable' : 'start', option, 'kubelet'])).toThrow(`${option} isn't supported`);
  }
});

it('accepts --dry-run for a command that changes no unit file', () => {
  expect(readSystemctlOptions(['start', '--dry-run', 'kubelet']).has('dry-run')).toBe(true);
});
