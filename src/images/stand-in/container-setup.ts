/** Prepares a container of a generic image: it mounts a file with facts about the pod (the "hints"), and supplies missing commands. */
import type { ContainerSetup, Image } from '#containerd/oci';
import type { Program } from '#host';
import { baseName } from '#shell';
import { commandOf } from '../base/entrypoint.ts';
import type { ImageFacts } from '../facts/index.ts';
import { hasCommand, mayAddFiles } from './binaries.ts';
import { HINTS_PATH, isOfConfigMap, MAIN_VARIABLE, mentions } from './hints.ts';
import type { PodHints } from './pod-hints.ts';

/** Returns the image's `setUpContainer`. `fallback` runs in place of a missing command; a bare operating system has none. */
export const containerSetup =
  (programs: Image['programs'], fallback: Program | undefined, facts: ImageFacts | undefined): NonNullable<Image['setUpContainer']> =>
  ({ imageData, memoryLimitBytes, cwd, env }): ContainerSetup => {
    // A container that was created with crictl has no hints.
    const hints = imageData as PodHints | undefined;
    return {
      files: hints ? { [HINTS_PATH]: () => JSON.stringify({ ...hints, memoryLimitBytes }) } : {},
      mainEnv: fallback ? { [MAIN_VARIABLE]: '1' } : {},
      missingCommand(command, isMain) {
        const isNamed = isMain || mentions(hints?.checks ?? '', command);
        // Don't substitute a file that a ConfigMap should have supplied. That's a mistake in the manifest, so it stays missing.
        if (!fallback || !isNamed || isOfConfigMap(hints, command)) return undefined;
        // A command with spaces, as in `command: ["npm start"]`, fails on a real cluster, because the runtime doesn't split it.
        if (!facts && /\s/.test(command)) return undefined;
        const tool = command.includes('bin/') ? commandOf(programs, baseName(command)) : undefined;
        if (tool || !facts || hasCommand(facts, hints, { cwd, env }, command)) return tool ?? fallback;
        // Allow a missing probe or hook command if the container's main command may have installed it.
        return !isMain && mayAddFiles(facts, hints, cwd, hints?.command ?? '') ? fallback : undefined;
      },
    };
  };
