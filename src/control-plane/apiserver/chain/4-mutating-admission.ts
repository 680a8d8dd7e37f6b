/**
 * Stage 4, mutating admission: the plugins that fill in and change the object before it is validated. Every request that writes or connects
 * enters admission here, whether it's for an object or a subresource.
 */
import type { AdmissionAttributes, AdmissionRequest } from '../admission/chain.ts';
import type { Core } from '../core.ts';
import type { WriteContext } from '../registry/write-context.ts';
import { staged } from '../trace.ts';

/** Runs the mutating plugins, which modify the object in place, and returns the attributes for stage 6. Throws the first rejection. */
export async function admitMutating(core: Core, request: AdmissionRequest, context: WriteContext): Promise<AdmissionAttributes> {
  const { user, dryRun, options, nowMs, warnings } = context;
  const { operation, kind, subresource, objectKind, namespace, name, object, old } = request;
  const attributes = { operation, kind, subresource, objectKind, namespace, name, object, old, user, dryRun, options, nowMs, warnings };
  await staged(core.trace, 'mutating admission', () => core.admission.admit(attributes, core));
  return attributes;
}
