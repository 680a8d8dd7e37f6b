/** Continue tokens, which hold the start key and revision of a list's next page. They use Kubernetes' own format: JSON in base64url. */
import { badRequest, parseJsonStrict } from '#apimachinery';
import { decodeBase64Url, encodeBase64Url, errorMessage } from '#stdlib';

export interface ContinueToken {
  /** The list's revision. With -1, the list continues at the latest revision and may be inconsistent. */
  readonly revision: number;
  /** The key to start from, without the prefix. */
  readonly start: string;
}

export function formatContinueToken(token: ContinueToken): string {
  return encodeBase64Url(JSON.stringify({ v: 'meta.k8s.io/v1', rv: token.revision, start: token.start }));
}

const fail = (detail: string): Error => badRequest(`invalid continue token: continue key is not valid: ${detail}`);

/** Reads a token. Throws 400. */
export function parseContinueToken(text: string): ContinueToken {
  const bytes = decodeBase64Url(text);
  const wrongAt = text.search(/[^\w-]/);
  if (!bytes || wrongAt >= 0) throw fail(`illegal base64 data at input byte ${wrongAt < 0 ? text.length - 1 : wrongAt}`);
  let value: { v?: unknown; rv?: unknown; start?: unknown };
  try {
    // Decode each byte as one character, so that the error names the first invalid byte, as Go's decoder does.
    value = (parseJsonStrict(String.fromCharCode(...bytes)).value ?? {}) as typeof value;
  } catch (error) {
    throw fail(errorMessage(error));
  }
  if (value.v !== 'meta.k8s.io/v1') throw fail(`server does not recognize this encoded version ${String(value.v ?? '')}`);
  if (typeof value.rv !== 'number' || value.rv === 0) throw fail('incorrect encoded start resourceVersion (version meta.k8s.io/v1)');
  if (typeof value.start !== 'string' || value.start === '') throw fail('encoded start key empty (version meta.k8s.io/v1)');
  if (/(^|\/)\.\.?(\/|$)|\/\/|.\/$/.test(value.start)) throw fail(value.start);
  return { revision: value.rv, start: value.start };
}
