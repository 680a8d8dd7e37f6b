import { describe, expect, it } from 'vitest';
import { createDatabase } from '../../../../src/images/redis/database.ts';

describe('a database', () => {
  it('loads a dump without database numbers into database 0', () => {
    const db = createDatabase(() => 0);
    db.load('[{"key":"a","type":"string","value":"1"}]');
    expect([db.keys(), db.select(1).keys()]).toEqual([['a'], []]);
  });

  it('forgets a key at its expiry and is the same after a dump', () => {
    let now = 1000;
    const db = createDatabase(() => now);
    db.set('a', { type: 'string', text: '1' });
    db.setExpiry('a', 1500);
    db.ensure('z', 'zset').scores.set('m', 2);
    const copy = createDatabase(() => now);
    copy.load(db.dump());
    expect(copy.expiry('a')).toBe(1500);
    now = 1500;
    expect(copy.get('a')).toBeUndefined();
    expect(copy.keys()).toEqual(['z']);
  });
});
