/** Says where the learner is working, so that drafts and editor tabs can return there. */
import type { Views } from '../context.ts';

export interface Place {
  readonly key: string;
  readonly title: string;
}

export function placeOf({ learning, parameters: { cluster, ephemeral } }: Views): Place {
  const { key, title } = learning.attempt?.head ?? { key: `cluster/${ephemeral ? '' : cluster}`, title: cluster };
  return { key, title };
}
