// The warning, shared by the dynamic resource allocation kinds, that the lab doesn't allocate devices.

export const NO_DEVICES_WARNING = 'Nothing allocates devices in this lab, so a pod that needs a ResourceClaim stays Pending.';

export const warnOnCreate = (_object: object, old: object | undefined): string[] => (old ? [] : [NO_DEVICES_WARNING]);
