/** The admission webhook of ingress-nginx. */
import type { Ingress } from '#api';
import { isNotFound, objectKey } from '#apimachinery';
import { resources, type RestClient } from '#client';
import type { HttpHandler, Process } from '#host';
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
    const message = invalid ?? conflict;
    if (message) return { allowed: false, status: { status: 'Failure', code: 400, reason: 'BadRequest', message } };
    return { allowed: true };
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
