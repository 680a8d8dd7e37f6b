/** A storage with scraped samples, and a way to query it. */
import { answerApi } from '../../../../src/addons/prometheus/api.ts';
import { pageReader } from '../../../../src/addons/prometheus/exposition.ts';
import { Storage } from '../../../../src/addons/prometheus/storage.ts';

/** A scrape every 10 s, from 0 to 100 s. */
export function scraped(page: (round: number) => string, storage = new Storage(60_000, 1e6)): Storage {
  const appender = storage.appender();
  const read = pageReader((labels) => appender.series(labels));
  for (let round = 0; round <= 10; round++) {
    read(page(round));
    appender.commit(round * 10_000);
  }
  return storage;
}

export const sample = (round: number): string => `# HELP hits
${round < 5 ? 'gone 1' : round > 7 ? `young ${1 + (round - 8) * 10}` : ''}
hits{pod="a",zone="x"} ${round * 10}
hits{pod="b",zone="x"} ${round * 30} 1700000000
reset ${(round % 8) * 10}
owner{pod="a",team="r \\"}"} 1
wait{le="1"} ${round * 2}
wait{le="+Inf"} ${round * 10}
wait{le="3"} ${round * 8}`;

export function ask(query: string, storage = scraped(sample), range?: Record<string, string>): string {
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
