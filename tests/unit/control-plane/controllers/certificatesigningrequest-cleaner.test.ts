import { describe, expect, it } from 'vitest';
import type { CertificateSigningRequest } from '#api';
import { certificateCleaner, isOutdated } from '../../../../src/control-plane/controllers/certificatesigningrequest-cleaner.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, run, timeAt } from './control-loop-bench.ts';

describe('certificates of kubelets', () => {
  it.each([
    ['pending for an hour', { created: '10:59' }, false],
    ['pending for a day', { created: '-1' }, true],
    ['denied an hour ago', { type: 'Denied', at: '10:59' }, true],
    ['denied exactly an hour ago', { type: 'Denied', at: '11:00' }, false],
    ['failed an hour ago', { type: 'Failed', at: '10:59' }, true],
    ['approved an hour ago and not signed', { type: 'Approved', at: '10:59' }, false],
    ['signed an hour ago', { type: 'Approved', at: '10:59', certificate: 'x' }, true],
    ['signed just now', { type: 'Approved', at: '11:59', certificate: 'x' }, false],
  ])(
    '%s',
    (_what, { created, type, at, certificate }: { created?: string; type?: string; at?: string; certificate?: string }, outdated) => {
      const day = created === '-1' ? '2025-12-31T11:00:00Z' : `2026-01-01T${created ?? '10:00'}:00Z`;
      const conditions = type ? [{ type, lastUpdateTime: `2026-01-01T${at!}:00Z` }] : [];
      const old = {
        metadata: { name: 'c', creationTimestamp: day },
        status: { conditions, certificate },
      } as unknown as CertificateSigningRequest;
      expect(isOutdated(old, Date.parse('2026-01-01T12:00:00Z'))).toBe(outdated);
    },
  );
});

describe('the controller', () => {
  const pending = (name: string, hours: number) =>
    objectOf('CertificateSigningRequest', name, {}, { creationTimestamp: timeAt(-hours * 3600) });

  it('deletes outdated CSRs at its start, and then every hour', async () => {
    const bench = await run(certificateCleaner, [pending('a', 25), pending('b', 23.5), pending('c', 1)]);
    await bench.clock.advance(7_200_000);
    expect([bench.timesOf('delete'), bench.names('certificatesigningrequests')]).toEqual([[0, 3_600_000], ['c']]);
  });

  it.each([
    ['NotFound', DROPPED],
    ['Forbidden', LOGGED],
  ] as const)('a delete that fails with %s is %s', async (reason, expected) => {
    expect(await reactionTo(reason, 'delete', certificateCleaner, new Bench([pending('a', 25)]))).toBe(expected);
  });
});
