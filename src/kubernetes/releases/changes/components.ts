/** These are the changes to the components' flags and behavior. */
import type { Changes } from '../table.ts';

export const COMPONENTS_CHANGES = {} as const satisfies Changes;
