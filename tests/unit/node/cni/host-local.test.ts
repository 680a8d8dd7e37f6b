import { expect, it } from 'vitest';
import { allocate, release } from '../../../../src/node/cni/host-local.ts';
import { filesWith } from '../containerd/files-with.ts';

it('allocates round-robin between the gateway and the broadcast address', () => {
  const files = filesWith({});
  const next = (id: string) => allocate(files, '/ipam', '10.1.0.0/29', id);
  release(files, '/ipam', 'unknown');
  expect(['a', 'b'].map(next)).toEqual(['10.1.0.2', '10.1.0.3']);
  release(files, '/ipam', 'a');
  expect(['c', 'd', 'e', 'f'].map(next)).toEqual(['10.1.0.4', '10.1.0.5', '10.1.0.6', '10.1.0.2']);
  expect(() => next('g')).toThrow('no IP addresses available in range set: 10.1.0.2-10.1.0.6');
  release(files, '/ipam', 'f');
  expect(next('g')).toBe('10.1.0.2');
});

it.each([
  ['10.1.0.2', '10.1.0.3'],
  ['10.0.0.9', '10.1.0.2'],
  ['10.2.0.9', '10.1.0.2'],
])('continues after %s with %s', (last, expected) => {
  expect(allocate(filesWith({ '/ipam/last_reserved_ip.0': last }), '/ipam', '10.1.0.0/24', 'a')).toBe(expected);
});
