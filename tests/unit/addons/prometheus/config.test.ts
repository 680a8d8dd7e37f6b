import { describe, expect, it } from 'vitest';
import type { Files } from '#host';
import { loadConfig, type Config } from '../../../../src/addons/prometheus/config.ts';

describe('the configuration', () => {
  const load = (text: string, rules = ''): Config => {
    const files = {
      readText: (path: string) => (path === '/p.yml' ? text : rules),
      list: () => ['r.yml'],
      stat: (path: string) => ({ kind: path === '/' ? 'directory' : 'file' }),
    };
    return loadConfig(files as unknown as Files, '/p.yml');
  };

  it.each([
    ['scrape_configs:\n- job_name: a\n  sheme: http', 'line 3: field sheme not found in type config.ScrapeConfig'],
    ['global: {scrape_interval: 5}', 'not a valid duration string: "5"'],
    ['scrape_configs: [{job_name: a}, {job_name: a}]', 'multiple scrape configs'],
    ['rule_files: x', 'cannot unmarshal !!str `x` into []string'],
    ['a: [', 'p.yml: yaml: did not find expected'],
  ])('%j is refused', (text, words) => expect(() => load(text)).toThrow(words));

  it('names what it ignores', () => {
    const { ignored } = load('{alerting: {}, rule_files: ["*.yml"]}', 'groups: [{name: g, rules: [{alert: A, expr: hour()}]}]');
    expect([...ignored]).toEqual(['alerting', expect.stringContaining('"hour"')]);
  });
});
