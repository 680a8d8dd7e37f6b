/** Runs one part of a test that tells a long story, and puts the part's name in front of its error. */
export async function step(name: string, run: () => unknown): Promise<void> {
  try {
    await run();
  } catch (error) {
    if (error instanceof Error) {
      const message = `In the step "${name}": ${error.message}`;
      // Some reporters print the stack, which starts with the old message.
      const stack = error.stack?.replace(error.message, () => message);
      // A DOMException's message can't be assigned.
      Object.defineProperties(error, { stack: { value: stack, writable: true }, message: { value: message, writable: true } });
    }
    throw error;
  }
}
