/** The names that the types accept are the ones that the lab has. The compiler checks half of this file. */
import { expect, expectTypeOf, test } from 'vitest';
import { addonManifests } from '#addons';
import type { Lab } from '#lab';
import type { AddonName } from '../../../../src/lab/api/names.ts';

test('the type lists every add-on', () => {
  const names: Record<AddonName, 0> = {
    'metrics-server': 0,
    monitoring: 0,
    ingress: 0,
    gateway: 0,
    logging: 0,
    dashboard: 0,
    storage: 0,
    disks: 0,
  };
  expect(Object.keys(names).sort()).toEqual(Object.keys(addonManifests).sort());
});

test('a misspelled literal is an error, and a computed string is not', () => {
  expectTypeOf((lab: Lab, name: string, minor: number, optional?: string) => [
    lab.reset(lab.spec),
    lab.reset({ kubernetesVersion: optional, addons: [] }),
    lab.reset({ kubernetesVersion: `1.${minor}`, addons: ['ingress', name] }),
    lab.reset({ kubernetesVersion: '1.35', addons: ['ingress', 'storage'] }),
    lab.faults.begin(name),
    lab.faults.begin(`${name}-disk`),
    // @ts-expect-error There is no such version.
    lab.reset({ kubernetesVersion: '1.99' }),
    // @ts-expect-error There is no such add-on.
    lab.reset({ addons: ['storage', 'ingres'] }),
    // @ts-expect-error There is no such fault.
    lab.faults.begin('power-of'),
  ]).toBeFunction();
});
