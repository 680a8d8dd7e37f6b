/** Prometheus' queries, storage, rules and configuration, against figures counted by hand. */
import { describe, expect, it } from 'vitest';
import type { Files } from '#host';
import { answerApi } from '../../../../src/addons/prometheus/api.ts';
import { loadConfig, type Config } from '../../../../src/addons/prometheus/config.ts';
import { pageReader } from '../../../../src/addons/prometheus/exposition.ts';
import { labelPattern } from '../../../../src/addons/prometheus/label-pattern.ts';
import { evaluateGroup, showAlerts } from '../../../../src/addons/prometheus/rules.ts';
import { Storage } from '../../../../src/addons/prometheus/storage.ts';

/** A scrape every 10 s, from 0 to 100 s. */
function scraped(page: (round: number) => string, storage = new Storage(60_000, 1e6)): Storage {
  const appender = storage.appender();
  const read = pageReader((labels) => appender.series(labels));
  for (let round = 0; round <= 10; round++) {
    read(page(round));
    appender.commit(round * 10_000);
  }
  return storage;
}

const sample = (round: number): string => `# HELP hits
${round < 5 ? 'gone 1' : round > 7 ? `young ${1 + (round - 8) * 10}` : ''}
hits{pod="a",zone="x"} ${round * 10}
hits{pod="b",zone="x"} ${round * 30} 1700000000
reset ${(round % 8) * 10}
owner{pod="a",team="r \\"}"} 1
wait{le="1"} ${round * 2}
wait{le="+Inf"} ${round * 10}
wait{le="3"} ${round * 8}`;

function ask(query: string, storage = scraped(sample), range?: Record<string, string>): string {
  const params = new URLSearchParams({ query, ...range });
  const asked = { storage, params, nowMs: 100_000, targets: { loops: new Map(), dropped: [] }, config: { text: '', groups: [] } };
  const { error, data } = JSON.parse(answerApi(range ? 'query_range' : 'query', asked).body) as {
    error?: string;
    data: { result: { metric: object; value: string[]; values?: string[][] }[] };
  };
  return (
    error ??
    data.result
      .map(({ metric, value, values = [value] }) =>
        [...Object.values(metric), ...values.map(([, text]) => +Number(text).toFixed(6))].join(' '),
      )
      .join('; ')
  );
}

describe('PromQL', () => {
  it.each([
    ['hits{pod!~"b|c"} offset 15s', 'hits a x 80'],
    ['gone', ''],
    ['gone offset 51s', 'gone 1'],
    ['reset[30s]', 'reset 0 10 20'],
    ['rate(hits[1m])', 'a x 1; b x 3'],
    ['rate(hits[10s])', ''],
    // 40 in the 50 s between its samples, stretched to 60 s.
    ['increase(reset[1m])', '48'],
    // A counter is stretched back to zero only, a gauge by half an interval.
    ['increase(young[1m])', '21'],
    ['delta(young[1m])', '25'],
    ['irate(reset[1m])', '1'],
    ['idelta(hits[1m])', 'a x 10; b x 30'],
    ['deriv(hits[1m])', 'a x 1; b x 3'],
    ['present_over_time(gone[5m])', '1'],
    ['stddev(hits)', '100'],
    ['changes(reset[1m])', '5'],
    ['resets(reset[1m])', '1'],
    ['avg_over_time(reset[1m])', '35'],
    ['count_over_time(gone[5m])', '5'],
    ['max_over_time(sum(reset)[1m:20s])', '60'],
    ['predict_linear(hits[1m], 100)', 'a x 200; b x 600'],
    ['absent(gone{job="j"})', 'j 1'],
    ['absent(hits)', ''],
    ['histogram_quantile(0.5, sum by (le) (rate(wait[1m])))', '2'],
    ['histogram_quantile(0.9, wait)', '3'],
    ['sum(hits) by (zone)', 'x 400'],
    ['avg without (pod) (hits)', 'x 200'],
    ['max(hits) - min(hits) / count(hits)', '250'],
    ['topk(1, hits)', 'hits b x 300'],
    ['200 < hits', 'hits b x 300'],
    ['hits > bool 200', 'a x 0; b x 1'],
    ['vector(-2 ^ 2 + 2 ^ 3 ^ 2 - 1 - 1)', '506'],
    ['hits and on (pod) owner', 'hits a x 100'],
    ['hits unless on (pod) owner', 'hits b x 300'],
    ['gone or reset or vector(0)', 'reset 20'],
    ['hits + ignoring (zone, team) owner', 'a 101'],
    ['hits * on (pod) group_left (team) owner', 'a r "} x 100'],
    ['label_replace(reset, "x", "$1!", "__name__", "re(.+)")', 'reset set! 20'],
  ])('%s gives %s', (query, expected) => expect(ask(query)).toBe(expected));

  it.each([
    ['rate(hits)', '1:6: parse error: expected type range vector in call to function "rate", got instant vector'],
    ['constructor(hits)', 'unknown function with name "constructor"'],
    ['sum(hits', '1:9: parse error: unclosed left parenthesis'],
    ['hits{a=b}', 'unexpected identifier "b" in label matching, expected string'],
    ['{a=~".*"}', 'at least one non-empty matcher'],
    ['{a=~"("}', 'missing closing )'],
    ['hits / on (zone) hits', 'many-to-many matching not allowed'],
    ['hits / on () reset', 'must be explicit'],
    ['abs({__name__=~"reset|young"})', 'same labelset'],
    ['hour()', "not known to this lab's Prometheus"],
    ['hits[1y:1ms]', 'too many samples'],
    ['{a=~"(a{999}){999}"}', 'too large'],
  ])('%s is refused', (query, words) => expect(ask(query)).toContain(words));

  it('answers at each step of a range, up to a bound', () => {
    expect(ask('sum(gone) or sum(reset)', undefined, { start: '20', end: '100', step: '20s' })).toBe('1 1 60 0 20');
    expect(ask('hits', undefined, { start: '0', end: '1e9', step: '1' })).toContain('11,000 points');
    expect(ask('('.repeat(9_000))).toContain('more than 1500 words');
  });

  it('matches as other regular expressions do, in linear time', () => {
    for (const source of ['([^:]+)(?::\\d+)?;(\\d+)', '(a|ab)(c|bcd)?', '(.+?)(\\d{1,2})', '(a{2,}|)', ''])
      for (const text of ['h:80;90', 'h;9', 'abcd', 'a', 'aaa', '']) {
        const groups = labelPattern(source)(text);
        expect(groups && Object.values(groups)).toEqual(new RegExp(`^(?:${source})$`).exec(text)?.map((group) => group ?? ''));
      }
    expect(labelPattern('(.*)*x')('a'.repeat(500))).toBeUndefined();
  });
});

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
