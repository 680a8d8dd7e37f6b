/** The real DynamicResources plugin allocates devices to a pod's ResourceClaims. The lab has no devices, so such a pod fits no node. */
import { unresolvable, type Plugin } from '../framework.ts';

const NAME = 'DynamicResources';
const NO_DEVICES = 'cannot allocate all claims, because nothing allocates devices in this lab';

export function dynamicResources(): Plugin {
  return {
    name: NAME,
    preFilter(state, { spec }) {
      state.set(NAME, true);
      return spec?.resourceClaims?.length ? { status: unresolvable(NO_DEVICES) } : undefined;
    },
    // Reproduce the real plugin's postFilter messages, which appear for every pod, even one without claims. "not found" means that an
    // earlier plugin's preFilter rejected the pod before this one could store its state.
    postFilter: async (state) => (state.has(NAME) ? { message: 'no new claims to deallocate' } : { message: 'not found', isError: true }),
  };
}
