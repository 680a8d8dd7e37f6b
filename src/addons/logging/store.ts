/** The logging backend, which replaces Loki or Elasticsearch. It accepts pushes and serves searches over HTTP, without authentication. */
import { badRequest } from '#apimachinery';
import { withCpuCost, listenHttp, type HttpAnswer, type IncomingRequest, type Process, type Program } from '#host';
import { errorMessage, type Flags } from '#stdlib';
import { Archive, type Line } from './archive.ts';
import { bytesOf, runDaemon, log } from '../base/daemon.ts';
import { HEARTBEAT_MS, readPush, type Gap, type Push } from './push.ts';
import { MANUAL, readSearch, type Search } from './search.ts';

const SYNC_AFTER_MS = 1_000;
const PUSH_BYTES_MAX = 4 * 1024 * 1024;
const AGENTS_MAX = 100;

const plain = (status: number, body: string | AsyncIterable<string>, type = 'text/plain; charset=utf-8'): HttpAnswer => ({
  status,
  headers: [['content-type', type]],
  body,
});
const iso = (ms: number): string => new Date(ms).toISOString();
const lineText = ({ timeMs, source, text }: Line): string =>
  `${iso(timeMs)} ${source.namespace}/${source.pod} ${source.container}: ${text}\n`;
const gapText = ({ node, fromMs, toMs, text }: Gap): string =>
  `# gap on ${node}, ${iso(fromMs)} to ${toMs === Infinity ? 'now' : iso(toMs)}: ${text}\n`;
const usageText = ({ lines, bytes, maxBytes, history }: Archive): string =>
  `${lines.length} lines in ${Math.ceil(bytes / 1024)} of ${maxBytes / 1024} KiB; ${history.dropped} older ones dropped for room`;

class Store {
  /** When each node's agent last pushed. */
  readonly #lastSeenMs = new Map<string, number>();
  readonly #followers = new Set<() => void>();
  #syncing: Promise<void> | undefined;

  constructor(
    private readonly process: Process,
    private readonly archive: Archive,
  ) {
    for (const { source } of archive.runs.values()) this.#lastSeenMs.set(source.node, process.clock.wallMs());
    process.clock.every(HEARTBEAT_MS, () => this.#reportUsage());
  }

  async answer(request: IncomingRequest): Promise<HttpAnswer> {
    const [path, query = ''] = request.path.split(/\?(.*)/s);
    try {
      if (path === '/push') return this.#acceptPush(readPush(await request.text(PUSH_BYTES_MAX)));
      if (path === '/search') {
        const search = readSearch(query, this.process.clock.wallMs());
        return plain(200, this.#results(search, request.signal), search.isJson ? 'application/json' : undefined);
      }
    } catch (error) {
      // Respond with a Status object, because otherwise kubectl doesn't show the reason.
      return plain(
        400,
        `${JSON.stringify(badRequest(`${errorMessage(error)} (GET / explains the parameters)`).status)}\n`,
        'application/json',
      );
    }
    if (path !== '/status') return plain(path === '/' ? 200 : 404, MANUAL);
    const agents = [...this.#lastSeenMs].map(([node, ms]) => `${node}: last heard ${iso(ms)}\n`).sort();
    return plain(200, [`${usageText(this.archive)}\n`, ...agents, ...this.#gaps().map(gapText)].join(''));
  }

  #reportUsage(): void {
    this.process.declareUsage({ cpuMillis: 0, memoryBytes: this.archive.bytes });
    for (const wake of this.#followers) wake();
  }

  async #acceptPush(push: Push): Promise<HttpAnswer> {
    const { clock, files } = this.process;
    if (this.#lastSeenMs.has(push.node) || this.#lastSeenMs.size < AGENTS_MAX) this.#lastSeenMs.set(push.node, clock.wallMs());
    this.archive.add(push);
    this.#reportUsage();
    // An agent never resends acknowledged lines, so sync them to disk first. Concurrent pushes share one sync.
    if (push.chunks.length + push.gaps.length > 0)
      await (this.#syncing ??= clock.sleep(SYNC_AFTER_MS).then(() => {
        this.#syncing = undefined;
        return files.sync();
      }));
    return plain(200, String(this.archive.history.beganMs));
  }

  #gaps(): Gap[] {
    const silent = [...this.#lastSeenMs].filter(([, ms]) => this.process.clock.wallMs() - ms > 2 * HEARTBEAT_MS);
    const text = 'the agent is silent: no lines arrive from this node';
    return [...this.archive.history.gaps, ...silent.map(([node, fromMs]) => ({ node, fromMs, toMs: Infinity, text }))];
  }

  /**
   * Streams search results. When following, it keeps a cursor into the archive instead of a queue, so a slow client uses no extra memory.
   */
  async *#results(search: Search, signal: AbortSignal): AsyncGenerator<string> {
    const { archive } = this;
    let seenId = -1;
    let logged: string[] = [];
    let resume: (() => void) | undefined;
    const wake = (): void => resume?.();
    signal.addEventListener('abort', wake, { once: true });
    this.#followers.add(wake);
    try {
      do {
        const gaps = this.#gaps().filter((gap) => search.touches(gap));
        const notes = gaps.map(gapText);
        if (seenId === archive.lastId && notes.join() === logged.join()) {
          await new Promise<void>((resolve) => (resume = resolve));
          continue;
        }
        const { dropped } = archive.history;
        const { lines, matched } = search.find(archive.lines.slice(Math.max(0, seenId - dropped)));
        const newNotes = notes.filter((note) => !logged.includes(note));
        if (dropped > Math.max(0, seenId)) newNotes.push(`# the store is full: ${usageText(archive)}\n`);
        if (matched > lines.length) newNotes.push(`# the newest ${lines.length} of ${matched} lines; limit= gives more\n`);
        if (matched === 0 && !search.isFollowing) newNotes.push('# no line matches\n');
        [seenId, logged] = [archive.lastId, notes];
        if (search.isJson) {
          const store = { lines: archive.lines.length, bytes: archive.bytes, maxBytes: archive.maxBytes, dropped };
          yield `${JSON.stringify({ lines, matched, gaps, store, sources: [...archive.runs.values()].map(({ source }) => source) })}\n`;
        } else if (newNotes.length + lines.length > 0) yield [...newNotes, ...lines.map(lineText)].join('');
      } while (search.isFollowing && !signal.aborted);
    } finally {
      this.#followers.delete(wake);
    }
  }
}

async function serve(process: Process, flags: Flags): Promise<void> {
  const archive = new Archive(process.files, flags.get('data-dir') ?? '/data', bytesOf(flags, 'max-kib', 4_096), process.clock.wallMs());
  const store = new Store(process, archive);
  const port = flags.number('port', 3_100);
  await listenHttp(
    process.network,
    port,
    {},
    withCpuCost(process, (request) => store.answer(request)),
    (error) => void log(process, 'error', errorMessage(error)),
  );
  await log(process, 'info', `Serving on :${port} with ${usageText(archive)}`);
  await new Promise<void>((resolve) => process.onSignal('TERM', resolve));
}

/** Exits with 0 after SIGTERM, or with 1 if its flags or stored data are invalid. */
export const logStore: Program = (process) => runDaemon(process, { string: 'data-dir', int: 'max-kib port' }, serve);
