/** The texts of Warning headers, for objects that are stored anyway. */
import { applyDefaults, kindByGroupKind, warningsFor } from '#api';
import type { KubeObject } from '#apimachinery';
import { CURRENT, releaseNamed } from '#releases';

export function warned(group: string, kind: string, body: object, old?: object): string[] {
  const found = kindByGroupKind(group, kind)!;
  const complete = (value: object): KubeObject =>
    applyDefaults(
      found,
      {
        apiVersion: group ? `${group}/v1` : 'v1',
        kind,
        metadata: { name: 'x' },
        ...structuredClone(value),
      } as KubeObject,
      releaseNamed(CURRENT),
    );
  return warningsFor(found, complete(body), releaseNamed(CURRENT), old && complete(old));
}
