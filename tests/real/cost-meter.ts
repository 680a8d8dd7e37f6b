/** Sends requests to a real API server over HTTP/2, as Go's clients do, and reads what it and etcd use from Linux's /proc. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type ClientHttp2Session, type ClientHttp2Stream } from 'node:http2';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Sandbox } from './sandbox.ts';
import { headersOf, type ApiRequest } from './server.ts';

const MS_PER_TICK = 10;
const SAMPLE_PERIOD_MS = 10;

export interface Usage {
  readonly api: number;
  readonly etcd: number;
}

interface Kubeconfig {
  readonly clusters: [{ readonly cluster: { readonly server: string; readonly 'certificate-authority': string } }];
  readonly users: [{ readonly user: { readonly token: string } }];
}

const combine = (value: (program: keyof Usage) => number): Usage => ({ api: value('api'), etcd: value('etcd') });

/** Returns what `more` uses beyond `less`, for each of `count` units. */
export const per = (count: number, more: Usage, less?: Usage): Usage => combine((name) => (more[name] - (less?.[name] ?? 0)) / count);

export class CostMeter {
  private readonly session: ClientHttp2Session;
  private readonly token: string;

  constructor(private readonly sandbox: Sandbox) {
    const { clusters, users } = JSON.parse(readFileSync(join(sandbox.folder, 'kubeconfig'), 'utf8')) as Kubeconfig;
    const { server, 'certificate-authority': authority } = clusters[0].cluster;
    const windowBytes = 4 << 20;
    const ca = readFileSync(join(sandbox.folder, authority));
    this.session = connect(server, { ca, maxSessionMemory: 500, settings: { initialWindowSize: windowBytes } });
    this.session.once('connect', () => this.session.setLocalWindowSize(16 * windowBytes));
    this.token = users[0].user.token;
  }

  async open(request: ApiRequest): Promise<ClientHttp2Stream> {
    const { method = 'GET', path, body } = request;
    const stream = this.session.request({ ':method': method, ':path': path, ...headersOf(request), authorization: `Bearer ${this.token}` });
    if (body) stream.end(JSON.stringify(body));
    const [headers] = (await once(stream, 'response')) as [{ ':status': number }];
    if (headers[':status'] >= 300) throw new Error(`${method} ${path}: ${await text(stream)}`);
    return stream;
  }

  /** Returns the size of the response. */
  async send(request: ApiRequest): Promise<number> {
    let bytes = 0;
    for await (const chunk of await this.open(request)) bytes += (chunk as Buffer).length;
    return bytes;
  }

  async revision(): Promise<string> {
    return /"resourceVersion":"(\d+)"/.exec(await text(await this.open({ path: '/api/v1/namespaces?limit=1' })))![1]!;
  }

  private read(file: string, parse: (content: string) => number): Usage {
    const { pids } = this.sandbox;
    return combine((name) => parse(readFileSync(`/proc/${pids.get(name === 'api' ? 'kube-apiserver' : name)}/${file}`, 'utf8')));
  }

  private cpuMs(): Usage {
    return this.read('stat', (content) => {
      const [user, system] = content.split(' ').slice(13).map(Number);
      return (user! + system!) * MS_PER_TICK;
    });
  }

  private residentBytes(): Usage {
    return this.read('status', (content) => Number(/VmRSS:\s+(\d+)/.exec(content)![1]) * 1024);
  }

  /** Returns the CPU milliseconds for each of `count` requests. */
  async cpuOf(count: number, request: (index: number) => ApiRequest, parallel = 8): Promise<Usage> {
    const before = this.cpuMs();
    let next = 0;
    const work = async (): Promise<void> => {
      while (next < count) await this.send(request(next++));
    };
    await Promise.all(Array.from({ length: parallel }, work));
    return per(count, this.cpuMs(), before);
  }

  /** Returns how far the resident memory rises during `work`. */
  async peakOf(work: () => Promise<unknown>): Promise<Usage> {
    const before = this.residentBytes();
    let peak = before;
    const timer = setInterval(() => {
      const now = this.residentBytes();
      peak = combine((name) => Math.max(peak[name], now[name]));
    }, SAMPLE_PERIOD_MS);
    await work().finally(() => clearInterval(timer));
    return per(1, peak, before);
  }

  /** Returns the API server's heap and stacks. It takes two collections to empty Go's buffer pools. */
  async liveBytes(): Promise<number> {
    await this.send({ path: '/debug/pprof/heap?gc=1' });
    const profile = await text(await this.open({ path: '/debug/pprof/heap?gc=1&debug=1' }));
    return Number(/# HeapAlloc = (\d+)/.exec(profile)![1]) + Number(/# Stack = (\d+)/.exec(profile)![1]);
  }

  close(): void {
    this.session.destroy();
  }
}
