/**
 * ingress-nginx 1.13 routes HTTP requests to Services according to Ingresses. Here, the controller, nginx and the admission webhook share
 * one process. It writes no nginx.conf, and only the webhook reads its ConfigMap.
 * Start with routes.ts, and then nginx.ts.
 */
import { informerFactory, klogTelemetry, resources, servingIdentity } from '#client';
import type { Program } from '#host';
import { clientOf, serverProgram, listenAt, metricsHandler } from '../base/server.ts';
import { admission } from './admission.ts';
import { issue } from './certgen.ts';
import { nginx } from './nginx.ts';
import { reportStatus } from './status.ts';
import { createStore } from './store.ts';

const FLAGS = {
  bool: 'watch-ingress-without-class',
  int: 'http-port https-port healthz-port',
  string: `configmap controller-class ingress-class watch-namespace publish-service publish-status-address default-ssl-certificate
    validating-webhook validating-webhook-certificate validating-webhook-key`,
} as const;

export const ingressNginx: Program = serverProgram(FLAGS, async (process, flags) => {
  const { clock, random, crypto, files, env } = process;
  if (!env['POD_NAME'] || !env['POD_NAMESPACE'])
    throw new Error('unable to get POD information (missing POD_NAME or POD_NAMESPACE environment variable');
  const telemetry = klogTelemetry(process);
  telemetry.log('info', '"Starting NGINX Ingress controller"');
  const configMap = flags.get('configmap') ?? '';
  if (configMap)
    telemetry.log('warning', `Only allow-snippet-annotations and strict-validate-path-type in ${configMap} have an effect in this lab`);
  const client = clientOf(process);
  const informers = informerFactory({ client, clock, random, telemetry, checkpoint: process.checkpoint });
  const store = createStore(process, flags, informers);
  reportStatus(process, flags, client, informers, store);
  informers.start(new AbortController().signal);
  await informers.synced();
  const fake = issue(process, {
    subject: { commonName: 'Kubernetes Ingress Controller Fake Certificate', organizations: ['Acme Co'] },
    dnsNames: ['ingress.local'],
  });
  await listenAt(process, `:${flags.number('http-port', 80)}`, nginx(process, store, 'http'));
  await listenAt(process, `:${flags.number('https-port', 443)}`, nginx(process, store, 'https'), {
    identity: fake,
    identityFor: (host) => store.identityFor(host),
  });
  const webhook = flags.get('validating-webhook');
  if (webhook) {
    const identity = servingIdentity(
      crypto,
      clock,
      files,
      process.name,
      process.hostname,
      flags.get('validating-webhook-certificate'),
      flags.get('validating-webhook-key'),
    );
    const pod = informers
      .informer(resources.pods, { namespace: env['POD_NAMESPACE'] })
      .lister.get(`${env['POD_NAMESPACE']}/${env['POD_NAME']}`);
    const image = pod?.spec?.containers.find((each) => each.image?.includes('ingress-nginx/controller'))?.image ?? '';
    await listenAt(process, webhook, admission(process, client, store, configMap, image), { identity });
  }
  await listenAt(
    process,
    `:${flags.number('healthz-port', 10_254)}`,
    metricsHandler(() => telemetry.metrics.text()),
  );
});

/** The upstream manifest's preStop hook, which sends SIGTERM to the controller. */
export const waitShutdown: Program = ({ peers }) => Promise.resolve(peers?.signal(1, 'TERM') ? 0 : 1);
