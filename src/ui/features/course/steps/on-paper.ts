/** The text of a lesson where there is no cluster and nothing to click: values are blanks. */
import { getContext, setContext } from 'svelte';
import type { Template } from '#lessons';

interface Paper {
  /** A task's text is beside its cluster, so its links and manifests can open. */
  readonly hasCluster: boolean;
  /** The sentences of marks may state answers, so only an answer key has them. */
  isKey(): boolean;
  text(template: Template, step: number): string;
}

const KEY = 'paper';
const BLANK = '________';

/** For a component and all below it. `fill` returns a text with its values, where those are known. */
export function putOnPaper(fill?: (template: Template) => string | undefined, isKey = (): boolean => false): void {
  setContext<Paper>(KEY, {
    hasCluster: fill !== undefined,
    isKey,
    text: (template) => fill?.(template) ?? template.map((part) => (typeof part === 'string' ? part : BLANK)).join(''),
  });
}

/** Undefined beside a cluster. */
export const getPaper = (): Paper | undefined => getContext(KEY);
