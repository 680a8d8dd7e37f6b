/** A typist presses keys in a terminal of a simulated lab, and reads the rendered screen. */
import type { Lab } from '#lab';
import { RenderedScreen, type Size } from './rendered-screen.ts';

/** Keys to type at once, milliseconds to wait, or a new size for the window. */
export type Step = string | number | Size;

export interface Typist {
  readonly screen: RenderedScreen;
  /** Plays the steps and returns the visible text. */
  type(...steps: readonly Step[]): Promise<string>;
  /** Pastes as a browser does: with CR for line ends, and in brackets only if the program has asked for them. */
  paste(text: string): Promise<string>;
  close(): void;
}

const PAUSE_MS = 100;

export const bracketed = (text: string): string => `\x1b[200~${text}\x1b[201~`;

/** Opens a terminal. `wait` advances the lab's time, which `lab.time.step` does in a lab from `src/lab/library/simulated.ts`. */
export async function openTypist(
  lab: Pick<Lab, 'terminal'>,
  wait: (ms: number) => Promise<unknown>,
  { columns = 80, rows = 24, marks = false, chooseTab }: Partial<Size> & Parameters<Lab['terminal']>[3] = {},
): Promise<Typist> {
  const screen = new RenderedScreen({ columns, rows });
  const show = (text: string): Promise<void> => Promise.resolve(screen.write(text));
  const [session] = await Promise.all([lab.terminal({ columns, rows }, show, () => undefined, { marks, chooseTab }), wait(PAUSE_MS)]);
  const type = async (...steps: readonly Step[]): Promise<string> => {
    for (const step of steps) {
      if (typeof step === 'string') session.write(step);
      if (typeof step === 'object') {
        await screen.flush();
        screen.xterm.resize(step.columns, step.rows);
        session.resize(step.columns, step.rows);
      }
      await wait(typeof step === 'number' ? step : PAUSE_MS);
    }
    await screen.flush();
    return screen.text;
  };
  await type(PAUSE_MS);
  return {
    screen,
    type,
    paste(text) {
      const keys = text.replace(/\r?\n/g, '\r');
      return type(screen.xterm.modes.bracketedPasteMode ? bracketed(keys) : keys);
    },
    close: () => session.close(),
  };
}
