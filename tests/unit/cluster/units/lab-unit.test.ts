/** A newer version of the lab keeps what an administrator has done to its units. */
import { expect, it } from 'vitest';
import { UnitLinks, VENDOR_UNITS } from '#systemd';
import { installUnits, labService } from '../../../../src/cluster/units/lab-unit.ts';
import { createTestSimulation } from '../../create-test-simulation.ts';

it('updates only untouched files, and enables a unit only once', async () => {
  const simulation = createTestSimulation('units');
  const machine = await simulation.powerOn({ name: 'node', address: '10.0.0.1', zone: 'a' });
  const { files, facts } = machine;
  const names = ['untouched', 'disabled', 'edited'];
  const install = (description: string): string[] =>
    installUnits(
      machine,
      names.map((name) => labService(name, async () => 0, { description, service: [] })),
    );
  const links = new UnitLinks(files, facts);
  install('old');
  links.disable('disabled');
  files.append(`${VENDOR_UNITS}/edited.service`, '# mine');
  files.remove('/usr/bin/edited');
  expect([install('new'), install('new')]).toEqual([['untouched', 'disabled'], []]);
  expect(names.map((name) => links.state(name))).toEqual(['enabled', 'disabled', 'enabled']);
  expect(files.readText(`${VENDOR_UNITS}/edited.service`)).toMatch(/old[^]*# mine/);
  expect(files.stat('/usr/bin/edited')).toBeUndefined();
});
