import { expect, test } from 'vitest';
import { write } from '../submit.ts';

test('a Failed condition has to be true', () => {
  const status = { conditions: [{ type: 'Failed', status: 'Unknown' }] };
  expect(write('CertificateSigningRequest', { spec: {} }, { status }, 'status').errors).toEqual([
    expect.stringContaining('supported values: "True"'),
  ]);
});

test('an update cannot approve a signing request through its status', () => {
  const status = { conditions: [{ type: 'Approved', status: 'True' }] };
  expect(write('CertificateSigningRequest', { spec: {} }, { status }, 'status').object).not.toHaveProperty('status.conditions');
});
