/** Stage 5, validation. It applies the kind's rules to the mutated object. RBAC escalation is checked first, as in the real server. */
import {
  beforeCreate,
  beforeUpdate,
  kindOf,
  podTemplateOf,
  storageKey,
  warningsFor,
  type Kind,
  type Pod,
  type StrategyContext,
  type Subresource,
} from '#api';
import { forbiddenField, invalidObject, path, type FieldError, type KubeObject } from '#apimachinery';
import type { Regexps } from '#stdlib';
import type { User } from '../authentication/user.ts';
import { forbidEscalation } from '../authorization/escalation.ts';
import type { Core } from '../core.ts';
import type { WriteContext } from '../registry/write-context.ts';
import { stagedSync } from '../trace.ts';

const namespaces = kindOf('v1', 'Namespace')!;

function contextOf(core: Core, { metadata }: KubeObject, warnings: Set<string>, regexps?: Regexps, user?: User): StrategyContext {
  const context = core.strategyContext();
  context.regexps = regexps;
  context.user = user;
  context.warn = (text) => warnings.add(text);
  context.namespaceLabels = () => core.caches.of(namespaces).get(storageKey(namespaces, metadata.namespace ?? ''))?.object.metadata.labels;
  return context;
}

/** Drops owner references that repeat an earlier one, with a warning. */
function dropRepeatedOwners({ metadata }: KubeObject, warnings: Set<string>): void {
  const references = metadata.ownerReferences;
  if (!references || references.length < 2) return;
  const texts = references.map((reference) => JSON.stringify(reference, Object.keys(reference).sort()));
  const unique = new Map(texts.map((text, index) => [text, references[index]!]));
  if (unique.size === references.length) return;
  const seen = new Set<string>();
  const repeated = references.filter((_, index) => seen.size === seen.add(texts[index]!).size);
  metadata.ownerReferences = [...unique.values()];
  const advice = 'API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests';
  warnings.add(
    `.metadata.ownerReferences contains duplicate entries; ${advice}; duplicate UID(s) observed: ${repeated.map(({ uid }) => uid).join(', ')}`,
  );
}

/** Without --allow-privileged, returns an error for each privileged container of a pod or pod template. */
function validatePrivileged({ config }: Core, kind: Kind, object: KubeObject): FieldError[] {
  if (config.allowPrivileged || kind.ownSchema) return [];
  const found = kind.kind === 'Pod' ? ([object as Pod, path()] as const) : podTemplateOf(object);
  if (!found) return [];
  const [{ spec }, at] = found;
  const errors: FieldError[] = [];
  for (const list of ['containers', 'initContainers', 'ephemeralContainers'] as const)
    for (const [index, { securityContext }] of (spec?.[list] ?? []).entries()) {
      const field = at.child('spec').child(list).index(index).child('securityContext').child('privileged');
      if (securityContext?.privileged) errors.push(forbiddenField(field, 'disallowed by cluster policy'));
    }
  return errors;
}

/** Applies the kind's create strategy. Throws 422 with all validation errors. */
export function validateNew(
  core: Core,
  kind: Kind,
  object: KubeObject,
  { user, warnings }: WriteContext,
  regexps: Regexps | undefined,
): void {
  stagedSync(core.trace, 'validation', () => {
    forbidEscalation(core, user, kind, object, undefined);
    dropRepeatedOwners(object, warnings);
    const errors = beforeCreate(kind, object, contextOf(core, object, warnings, regexps, user)).concat(
      validatePrivileged(core, kind, object),
    );
    if (errors.length > 0) throw invalidObject(kind.storedForm ?? kind, object.metadata.name ?? '', errors);
    for (const warning of warningsFor(kind, object, core.config.release)) warnings.add(warning);
  });
}

/** Validates an update against the stored object. Throws 422. */
export function validateChange(
  core: Core,
  kind: Kind,
  object: KubeObject,
  old: KubeObject,
  subresource: Subresource | undefined,
  { user, warnings }: WriteContext,
  regexps: Regexps | undefined,
): void {
  stagedSync(core.trace, 'validation', () => {
    forbidEscalation(core, user, kind, object, old);
    dropRepeatedOwners(object, warnings);
    // Skip an object that is being deleted, so that its finalizers can still be removed.
    const setsContainers = (!subresource || subresource.name === 'ephemeralcontainers') && !old.metadata.deletionTimestamp;
    const errors = beforeUpdate(kind, object, old, contextOf(core, object, warnings, regexps), subresource).concat(
      setsContainers ? validatePrivileged(core, kind, object) : [],
    );
    if (errors.length > 0) throw invalidObject(kind.storedForm ?? kind, old.metadata.name, errors);
    for (const warning of warningsFor(kind, object, core.config.release, old, subresource)) warnings.add(warning);
  });
}
