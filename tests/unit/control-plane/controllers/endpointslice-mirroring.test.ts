import { describe, expect, it } from 'vitest';
import type { Endpoints, Service } from '#api';
import { isMirrored, mirroredSlices } from '../../../../src/control-plane/controllers/endpointslice-mirroring.ts';

describe('mirrored Endpoints', () => {
  const endpoints = {
    metadata: { name: 'db', namespace: 'default', uid: 'e', labels: { app: 'db' } },
    subsets: [
      { addresses: [{ ip: '10.0.0.7' }, { ip: 'fd00::7' }], notReadyAddresses: [{ ip: '10.0.0.8' }], ports: [{ port: 5432, name: 'sql' }] },
    ],
  } as unknown as Endpoints;
  const service = (selector?: object): Service => ({ metadata: { name: 'db' }, spec: { selector } }) as Service;
  it('are those of a Service without selector', () => {
    expect(isMirrored(endpoints, service())).toBe(true);
    expect(isMirrored(endpoints, service({ app: 'db' }))).toBe(false);
    expect(isMirrored(endpoints, undefined)).toBe(false);
  });
  it('have a slice for each family of addresses, which changes keep', () => {
    const slices = mirroredSlices(endpoints, []);
    expect(
      slices.map(({ addressType, endpoints: own }) => [
        addressType,
        own.map(({ addresses, conditions }) => [addresses[0], conditions?.ready]),
      ]),
    ).toEqual([
      [
        'IPv4',
        [
          ['10.0.0.7', true],
          ['10.0.0.8', false],
        ],
      ],
      ['IPv6', [['fd00::7', true]]],
    ]);
    const made = slices.map((slice, at) => ({ ...slice, metadata: { ...slice.metadata, name: `db-${at}` } }));
    expect(mirroredSlices(endpoints, made).map(({ metadata }) => metadata.name)).toEqual(['db-0', 'db-1']);
  });
});
