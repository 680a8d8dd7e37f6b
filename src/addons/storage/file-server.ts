/**
 * A file server that replaces nfsd on a storage appliance. It exports /exports without authentication, and creates directories with quotas.
 */
import { klogTelemetry } from '#client';
import {
  applyNfsEntry,
  cleanPath,
  isWithin,
  NFS_PORT,
  NFS_WAIT_MS,
  nfsEntryAt,
  pathsBelow,
  rootedAt,
  RpcError,
  serveRpc,
  type Files,
  type NfsEntry,
  type NfsReply,
  type NfsRequest,
  type Process,
  type Program,
} from '#host';
import { serverProgram } from '../base/server.ts';

const EXPORTS = '/exports';
/** The server's state file. It's stored next to the data, so that one disk sync covers both, and it's hidden from clients. */
const STATE = '/.nfs-state';
const CLIENTS_MAX = 256;
const HISTORY_MAX = 4_096;

interface State {
  readonly quotas: Record<string, number>;
  /** The sequence number of the last write batch from each client. The most recently active client is last. */
  batches: [string, number][];
  /** The share behind each attached disk's device name. A server that has never attached a disk doesn't store it. */
  devices?: Record<string, string>;
}

/** The request for `Provide`, which creates a share or sets its quota. `Remove` and `Detach` use only `share`. */
export interface ShareRequest {
  readonly share: string;
  readonly quotaBytes?: number;
  /** The share to copy a new share's contents from. */
  readonly from?: string | undefined;
  /** For `Attach`, the name under which the share can then be mounted. */
  readonly devicePath?: string;
}

/** Normalizes a share's name, which may be relative to the export's root, as in NFS 4, or start with `/exports`. */
const pathOf = (share: string): string => cleanPath(cleanPath(share).replace(/^\/exports(?=\/|$)/, ''));

class FileServer {
  readonly #files: Files;
  readonly #state: State;
  /** The sequence number of each path's last change. Changes up to the number `#oldest` have been dropped. */
  readonly #changed = new Map<string, number>();
  readonly #waiting = new Set<(path: string) => void>();
  readonly #epoch: string;
  #count = 0;
  #oldest = 0;

