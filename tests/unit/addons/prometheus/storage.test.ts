import { describe, expect, it } from 'vitest';
import { Storage } from '../../../../src/addons/prometheus/storage.ts';
import { ask, sample, scraped } from './fixtures.ts';

describe('the storage', () => {
  it('forgets what is beyond the retention', () => {
    const storage = scraped(sample);
    storage.truncate(110_000);
    expect([ask('sum(count_over_time(owner[1h]))', storage), storage.byName.has('gone')]).toEqual(['5', false]);
  });

  it('gives up old samples, and refuses new series, when it is full', () => {
    const storage = scraped((round) => `a ${round}`, new Storage(1e9, 800));
    storage.truncate(100_000);
    expect(storage.bytes).toBeLessThanOrEqual(800);
    expect(ask('a', storage)).toBe('a 10');
    expect(() => scraped(sample, storage)).toThrow('series limit exceeded');
  });

  it('joins a series that two targets wrote in turn', () => {
    const storage = scraped((round) => (round < 5 ? 'a 1' : ''));
    expect(
      ask(
        'sum_over_time(a[1h])',
        scraped((round) => (round < 5 ? '' : 'a 2'), storage),
      ),
    ).toBe('17');
  });
});
