/** No cluster gets a row of the compatibility table. */
import type { OldBehavior } from '#releases';

export const oldBehaviorsOf = (..._cluster: readonly unknown[]): OldBehavior[] => [];
