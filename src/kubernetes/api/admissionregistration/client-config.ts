// Validates a webhook's endpoint, which is a URL or a Service (apiserver's util/webhook).
import { invalid, isDns1035Label, isDns1123Subdomain, isValidPortNumber, required, type FieldError, type FieldPath } from '#apimachinery';
import type { MutatingWebhook } from '../types.ts';

type ClientConfig = MutatingWebhook['clientConfig'];

const URL_FORM = '; desired format: https://host[/path]';
const URL_PARTS = /^(?:([a-z][a-z0-9+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/is;

function validateUrl(url: string, at: FieldPath): FieldError[] {
  const [, scheme = '', user, host, query, fragment] = URL_PARTS.exec(url) ?? [];
  const errors: FieldError[] = [];
  if (scheme.toLowerCase() !== 'https') errors.push(invalid(at, scheme.toLowerCase(), `'https' is the only allowed URL scheme${URL_FORM}`));
  if (!host) errors.push(invalid(at, '', `host must be specified${URL_FORM}`));
  if (user !== undefined) errors.push(invalid(at, user, 'user information is not permitted in the URL'));
  if (fragment) errors.push(invalid(at, fragment, 'fragments are not permitted in the URL'));
  if (query) errors.push(invalid(at, query, 'query parameters are not permitted in the URL'));
  return errors;
}

function validateService({ name, namespace, port, path }: NonNullable<ClientConfig['service']>, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  // Kubernetes 1.33 swaps these two errors: it reports a missing namespace as a missing name, and the other way around.
  if (!namespace) errors.push(required(at.child('name'), 'service name is required'));
  if (!name) errors.push(required(at.child('namespace'), 'service namespace is required'));
  errors.push(...isValidPortNumber(port ?? 0).map((message) => invalid(at.child('port'), port, `port is not valid: ${message}`)));
  if (!path || path === '/') return errors;
  const refuse = (message: string): void => void errors.push(invalid(at.child('path'), path, message));
  if (!path.startsWith('/')) refuse("must start with a '/'");
  for (const [index, segment] of path.slice(1).replace(/\/$/, '').split('/').entries()) {
    if (!segment) refuse(`segment[${index}] may not be empty`);
    else for (const message of isDns1123Subdomain(segment)) refuse(`segment[${index}]: ${message}`);
  }
  return errors;
}

export function validateClientConfig(config: ClientConfig | undefined, at: FieldPath): FieldError[] {
  const { url, service } = config ?? {};
  if ((typeof url === 'string') === Boolean(service)) return [required(at, 'exactly one of url or service is required')];
  return service ? validateService(service, at.child('service')) : validateUrl(url!, at.child('url'));
}

/** Validates the list of AdmissionReview or ConversionReview versions that a webhook supports. */
export function validateReviewVersions(versions: readonly string[], at: FieldPath): FieldError[] {
  if (versions.length === 0) return [required(at, 'must specify one of v1, v1beta1')];
  const errors = versions.flatMap((version, index) =>
    (versions.indexOf(version) < index ? ['duplicate version'] : isDns1035Label(version)).map((message) =>
      invalid(at.index(index), version, message),
    ),
  );
  if (!versions.includes('v1') && !versions.includes('v1beta1'))
    errors.push(invalid(at, versions, 'must include at least one of v1, v1beta1'));
  return errors;
}
