/** Stage 6, validating admission. Plugins can still reject the final object, but can't change it. */
import type { AdmissionAttributes } from '../admission/plugin.ts';
import type { Core } from '../core.ts';
import { staged } from '../trace.ts';

/** Runs the validating plugins. Throws the first rejection. */
export function admitValidating(core: Core, attributes: AdmissionAttributes): Promise<void> {
  return staged(core.trace, 'validating admission', () => core.admission.validate(attributes, core));
}
