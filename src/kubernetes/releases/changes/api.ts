/** These are the changes to the API. */
import type { Changes } from '../table.ts';

export const API_CHANGES = {} as const satisfies Changes;
