/** Expands the `$name` references of `sub` and `envsubst`, which jq doesn't have. */
import type { Match, Pattern } from '#stdlib';
import { checkTextLength } from '../input.ts';
import type { Context } from './model.ts';
import { unsupported, YqError } from './node.ts';

export function substitute(subject: string, pattern: Pattern, template: string): string {
  let length = 0;
  const expand = ({ groups }: Match): string => {
    const text = template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, braced?: string, bare?: string) => {
      const name = braced ?? bare;
      return name === undefined ? '$' : (groups[/^\d+$/.test(name) ? Number(name) : pattern.names.indexOf(name)] ?? '');
    });
    checkTextLength((length += text.length));
    return text;
  };
  return pattern.replace(subject, expand);
}

export const variable = ({ env }: Context, name: string): string | undefined => (Object.hasOwn(env, name) ? env[name] : undefined);

/** Expands variable references as envsubst does. The option `nu` refuses unset variables, and `ne` empty ones. */
export function expandVariables(text: string, context: Context, options: string): string {
  return text.replace(
    /\$(?:\$|(\w+)|\{(\w+)\b(:?[-=+])?([^{}]*)\})/g,
    (whole, bare?: string, braced?: string, operator?: string, word = '') => {
      const name = bare ?? braced;
      if (name === undefined) return '$';
      const value = variable(context, name);
      const isSet = operator?.startsWith(':') ? Boolean(value) : value !== undefined;
      if (operator && isSet === operator.endsWith('+')) return expandVariables(word as string, context, options);
      if (!operator && word) throw unsupported(`${whole} in envsubst`);
      if (value === undefined && options.includes('nu')) throw new YqError(`variable \${${name}} not set`);
      if (value === '' && options.includes('ne')) throw new YqError(`variable \${${name}} set but empty`);
      return value ?? '';
    },
  );
}
