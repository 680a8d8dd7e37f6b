/** A component's /statusz page, as plain text. The real one picks its delimiter at random, and can also answer with JSON or YAML. */
import { startTimeMs, type Process } from '#host';
import type { Release } from '#releases';
import { DAY_NAMES, MONTH_NAMES } from '#stdlib';
import { DEBUGGING_ONLY } from './component-gates.ts';

const twoDigits = (count: number): string => String(Math.floor(count)).padStart(2, '0');

/** Returns the function that writes the page, or undefined if its gate is off. `paths` are the component's other debugging pages. */
export function statuszPage(component: string, release: Release, process: Process, paths: readonly string[]): (() => string) | undefined {
  if (!release.has('ComponentStatusz')) return undefined;
  return () => {
    const nowMs = process.clock.wallMs();
    const started = new Date(startTimeMs(process) ?? nowMs);
    const seconds = (nowMs - started.getTime()) / 1000;
    const day = `${DAY_NAMES[started.getUTCDay()]!} ${MONTH_NAMES[started.getUTCMonth()]!} ${String(started.getUTCDate()).padStart(2)}`;
    return `
${component} statusz
${DEBUGGING_ONLY}

Started: ${day} ${started.toISOString().slice(11, 19)} UTC ${started.getUTCFullYear()}
Up: ${Math.floor(seconds / 3600)} hr ${twoDigits((seconds / 60) % 60)} min ${twoDigits(seconds % 60)} sec
Go version: ${release.go}
Binary version: ${release.version.slice(1)}
Emulation version: ${release.minor}
Paths: ${[...paths, ...(release.has('ComponentFlagz') ? ['/flagz'] : [])].sort().join(' ')}
`;
  };
}
