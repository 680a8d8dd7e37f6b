/** Words the reasons for the exit code 2 that don't keep a drill from running. Pure. */
import { rowKey } from '#lab/drill';
import type { Supplied } from './supplies.ts';

const LINES_MAX = 20;

export interface Problems {
  readonly rejections: readonly string[];
  readonly unhealthy: readonly string[];
  /** What was supplied and not accepted. */
  readonly missing: readonly Supplied[];
  /** The Services and Ingresses that lead to no pod of the manifests, unless that was accepted. */
  readonly podless: readonly string[];
  /** Says which nodes would have room for the pods that can't start. */
  readonly nodeAdvice?: string | undefined;
}

function part(title: string, lines: readonly string[]): string[] {
  const more = lines.length > LINES_MAX ? [`${lines.length - LINES_MAX} more.`] : [];
  return lines.length > 0 ? [title, ...lines.slice(0, LINES_MAX), ...more] : [];
}

/** Returns undefined if there are none. */
export function problemText({ rejections, unhealthy, missing, podless, nodeAdvice }: Problems): string | undefined {
  const lines = [
    ...part('The API server rejected the manifests.', rejections),
    ...part("The application isn't healthy to begin with.", unhealthy),
    unhealthy.length > 0 && nodeAdvice,
    rejections.length + unhealthy.length > 0 && 'To test the rest without something, name it with --ignore.',
    ...part('These are missing from the manifests, or misspelled.', missing.map(rowKey)),
    ...part('These lead to no pod of the manifests. An operator or the application itself may create or label their pods.', podless),
    missing.length + podless.length > 0 && 'If your cluster has all of these, add --allow-missing.',
  ];
  return lines.filter(Boolean).join('\n') || undefined;
}
