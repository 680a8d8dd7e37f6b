/**
 * Delays the workstation's output until the autosave has stored the workstation's disk writes. The network interface does the same for
 * packets, but this output bypasses it and goes straight to the page.
 */
import type { Machine } from '#host';
import type { Workstation } from '#workstation';

/** Wraps a workstation so that a command's output, its exit code and the next prompt appear only once its writes are durable. */
export function withSavedOutput(workstation: Workstation, { autosave }: Machine): Workstation {
  if (!autosave) return workstation;
  const afterWrites = <T>(send: () => Promise<T>): Promise<T> => {
    // Report a change explicitly, because the autosave can't see a shell changing its directory or variables.
    autosave.noteChange();
    return new Promise((resolve) => autosave.afterWrites(() => resolve(send())));
  };
  return {
    ...workstation,
    async run(id, line, settings, onOutput) {
      const result = await workstation.run(id, line, settings, (fd, text) => afterWrites(() => onOutput(fd, text)));
      return afterWrites(() => Promise.resolve(result));
    },
    openTerminal: (id, options, onOutput, onExit, onRequest) =>
      workstation.openTerminal(id, options, (data) => afterWrites(() => onOutput(data)), onExit, onRequest),
  };
}
