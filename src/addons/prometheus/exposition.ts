/**
 * Parses the /metrics text format. A line that's unchanged since the last scrape costs one comparison, and labels are parsed only once.
 * Timestamps are ignored.
 */
import { fail, readNumber, type Labels } from './model.ts';
import type { Series } from './storage.ts';

const SHOWN_MAX = 80;
const refuse = (why: string, line: string): never => fail(`${why} while parsing: ${JSON.stringify(line.slice(0, SHOWN_MAX))}`);
/** Returns a sample line's metric name and labels, without the value. */
const headOf = (line: string): string => line.slice(0, line.lastIndexOf('}') + 1 || line.search(/\S(\s|$)/) + 1);

function labelsOf(head: string): Labels {
  const [, name = '', pairs = ''] = /^\s*([a-z_:][\w:]*)\s*(?:\{(.*)\})?$/i.exec(head) ?? refuse('expected a valid start token', head);
  const labels: Record<string, string> = { __name__: name };
  const rest = pairs.replace(/\s*(\w+)\s*=\s*"((?:\\.|[^"\\])*)"\s*(?:,|$)/gy, (_, label: string, value: string) => {
    labels[label] = value.replace(/\\([n"\\])/g, (_all, sign: string) => (sign === 'n' ? '\n' : sign));
    return '';
  });
  return rest.trim() ? refuse('expected label name', head) : labels;
}

/** Parses a scraped page, sets each series' `next` value, and returns the sample counts. Discard the reader after a failed scrape. */
export type PageReader = (page: string) => { readonly scraped: number; readonly kept: number };

/** Creates a PageReader. `seriesOf` looks up the series for a line's labels, and returns null if relabeling drops it. */
export function pageReader(seriesOf: (labels: Labels) => Series | null): PageReader {
  let oldLines: string[] = [];
  let oldSlots: { readonly series: Series | null; value: number }[] = [];
  return (page) => {
    const lines = page.split('\n').filter((line) => (line.trimStart()[0] ?? '#') !== '#');
    let places: Map<string, number> | undefined;
    let [at, kept] = [0, 0];
    oldSlots = lines.map((line) => {
      let slot = oldSlots[at];
      if (slot && line === oldLines[at]) at++;
      else {
        const head = headOf(line);
        const place =
          slot && head === headOf(oldLines[at]!) ? at : (places ??= new Map(oldLines.map((old, index) => [headOf(old), index]))).get(head);
        slot = place === undefined ? { series: seriesOf(labelsOf(head)), value: 0 } : oldSlots[place]!;
        if (place !== undefined) at = place + 1;
        const text = /\S+/.exec(line.slice(head.length))?.[0] ?? refuse('expected value after metric', line);
        slot.value = readNumber(text);
        if (Number.isNaN(slot.value) && !/^nan$/i.test(text))
          refuse(`strconv.ParseFloat: parsing "${text.slice(0, SHOWN_MAX)}": invalid syntax`, line);
      }
      if (slot.series) {
        slot.series.next = slot.value;
        kept++;
      }
      return slot;
    });
    oldLines = lines;
    return { scraped: lines.length, kept };
  };
}
