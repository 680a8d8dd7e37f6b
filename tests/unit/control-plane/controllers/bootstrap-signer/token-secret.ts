import type { Secret } from '#api';
import { objectOf } from '../control-loop-bench.ts';

/** The Secret of a bootstrap token that may sign. `fields` are plain text. */
export function tokenSecret(id: string, fields: Record<string, string> = {}, metadata: object = {}): Secret {
  const all = { 'token-id': id, 'token-secret': '0123456789abcdef', 'usage-bootstrap-signing': 'true', ...fields };
  const data = Object.fromEntries(Object.entries(all).map(([key, value]) => [key, btoa(value)]));
  return objectOf(
    'Secret',
    `bootstrap-token-${id}`,
    { type: 'bootstrap.kubernetes.io/token', data },
    { namespace: 'kube-system', ...metadata },
  );
}
