/** The store's log lines, kept in memory for searches and in segment files for restarts. When it's full, the oldest segment is deleted. */
import type { Files } from '#host';
import { levelOf } from './level.ts';
import { GAPS_MAX, type Chunk, type Gap, type Push, type Source } from './push.ts';

/** The size of a segment file. It's small, because the lab's disk always writes a changed file in full. */
const SEGMENT_BYTES = 64 * 1024;
/** The estimated overhead per line, in addition to its text. */
const LINE_BYTES = 64;

/** A stored line; ids rise in the order of arrival. */
export interface Line {
  readonly id: number;
  readonly timeMs: number;
  readonly level: ReturnType<typeof levelOf>;
  readonly text: string;
  readonly source: Source;
}

export class Archive {
  readonly lines: Line[] = [];
  /** For each container ID with stored lines: the number of lines received, and the last line's ID. A restart gives a new container ID. */
  readonly runs = new Map<string, { readonly source: Source; readonly count: number; readonly lastId: number }>();
  readonly history: { readonly beganMs: number; dropped: number; gaps: Gap[] };
  bytes = 0;
  lastId: number;
  readonly #segments: { readonly name: string; bytes: number; lines: number }[] = [];

  constructor(
    private readonly files: Files,
    private readonly directory: string,
    readonly maxBytes: number,
    nowMs: number,
  ) {
    files.makeDirectory(directory, { recursive: true });
    const path = `${directory}/history.json`;
    this.history = files.stat(path) ? (JSON.parse(files.readText(path)) as Archive['history']) : { beganMs: nowMs, dropped: 0, gaps: [] };
    this.lastId = this.history.dropped;
    for (const name of files.list(directory).filter((each) => each.endsWith('.jsonl'))) {
      this.#segments.push({ name, bytes: 0, lines: 0 });
      for (const record of files.readText(`${directory}/${name}`).split('\n'))
        if (record) this.#index(JSON.parse(record) as Chunk, record.length);
    }
    this.#trim();
  }

  /** Stores a push, skipping lines that were already received. */
  add({ chunks, gaps }: Push): void {
    for (const sent of chunks) {
      const first = Math.max(sent.first, this.runs.get(sent.containerId)?.count ?? 0);
      const chunk = { ...sent, first, lines: sent.lines.slice(first - sent.first) };
      if (chunk.lines.length === 0) continue;
      if ((this.#segments.at(-1)?.bytes ?? Infinity) >= Math.min(SEGMENT_BYTES, this.maxBytes / 8))
        this.#segments.push({ name: `${String(this.lastId).padStart(12, '0')}.jsonl`, bytes: 0, lines: 0 });
      const record = JSON.stringify(chunk);
      this.files.append(`${this.directory}/${this.#segments.at(-1)!.name}`, `${record}\n`);
      this.#index(chunk, record.length);
    }
    if (gaps.length === 0 && this.bytes <= this.maxBytes) return;
    const distinct = new Map([...this.history.gaps, ...gaps].map((gap) => [`${gap.node} ${gap.fromMs} ${gap.text}`, gap]));
    this.history.gaps = [...distinct.values()].slice(-GAPS_MAX);
    this.#trim();
  }

  #index({ source, containerId, first, lines }: Chunk, recordBytes: number): void {
    for (const [timeMs, text] of lines) this.lines.push({ id: ++this.lastId, timeMs, level: levelOf(text), text, source });
    this.runs.set(containerId, { source, count: first + lines.length, lastId: this.lastId });
    const segment = this.#segments.at(-1)!;
    const bytes = recordBytes + lines.length * LINE_BYTES;
    segment.lines += lines.length;
    segment.bytes += bytes;
    this.bytes += bytes;
  }

  #trim(): void {
    while (this.bytes > this.maxBytes) {
      const { name, bytes, lines } = this.#segments.shift()!;
      if (this.files.stat(`${this.directory}/${name}`)) this.files.remove(`${this.directory}/${name}`);
      this.lines.splice(0, lines);
      this.bytes -= bytes;
      this.history.dropped += lines;
    }
    for (const [id, { lastId }] of this.runs) if (lastId <= this.history.dropped) this.runs.delete(id);
    this.files.write(`${this.directory}/history.json`, JSON.stringify(this.history));
  }
}
