/** The admission webhook of ingress-nginx, and the warnings that replace it if the cluster keeps the old behaviors. */
import type { Ingress } from '#api';
import { isNotFound, objectKey } from '#apimachinery';
import { resources, type RestClient } from '#client';
import type { HttpHandler, Process } from '#host';
import { mistakeWarning, releaseOf } from '#releases';
import { isManagedField } from '#rules';
import { logError, plain } from '../base/server.ts';
import { conflictOf, planRoutes } from './routes.ts';
import type { Store } from './store.ts';

type Settings = Readonly<Record<string, string>>;

/**
 * Validates one Ingress without regard to others, and returns the error. The rules depend on the controller version in `image` and on the
 * `settings` from its ConfigMap.
 */
export function validationError({ metadata, spec }: Ingress, image: string, settings: Settings = {}): string | undefined {
  const minor = Number(/\bv1\.(\d+)/.exec(image)?.[1] ?? 0);
  const isOn = (key: string, byDefault: boolean): boolean => (settings[key] ?? String(byDefault)) === 'true';
  const badPaths = (spec?.rules ?? [])
    .flatMap(({ http }) => http?.paths ?? [])
    .filter(({ path = '', pathType }) => pathType !== 'ImplementationSpecific' && /[^\w./-]/.test(path))
    .map(({ path, pathType }) => `path ${path} cannot be used with pathType ${pathType}`);
  if (badPaths.length > 0 && isOn('strict-validate-path-type', minor >= 12))
    return `ingress contains invalid paths: ${badPaths.join('\n')}`;
  const snippet = Object.keys(metadata.annotations ?? {}).find((key) => key.endsWith('-snippet'));
  return snippet && !isOn('allow-snippet-annotations', minor < 9)
    ? `${snippet} annotation cannot be used. Snippet directives are disabled by the Ingress administrator`
    : undefined;
}

/**
 * Warns about an Ingress that works here but wouldn't with the real controller. This applies only if the IngressClass's annotation shows
 * that the add-on was installed from an upstream URL.
 */
export function upstreamWarnings(store: Store, ingress: Ingress): string[] {
  const { annotations = {} } = store.classes.lister.get(ingress.spec?.ingressClassName ?? 'nginx')?.metadata ?? {};
  const version = annotations['tabernetes.dev/upstream-version'];
  if (!version) return [];
  const { metadata } = ingress;
  // Check whether the user set the class. If the API server defaulted it, `managedFields` doesn't list it.
  const namesClass = metadata.annotations?.['kubernetes.io/ingress.class'] ?? isManagedField(ingress, 'spec.ingressClassName');
  const problem = validationError(ingress, version) ?? conflictOf(store.routes(), ingress);
  return [!namesClass && annotations['tabernetes.dev/default-class-warning'], problem && mistakeWarning(problem)].flatMap(
    (text) => text || [],
  );
}

async function readSettings(process: Process, client: RestClient, configMap: string): Promise<Settings | undefined> {
  const [namespace, name] = configMap.split('/');
  try {
    return name ? (await client.get(resources.configmaps, name, namespace)).data : undefined;
  } catch (error) {
    if (!isNotFound(error)) logError(process, error, 'Error getting ConfigMap: ');
    return undefined;
  }
}

/** Refuses an Ingress that is invalid, or that conflicts with another. `configMap` is `NAMESPACE/NAME`, or empty. */
export function admission(process: Process, client: RestClient, store: Store, configMap: string, image: string): HttpHandler {
  const review = async (object: Ingress): Promise<object> => {
    if (!store.isOurs(object) || object.metadata.deletionTimestamp) return { allowed: true };
    const invalid = validationError(object, image, await readSettings(process, client, configMap));
    const others = store.ours().filter((other) => objectKey(other) !== objectKey(object));
    const conflict = conflictOf(planRoutes([...others, object]), object);
    const message = releaseOf(process).keeps('invalidIngress') ? conflict : (invalid ?? conflict);
    if (message) return { allowed: false, status: { status: 'Failure', code: 400, reason: 'BadRequest', message } };
    return { allowed: true, warnings: invalid?.split('\n').map(mistakeWarning) };
  };
  return async (request) => {
    const text = await request.text();
    try {
      const { uid, object } = (JSON.parse(text) as { request: { uid: string; object: Ingress } }).request;
      const response = { uid, ...(await review(object)) };
      const body = JSON.stringify({ apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response });
      return { status: 200, headers: [['content-type', 'application/json']], body };
    } catch (error) {
      return plain(400, `Failed to decode request body: ${String(error)}\n`);
    }
  };
}