  constructor(private readonly process: Process) {
    process.files.makeDirectory(EXPORTS, { recursive: true });
    const files = (this.#files = rootedAt(process.files, EXPORTS));
    this.#state = files.stat(STATE) ? (JSON.parse(files.readText(STATE)) as State) : { quotas: {}, batches: [] };
    this.#epoch = `${process.hostname}/${process.clock.wallMs()}`;
    files.watch('/', (path) => this.#recordChange(path));
  }

  async exchange(request: NfsRequest): Promise<NfsReply> {
    const { batch } = request;
    const root = this.#rootOf(request.share);
    const files = this.#open(root);
    const { batches, quotas } = this.#state;
    const isShown = (path: string): boolean => cleanPath(`${root}/${path}`) !== STATE;
    if (batch && !batches.some(([client, number]) => client === batch.client && number >= batch.number)) {
      for (const change of batch.changes.filter(({ path }) => isShown(path))) {
        applyNfsEntry(files, change);
        // Record the path as changed even if the write had no effect, so that the reply corrects the client's copy.
        this.#recordChange(cleanPath(root + change.path));
      }
      this.#state.batches = [...batches.filter(([client]) => client !== batch.client).slice(1 - CLIENTS_MAX), [batch.client, batch.number]];
    }
    if (batch) await this.#save();
    const entries = (this.#changesFor(request) ?? pathsBelow(files, '/')).filter(isShown).map((path): NfsEntry => {
      const entry = nfsEntryAt(files, path);
      return entry.stat?.kind === 'directory' ? { ...entry, names: files.list(path) } : entry;
    });
    return { version: { epoch: this.#epoch, count: this.#count }, entries, quotaBytes: quotas[root] };
  }

  /** A long poll. Resolves to true as soon as the share has changes, or to false after a timeout. */
  async wait(request: NfsRequest, signal: AbortSignal): Promise<boolean> {
    const root = this.#rootOf(request.share);
    this.#open(root);
    if (this.#changesFor(request)?.length !== 0) return true;
    return new Promise((resolve) => {
      const end = (hasChanges: boolean): void => {
        this.#waiting.delete(onChange);
        stop();
        resolve(hasChanges);
      };
      const onChange = (path: string): void => (isWithin(path, root) ? end(true) : undefined);
      const stop = this.process.clock.after(NFS_WAIT_MS, () => end(false));
      signal.addEventListener('abort', () => end(false), { once: true });
      this.#waiting.add(onChange);
    });
  }

  provide({ share, quotaBytes, from }: ShareRequest): Promise<void> {
    const root = pathOf(share);
    if (!this.#files.stat(root)) {
      const source = from === undefined ? undefined : this.#open(pathOf(from));
      const entries = source ? pathsBelow(source, '/').map((path) => nfsEntryAt(source, path)) : [];
      this.#files.makeDirectory(root, { recursive: true, mode: 0o777 });
      for (const entry of entries) applyNfsEntry(this.#open(root), entry);
    }
    if (quotaBytes !== undefined) this.#state.quotas[root] = quotaBytes;
    klogTelemetry(this.process).log('info', `Exporting ${root}, quota in bytes: ${quotaBytes ?? 'none'}`);
    return this.#save();
  }

  remove({ share }: ShareRequest): Promise<void> {
    const root = pathOf(share);
    if (root === '/') throw new RpcError('InvalidArgument', 'the root of the export cannot be removed');
    if (this.#files.stat(root)) this.#files.remove(root, { recursive: true });
    delete this.#state.quotas[root];
    klogTelemetry(this.process).log('info', `Removed ${root}`);
    return this.#save();
  }

  /** Gives a share a device name, which replaces its earlier one. */
  attach({ share, devicePath }: ShareRequest): Promise<void> {
    const root = pathOf(share);
    if (!devicePath) throw new RpcError('InvalidArgument', 'devicePath is a required parameter');
    this.#open(root);
    const others = Object.entries(this.#state.devices ?? {}).filter(([, attached]) => attached !== root);
    this.#state.devices = Object.fromEntries([...others, [pathOf(devicePath), root]]);
    klogTelemetry(this.process).log('info', `Attached ${root} as ${devicePath}`);
    return this.#save();
  }

  detach({ share }: ShareRequest): Promise<void> {
    delete this.#state.devices?.[pathOf(share)];
    klogTelemetry(this.process).log('info', `Detached ${share}`);
    return this.#save();
  }

  #rootOf(share: string): string {
    return this.#state.devices?.[pathOf(share)] ?? pathOf(share);
  }

  #open(root: string): Files {
    if (this.#files.stat(root, { follow: false })?.kind !== 'directory')
      throw new RpcError('NotFound', `${root}: no such file or directory`);
    return rootedAt(this.#files, root);
  }

  #save(): Promise<void> {
    this.#files.write(STATE, JSON.stringify(this.#state));
    return this.#files.sync();
  }

  #recordChange(path: string): void {
    if (path === STATE) return;
    if (this.#changed.size >= HISTORY_MAX) {
      this.#changed.clear();
      this.#oldest = this.#count;
    }
    this.#changed.set(path, ++this.#count);
    for (const onChange of this.#waiting) onChange(path);
  }

  /** Returns the share's changed paths, or undefined if the history doesn't go back far enough. */
  #changesFor({ share, since }: NfsRequest): string[] | undefined {
    if (since?.epoch !== this.#epoch || since.count < this.#oldest) return undefined;
    const root = this.#rootOf(share);
    return [...this.#changed]
      .filter(([path, count]) => count > since.count && isWithin(path, root))
      .map(([path]) => cleanPath(path.slice(root.length)))
      .sort();
  }
}

export const fileServer: Program = serverProgram({}, async (process) => {
  const server = new FileServer(process);
  await process.network.listen(NFS_PORT, {}, (connection) =>
    serveRpc(connection, {
      unary: {
        Exchange: (request: NfsRequest) => server.exchange(request),
        Wait: (request: NfsRequest, { signal }) => server.wait(request, signal),
        Provide: (request: ShareRequest) => server.provide(request),
        Remove: (request: ShareRequest) => server.remove(request),
        Attach: (request: ShareRequest) => server.attach(request),
        Detach: (request: ShareRequest) => server.detach(request),
      },
    }),
  );
  klogTelemetry(process).log('info', `Serving ${EXPORTS} on :${NFS_PORT}, in the lab's own protocol in the place of NFS`);
});
