/** The real DynamicResources plugin allocates devices to a pod's ResourceClaims. The lab has no devices, so such a pod fits no node. */
import { unresolvable, type Plugin } from '../framework.ts';

const NO_DEVICES = 'cannot allocate all claims, because nothing allocates devices in this lab';

export function dynamicResources(): Plugin {
  return {
    name: 'DynamicResources',
    preFilter: (_state, { spec }) => (spec?.resourceClaims?.length ? { status: unresolvable(NO_DEVICES) } : undefined),
    // The real plugin adds these words for every pod that it has looked at, even one without claims.
    postFilter: async () => ({ message: 'no new claims to deallocate' }),
  };
}
