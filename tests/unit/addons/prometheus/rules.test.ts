import { describe, expect, it } from 'vitest';
import type { Files } from '#host';
import { loadConfig, type Config } from '../../../../src/addons/prometheus/config.ts';
import { evaluateGroup, showAlerts } from '../../../../src/addons/prometheus/rules.ts';
import { ask, sample, scraped } from './fixtures.ts';

describe('the configuration', () => {
  const load = (text: string, rules = ''): Config => {
    const files = {
      readText: (path: string) => (path === '/p.yml' ? text : rules),
      list: () => ['r.yml'],
      stat: (path: string) => ({ kind: path === '/' ? 'directory' : 'file' }),
    };
    return loadConfig(files as unknown as Files, '/p.yml');
  };

  it('has alerts that are pending, fire and end', () => {
    const rule = `{alert: High, expr: reset > 40, for: 20s, annotations: {a: '{{ $labels.__name__ }} {{ $value | humanizeDuration }} {{ printf "%.1f" $value }}'}}`;
    const group = load('rule_files: [r.yml]', `groups: [{name: g, rules: [${rule}]}]`).groups[0]!;
    const storage = scraped(sample);
    const seen = [40, 50, 60, 70, 80].map((seconds) => {
      evaluateGroup(storage, group, seconds * 1_000, () => expect.unreachable());
      return showAlerts(group.rules[0]!)[0];
    });
    expect(seen.map((alert) => alert?.state)).toEqual([undefined, 'pending', 'pending', 'firing', undefined]);
    expect(seen[3]).toMatchObject({ value: '7e+01', annotations: { a: 'reset 1m 10s 70.0' } });
    expect(ask('count_over_time(ALERTS[5m])', storage)).toBe('High pending 2; High firing 1');
  });
});
