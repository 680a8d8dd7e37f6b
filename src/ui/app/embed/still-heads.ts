/** Lesson and task metadata for an embed's placeholder. The build replaces this file with the real data (scripts/still-heads.ts). */
import type { ClusterSpec } from '#spec';
import type { Language } from '#texts/languages.ts';

/** A lesson's or task's title and cluster spec, which the placeholder shows before the lab starts. */
export interface StillHead {
  readonly title: Readonly<Partial<Record<Language, string>>> & { readonly en: string };
  readonly shape: Partial<ClusterSpec>;
}

/** Keyed by `lesson/ID` or `task/ID`. */
export const STILL_HEADS: Readonly<Record<string, StillHead>> = {};
