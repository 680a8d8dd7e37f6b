/**
 * Compares what the real kubectl and the lab's print when both talk to one real API server. A recording holds the server's replies and
 * the real kubectl's output, so that the lab's kubectl can run again without either.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { parse } from 'yaml';
import { differingLines, store } from '../describe.ts';
import { discover } from '../discovery.ts';
import { realKubectlVersion } from '../flags.ts';
import type { RealServer } from '../real-server.ts';
import type { Report } from '../report.ts';
import { poll, type Manifest } from '../server.ts';
import { runInLab, runOnReal, type Reply, type Request, type Responder } from './clients.ts';
import { generateLines } from './generate.ts';
import objectsText from './objects.yaml?raw';
import { podRowDifferences, podRowsOnReal, type PodRow } from './pod-states.ts';
import { SESSION } from './session.ts';

const SAMPLE_PATH = 'tests/real/recorded/printers.json.br';
const SAMPLE_SIZE = 300;
const SHARE_ALIKE_MIN = 0.99;

interface Transcript {
  readonly lines: readonly string[];
  readonly outputs: readonly string[];
  /** The replies to each of the lab's requests, in order. */
  readonly replies: Record<string, Reply[]>;
}

export interface Recording {
  readonly version: string;
  readonly wallMs: number;
  readonly generated: Transcript;
  readonly session: Transcript;
  readonly pods: readonly PodRow[];
}

/** The server reads a deletion's options only from its body. */
const keyOf = ({ method, path, accept, body }: Request): string =>
  `${method} ${method === 'DELETE' ? path.split('?')[0] : path} ${accept} ${body}`;

/** Hides what differs between two runs of the real kubectl. */
function normalize(line: string, output: string): string {
  const masked = output
    .replace(/^([EFIW])\d{4} [\d:.]+ +\d+ [\w.]+:\d+\]/gm, '$1]')
    .replace(/\b(\d+m\d+s|\d+s|[1-9]\d?m)\b */g, '<age> ')
    .replace(/\bAGE +/g, 'AGE ')
    .replace(/\d{4}-\d\d-\d\dT[\d:]{8}Z|[\da-f]{8}-[\da-f-]{27}|kube-api-access-\w+|kubectl\/v[\w.+$:%-]+/g, '<varies>');
  // Go visits the values of a map in random order.
  return line.includes('.*') && !line.includes('--resource')
    ? masked.replace(/[^]*(?=exit \d)/, (text) => [...text].sort().join(''))
    : masked;
}

/** Returns the resource version from before the objects. */
async function storeObjects(real: RealServer): Promise<string> {
  const stored: Manifest[] = [];
  let resources = await discover(real);
  for (const entry of (parse(objectsText, { merge: true }) as { objects: Manifest[] }).objects) {
    const isServed = (): boolean => resources.some(({ kind }) => kind === entry.kind);
    await poll(real, async () => {
      if (!isServed()) resources = await discover(real);
      return isServed();
    });
    stored.push(await store(real, resources, { ...entry, metadata: { namespace: 'default', ...entry.metadata } }, stored));
  }
  return stored[0]!.metadata!.resourceVersion as string;
}

/** A watch ends after a second. One on all pods starts in the past, so that it has events. */
const forwardTo =
  (real: RealServer, firstVersion: string): Responder =>
  async ({ method, path, accept, contentType, body }) => {
    const early = /\/pods\?(?!.*metadata\.name)/.test(path) ? path.replace(/(?<=resourceVersion=)\d+/, firstVersion) : path;
    const target = path.includes('watch=true') ? early.replace('?', '?timeoutSeconds=1&') : path;
    const reply = await real.sendBytes(
      method,
      target,
      { accept, 'content-type': contentType, 'user-agent': 'kubectl' },
      Buffer.from(body, 'latin1'),
    );
    return { status: reply.status, contentType: reply.headers['content-type'] ?? '', body: reply.body.toString('latin1') };
  };

export async function printOnReal(real: RealServer, seed = 'sample', count = SAMPLE_SIZE): Promise<Recording> {
  const forward = forwardTo(real, await storeObjects(real));
  const [version, wallMs] = [await realKubectlVersion(), Date.now()];
  async function transcribe(lines: readonly string[], respond: Responder): Promise<Transcript> {
    const outputs = await runOnReal(lines, respond);
    const replies: Transcript['replies'] = {};
    const record: Responder = async (request) => {
      const reply = await respond(request);
      const earlier = (replies[keyOf(request)] ??= []);
      if (earlier.at(-1) !== reply) earlier.push(reply);
      return reply;
    };
    await runInLab(lines, record, version, wallMs);
    return { lines, outputs, replies };
  }
  // The generated lines change nothing, so one reply serves every request like it.
  const cache: Record<string, Promise<Reply>> = {};
  const generated = await transcribe(generateLines(seed, count), (request) => (cache[keyOf(request)] ??= forward(request)));
  const session = await transcribe(SESSION, forward);
  return { version, wallMs, generated, session, pods: await podRowsOnReal(real, seed, count / 4) };
}

/** Returns the lines for which the lab's kubectl prints something else, each with the difference. */
export async function replay({ version, wallMs }: Recording, { lines, outputs, replies }: Transcript): Promise<string[]> {
  const left = structuredClone(replies);
  const respond: Responder = (request) => {
    const queue = left[keyOf(request)] ?? [{ status: 500, contentType: 'text/plain', body: `not recorded: ${keyOf(request)}` }];
    return Promise.resolve(queue.length > 1 ? queue.shift()! : queue[0]!);
  };
  const printed = await runInLab(lines, respond, version, wallMs);
  return lines.flatMap((line, at) => {
    const [real, lab] = [normalize(line, outputs[at]!), normalize(line, printed[at]!)];
    return real === lab ? [] : [[line, ...differingLines(real, lab)].join('\n')];
  });
}

export async function reportPrinters(recording: Recording, show: number): Promise<Report> {
  const [generated, session] = [await replay(recording, recording.generated), await replay(recording, recording.session)];
  const pods = podRowDifferences(recording.pods, recording.wallMs, recording.version);
  const count = recording.generated.lines.length;
  return {
    isPassed: 1 - generated.length / count >= SHARE_ALIKE_MIN && session.length + pods.length === 0,
    lines: [
      ...[...session, ...pods, ...generated].slice(0, show),
      `${generated.length} of ${count} generated lines, ${session.length} of ${SESSION.length} fixed lines and ${pods.length} of ${recording.pods.length} pod rows differ.`,
    ],
  };
}

export const writePrinters = (recording: Recording): void => writeFileSync(SAMPLE_PATH, brotliCompressSync(JSON.stringify(recording)));
export const readPrinters = (): Recording => JSON.parse(brotliDecompressSync(readFileSync(SAMPLE_PATH)).toString()) as Recording;
