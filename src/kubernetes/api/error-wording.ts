// Validation produces the oldest release's messages. This table rewrites them for later releases, so that a rule needs to check the release
// only if its logic changed.
import type { FieldError } from '#apimachinery';
import type { Change, Release } from '#releases';
import { futureRelease } from './address-rules.ts';

/** A replacement in an error message. With `field`, it applies only to errors whose field path matches. */
type Rewording = readonly [before: string | RegExp, after: string, field?: RegExp];

const REWORDINGS: Partial<Record<Change, readonly Rewording[]>> = {
  shortensFieldErrors: [
    [/: (kind|name|uid) must not be empty$/, ': must not be empty', /ownerReferences/],
    [/: must be set$/, '', /conditions/],
    [/^Required value: (kind|name|service name|service namespace|schemas) (is|are) required$/, 'Required value'],
    [/: cannot be empty$/, '', /os\.name$/],
    [/: (message|fieldPath) must /, ': must ', /x-kubernetes-validations/],
    ['name is not a valid CEL identifier', 'must be a valid CEL identifier'],
    ['`pod.Spec.HostUsers`', '`hostUsers`'],
    [/\[a-z0-9]\(\[-a-z0-9]/g, '_?[a-z0-9]([-_a-z0-9]', /dnsConfig\.searches/],
  ],
  rewordsLabelErrors: [
    [': a qualified name must consist', ': a valid label key must consist'],
    [/(part must be no more than \d+) characters$/, '$1 bytes'],
    [/than 63 characters$/, 'than 63 bytes', /([lL]abels|[sS]elector|values(\[\d+])+)$/],
  ],
  EnvFiles: [['`configMapKeyRef` or `secretKeyRef`', '`configMapKeyRef`, `secretKeyRef` or `fileKeyRef`']],
};

export function rewordFor(release: Release, errors: readonly FieldError[]): FieldError[] {
  if (errors.length === 0) return [];
  const rewordings = Object.entries(REWORDINGS).flatMap(([change, list]) => (release.has(change as Change) ? list : []));
  return errors.map(({ reason, field, message, jsonMessage = message }) => ({
    reason,
    field,
    message: rewordings.reduce(
      (text, [before, after, only]) => (!only || only.test(field) ? text.replace(before, after) : text),
      release.has('printsValuesAsJson') ? jsonMessage : message,
    ),
  }));
}

export const rewordWarnings = (release: Release, warnings: string[]): string[] =>
  release.has('callsOldAddressesInvalid') ? warnings.map((text) => text.replace(`${futureRelease}: use`, 'is invalid: use')) : warnings;
