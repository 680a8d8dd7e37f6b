/** Registers hold yanked and deleted text, and macros. */
import { fail } from './errors.ts';
import { checkSize, type Shape } from './text.ts';

export interface Register {
  readonly shape: Shape;
  readonly lines: readonly string[];
  /** A block's width in cells. */
  readonly width?: number;
}

export const textOf = ({ shape, lines }: Register): string => lines.join('\n') + (shape === 'lines' ? '\n' : '');
export const registerOf = (text: string): Register => ({ shape: 'characters', lines: text.split('\n') });

function appended(old: Register, added: Register): Register {
  checkSize(textOf(old).length + textOf(added).length);
  const shape = added.shape === 'lines' ? 'lines' : old.shape;
  return shape === 'characters' ? registerOf(textOf(old) + textOf(added)) : { ...old, shape, lines: old.lines.concat(added.lines) };
}

export class Registers {
  readonly #contents = new Map<string, Register>();
  /** The name of the register that was filled last, which the unnamed register refers to. */
  #unnamed = '0';

  find(name = '"'): Register | undefined {
    return this.#contents.get(name === '"' ? this.#unnamed : name.toLowerCase());
  }

  get(name = '"'): Register {
    return this.find(name) ?? fail(`E353: Nothing in register ${name}`);
  }

  /** Stores text in a register. An uppercase name appends to the lowercase register. */
  set(name: string, register: Register): void {
    const old = /[A-Z]/.test(name) ? this.find(name) : undefined;
    this.#contents.set(name.toLowerCase(), old ? appended(old, register) : register);
  }

  storeYanked(name: string | undefined, register: Register): void {
    if (name === '_') return;
    if (name && /[.:%/]/.test(name)) fail(`E354: Invalid register name: '${name}'`);
    const target = !name || name === '"' ? '0' : name;
    this.set(target, register);
    this.#unnamed = target.toLowerCase();
  }

  /**
   * Stores deleted text. It goes to register 1 if it has whole lines or several lines, or if a jump motion deleted it. Older deletions then
   * shift toward register 9.
   */
  storeDeleted(name: string | undefined, register: Register, isJump = false): void {
    if (name === '_') return;
    if (name) this.storeYanked(name, register);
    const isSmall = register.shape !== 'lines' && register.lines.length === 1;
    if (!isSmall || isJump) {
      for (let number = 8; number >= 1; number--) {
        const older = this.find(String(number));
        if (older) this.set(String(number + 1), older);
      }
      this.set('1', register);
      if (!/[A-Z]/.test(name ?? '')) this.#unnamed = '1';
    }
    if (isSmall && !name) this.storeYanked('-', register);
  }
}
