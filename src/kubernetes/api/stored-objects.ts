// An earlier version of the lab may have stored an object with fields that decoding now drops, or that validation now refuses. Such an
// object stays as it is in etcd. These functions keep it updatable, and keep an unrelated update from rolling out its pods.
import { deepEqual, formatFieldError, type FieldError, type KubeObject } from '#apimachinery';
import { MINORS, releaseNamed, type Release } from '#releases';
import { defaultPodSpec } from './core/pod-defaults.ts';
import { applyDefaults } from './decode.ts';
import type { Kind } from './kind.ts';
import { schemaNamed } from './schema/compile.ts';
import { decodeBySchema } from './schema/decoding.ts';
import { fillDefaults } from './schema/defaulting.ts';
import type { PodTemplateSpec } from './types.ts';
import { dropDisabledFields, dropDisabledPodFields } from './feature-gates.ts';

/**
 * Returns a copy of a pod template as a release's API server would decode and default it. The default is the newest release, which drops
 * the fewest fields.
 */
export function normalizedTemplate(template: PodTemplateSpec, release = releaseNamed(MINORS.at(-1))): PodTemplateSpec {
  const schema = schemaNamed('core.v1.PodTemplateSpec', release);
  const copy = decodeBySchema(template, schema).value as PodTemplateSpec;
  fillDefaults(copy, schema);
  if (copy.spec) defaultPodSpec(copy.spec);
  dropDisabledPodFields(copy.spec, release);
  return copy;
}

type Workload = KubeObject & { spec?: { template?: PodTemplateSpec } };

/**
 * Replaces an update's pod template with the stored one if both normalize to the same value. A revision is identified by the hash of the
 * template's text, so any difference in the text would start a rollout.
 */
export function keepStoredTemplate({ spec }: Workload, old: Workload): void {
  const stored = old.spec?.template;
  if (!spec?.template || !stored || deepEqual(spec.template, stored)) return;
  if (deepEqual(normalizedTemplate(spec.template), normalizedTemplate(stored))) spec.template = structuredClone(stored);
}

/** Validates a rejected update again with both objects normalized, and omits the errors that the stored object already has. */
export function errorsOfChange<T extends KubeObject>(
  kind: Kind<T>,
  [object, old]: readonly [T, T],
  release: Release,
  validate: (object: T, old: T) => FieldError[],
  validateStored: (object: T, old: T) => FieldError[],
): FieldError[] {
  const normalized = (value: T): T => {
    if (kind.ownSchema) return value;
    const copy = applyDefaults(kind, decodeBySchema(value, schemaNamed(kind.schema)).value as T, release);
    dropDisabledFields(kind.kind, copy, release, old);
    return copy;
  };
  const stored = normalized(old);
  const known = new Set(validateStored(stored, stored).map(formatFieldError));
  return validate(normalized(object), stored).filter((error) => !known.has(formatFieldError(error)));
}
