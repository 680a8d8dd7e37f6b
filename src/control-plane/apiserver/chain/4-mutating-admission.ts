/** Stage 4, mutating admission: the plugins that fill in and change the object before it is validated. */
import type { AdmissionAttributes } from '../admission/plugin.ts';
import type { Core } from '../core.ts';
import { staged } from '../trace.ts';

/** Runs the mutating plugins, which modify the object in place. Throws the first rejection. */
export function admitMutating(core: Core, attributes: AdmissionAttributes): Promise<void> {
  return staged(core.trace, 'mutating admission', () => core.admission.admit(attributes, core));
}
