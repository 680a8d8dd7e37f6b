/** Checks the operands and option values of the text tools, with the messages of GNU and BusyBox. */
import { MisuseError, UsageError, type GivenOptions, type Tool } from '../../applet.ts';

/** Creates a usage error. GNU's programs print the message, and BusyBox's print only their usage. */
export const misuse = ({ isBusybox }: Tool, message: string): MisuseError => new MisuseError(isBusybox ? '' : message);

export const quoted = (text: string): string => `'${text.replaceAll('\\', '\\\\').replaceAll('\t', '\\t').replaceAll('\n', '\\n')}'`;

export function checkOperands(process: Tool, { operands }: GivenOptions, min: number, max = Infinity): void {
  if (operands.length > max) throw misuse(process, `extra operand ${quoted(operands[max]!)}`);
  if (operands.length < min) throw misuse(process, `missing operand${operands.length > 0 ? ` after ${quoted(operands.at(-1)!)}` : ''}`);
}

interface CountSyntax {
  readonly min?: number;
  /** The number may end in a unit such as `k`, `MB` or `GiB`. */
  readonly hasUnits?: boolean;
  /** `0x10` is hexadecimal and `010` octal. */
  readonly hasRadix?: boolean;
}

function unitOf(suffix: string, isBusybox: boolean): number {
  const [, letter, kind] = (isBusybox ? /^([km])$/ : /^([kKmMGTPE])(B|iB)?$/).exec(suffix) ?? [];
  if (!letter) return suffix === 'b' ? 512 : NaN;
  return (kind === 'B' ? 1000 : 1024) ** ('KMGTPE'.indexOf(letter.toUpperCase()) + 1);
}

function valueOf(text: string, isBusybox: boolean, { min = 0, hasUnits, hasRadix }: CountSyntax): number {
  const [, sign, digits = 'NaN', suffix] = (hasRadix ? /^\s*([-+]?)(0x[\da-f]+|\d+)(.*)$/i : /^\s*([-+]?)(\d+)(.*)$/).exec(text) ?? [];
  const size = Number(hasRadix ? digits.replace(/^0(?=\d)/, '0o') : digits) * (!suffix ? 1 : hasUnits ? unitOf(suffix, isBusybox) : NaN);
  return (isBusybox && sign) || (sign === '-' && min >= 0) ? NaN : sign === '-' ? -size : size;
}

/**
 * Parses a whole number, or throws UsageError. `complaint` is GNU's error message. The invalid text replaces `%s` in it, or else is
 * appended.
 */
export function parseCount(
  { isBusybox = false }: Pick<Tool, 'isBusybox'>,
  text: string,
  complaint: string,
  syntax: CountSyntax = {},
): number {
  const [count, min] = [valueOf(text, isBusybox, syntax), syntax.min ?? 0];
  if (count >= min) return count;
  if (isBusybox) {
    const message = count < min ? `number ${text} is not in ${min}..2147483647 range` : `invalid number '${text}'`;
    throw Object.assign(new UsageError(message), { isGnuOnly: valueOf(text, false, syntax) >= min });
  }
  if (complaint.includes('%s')) throw new UsageError(complaint.replace('%s', () => text));
  throw new UsageError(`${complaint}: ${quoted(text)}${count < min ? ': Numerical result out of range' : ''}`);
}

/**
 * Returns a function that parses an option's last value with `parseCount`. GNU's programs validate the earlier values too, and BusyBox's
 * don't.
 */
export const countsOf =
  (process: Tool, options: GivenOptions) =>
  (name: string, complaint: string, syntax?: CountSyntax): number | undefined =>
    options
      .values(name)
      .slice(process.isBusybox ? -1 : 0)
      .map((text) => parseCount(process, text, complaint, syntax))
      .at(-1);
