/** Runs one part of a test that tells a long story, and puts the part's name in front of its error. */
export async function step(name: string, run: () => unknown): Promise<void> {
  try {
    await run();
  } catch (error) {
    if (error instanceof Error) {
      const message = `In the step "${name}": ${error.message}`;
      // Some reporters print the stack, which starts with the old message.
      Object.assign(error, { stack: error.stack?.replace(error.message, () => message), message });
    }
    throw error;
  }
}
