/**
 * agnhost webhook, an HTTPS admission webhook with a different behavior on each path. Attach, sidecar and conversion webhooks aren't
 * supported.
 */
import { withCpuCost, listenHttp, NetworkError, type FlagProgram, type HttpAnswer, type Process } from '#host';
import { encodeBase64 } from '#stdlib';
import { json, targetOf, text, untilTerminated } from '../base/http-server.ts';

interface Review {
  readonly apiVersion: string;
  readonly kind: string;
  readonly request: {
    readonly uid: string;
    readonly object?: {
      readonly metadata?: { readonly labels?: Readonly<Record<string, string>> | null };
      readonly data?: Readonly<Record<string, string>> | null;
      readonly spec?: { readonly containers?: readonly { readonly name: string }[] };
    } | null;
  };
}
type Reviewer = (request: Review['request']) => object;

/** How long /always-allow-delay-5s takes. */
const DELAY_MS = 5_000;
const allowed = { allowed: true };
const refused = (message: string): object => ({ allowed: false, status: { metadata: {}, message } });
const patched = (operations: readonly object[]): object =>
  operations.length > 0 ? { ...allowed, patch: encodeBase64(JSON.stringify(operations)), patchType: 'JSONPatch' } : allowed;

/** The conformance suite's ordering test. Each mutation adds its key only if the previous stage's key is present. */
const staged: Reviewer = ({ object }) => {
  const stages = [
    ['mutation-start', 'mutation-stage-1'],
    ['mutation-stage-1', 'mutation-stage-2'],
  ] as const;
  const due = stages.filter(([before]) => object?.data?.[before] === 'yes');
  return patched(due.map(([, after]) => ({ op: 'add', path: `/data/${after}`, value: 'yes' })));
};
const unwanted =
  (what: string): Reviewer =>
  ({ object }) =>
    object?.data?.['webhook-e2e-test'] === 'webhook-disallow' ? refused(what) : allowed;

const reviewers: Readonly<Record<string, Reviewer>> = {
  '/always-allow-delay-5s': () => allowed,
  '/always-deny': () => refused('this webhook denies all requests'),
  '/add-label': ({ object }) => {
    const labels = object?.metadata?.labels;
    if (!labels) return patched([{ op: 'add', path: '/metadata/labels', value: { 'added-label': 'yes' } }]);
    if (labels['added-label'] === 'yes') return allowed;
    return patched([{ op: 'added-label' in labels ? 'replace' : 'add', path: '/metadata/labels/added-label', value: 'yes' }]);
  },
  '/pods': ({ object }) => {
    const reasons = [
      ...(object?.spec?.containers?.some(({ name }) => name.includes('webhook-disallow'))
        ? ['the pod contains unwanted container name; ']
        : []),
      ...(object?.metadata?.labels?.['webhook-e2e-test'] === 'webhook-disallow' ? ['the pod contains unwanted label; '] : []),
    ];
    return reasons.length > 0 ? refused(reasons.join('').trim()) : allowed;
  },
  '/configmaps': unwanted('the configmap contains unwanted key and value'),
  '/mutating-configmaps': staged,
  '/custom-resource': unwanted('the custom resource contains unwanted data'),
  '/mutating-custom-resource': staged,
  '/crd': ({ object }) =>
    object?.metadata?.labels?.['webhook-e2e-test'] === 'webhook-disallow' ? refused('the crd contains unwanted label') : allowed,
};

async function answer(process: Process, target: string, body: string): Promise<HttpAnswer> {
  const { path } = targetOf(target);
  if (path === '/readyz') return text('ok');
  const reviewer = reviewers[path];
  if (!reviewer) return text('404 page not found\n', 404);
  if (path === '/always-allow-delay-5s') await process.clock.sleep(DELAY_MS);
  const { apiVersion, kind, request } = JSON.parse(body) as Review;
  return json({ kind, apiVersion, response: { uid: request.uid, ...reviewer(request) } });
}

export const webhook: FlagProgram = async (process, flags) => {
  const { crypto, files, network, stderr, telemetry } = process;
  const [certificate = '', key = ''] = ['tls-cert-file', 'tls-private-key-file'].map((name) => flags.get(name) ?? '');
  const fail = (why: string): Promise<number> => stderr.write(`panic: ${why}\n`).then(() => 2);
  const missing = [certificate, key].find((file) => !files.stat(file));
  if (missing !== undefined) return fail(`open ${missing}: no such file or directory`);
  const identity = { chain: crypto.certificatesFromPem(files.readText(certificate)), key: crypto.keyFromPem(files.readText(key)) };
  const port = flags.number('port', 443);
  const terminated = untilTerminated(process);
  try {
    const handler = async (request: Parameters<Parameters<typeof listenHttp>[3]>[0]): Promise<HttpAnswer> =>
      answer(process, request.path, await request.text());
    const listener = await listenHttp(network, port, { identity }, withCpuCost(process, handler), (error) =>
      telemetry.log('error', String(error)),
    );
    await terminated;
    listener.close();
    return 0;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return fail(`listen tcp :${port}: bind: address already in use`);
  }
};
