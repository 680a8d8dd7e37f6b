/** envsubst replaces `$NAME` and `${NAME}` in its input with environment variables. */
import { applet, UsageError } from '../../applet.ts';
import { checkTextLength, readText } from '../../input.ts';

const REFERENCE = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;

const namesIn = (text: string): string[] => [...text.matchAll(REFERENCE)].map(([, bare, braced]) => (bare ?? braced)!);

/** Replaces the references to the names in `values`, and leaves all others as they are. Throws MemoryExhausted. */
export function substituteVariables(text: string, values: Readonly<Record<string, string>>): string {
  let { length } = text;
  return text.replace(REFERENCE, (reference, bare: string | undefined, braced: string | undefined) => {
    const name = (bare ?? braced)!;
    if (!Object.hasOwn(values, name)) return reference;
    length += values[name]!.length - reference.length;
    checkTextLength(length);
    return values[name]!;
  });
}

/** envsubst. An operand limits the substitution to the variables that it mentions, and `-v` only lists them. */
export const envsubst = applet({ flags: 'v', long: { variables: 'v' } }, async (process, options) => {
  const [format, extra] = options.operands;
  if (extra !== undefined) throw new UsageError('too many arguments');
  if (options.has('v')) {
    if (format === undefined) throw new UsageError('missing arguments');
    for (const name of namesIn(format)) await process.stdout.write(`${name}\n`);
    return 0;
  }
  const text = await readText(process.stdin);
  const values = namesIn(format ?? text).map((name) => [name, Object.hasOwn(process.env, name) ? process.env[name]! : ''] as const);
  await process.stdout.write(substituteVariables(text, Object.fromEntries(values)));
  return 0;
});
