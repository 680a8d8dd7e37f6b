/** The workstation's output goes to the page and not through its network card, so it has to wait for the autosave here. */
import type { Machine } from '#host';
import type { Workstation } from '#workstation';

/** Returns the same workstation. A command's output, its exit code and the next prompt appear once its writes are durable. */
export function withSavedOutput(workstation: Workstation, { autosave }: Machine): Workstation {
  if (!autosave) return workstation;
  const afterWrites = <T>(send: () => Promise<T>): Promise<T> => {
    // A shell changes its directory and variables without any call to its machine.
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
      workstation.openTerminal(id, options, (...output) => afterWrites(() => onOutput(...output)), onExit, onRequest),
  };
}
