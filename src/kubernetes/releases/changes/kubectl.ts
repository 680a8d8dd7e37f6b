/** These are the changes to kubectl. */
import type { Changes } from '../table.ts';

export const KUBECTL_CHANGES = {} as const satisfies Changes;
