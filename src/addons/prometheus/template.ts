/** Templates of alerts: `$labels` and `$value`, through printf and the humanize functions. No conditions, loops or queries. */
import { errorMessage } from '#stdlib';
import { ownValue, showNumber, Unsupported, type Labels } from './model.ts';

const short = (value: number): string => showNumber(Number(value.toPrecision(4)));

function scaled(value: number, base: number, suffix = ''): string {
  const power = Math.floor(Math.log(Math.abs(value)) / Math.log(base) + 1e-12);
  const prefix = (power > 0 || (power < 0 && !suffix)) && 'yzafpnum kMGTPEZY'[power + 8];
  return prefix ? short(value / base ** power) + prefix + suffix : short(value);
}

const HUMANIZE: Readonly<Record<string, (value: number) => string>> = {
  humanize: (value) => scaled(value, 1_000),
  humanize1024: (value) => scaled(value, 1_024, 'i'),
  humanizePercentage: (value) => `${short(value * 100)}%`,
  humanizeDuration(value) {
    const seconds = Math.abs(value);
    if (!Number.isFinite(value)) return showNumber(value);
    if (seconds < 60) return `${scaled(value, 1_000)}s`;
    const parts = [seconds / 86_400, (seconds / 3_600) % 24, (seconds / 60) % 60, seconds % 60];
    return (
      (value < 0 ? '-' : '') +
      parts
        .map((part, at) => `${Math.floor(part)}${'dhms'[at]}`)
        .join(' ')
        .replace(/^(0\w )+/, '')
    );
  },
};

const printf = ([format = '', ...args]: string[]): string =>
  format.replace(/%\d*(?:\.(\d*))?([%fgsv])/g, (_, digits: string | undefined, verb: string) => {
    if (verb === '%') return verb;
    const arg = args.shift() ?? '';
    return verb === 'f'
      ? Number(arg).toFixed(Number(digits ?? 6))
      : verb === 'g' && digits
        ? String(+Number(arg).toPrecision(+digits))
        : arg;
  });

/** Expands an alert's template. As in Prometheus, an error message becomes the resulting text. */
export function expandTemplate(template: string, labels: Labels, value: number): string {
  const operand = (word: string): string => {
    const label = /^(?:\$labels|\.Labels)\.(\w+)$/.exec(word)?.[1];
    if (label) return ownValue(labels, label) ?? '';
    if (word === '$labels')
      return `map[${Object.entries(labels)
        .map((pair) => pair.join(':'))
        .join(' ')}]`;
    if (word === '$value' || word === '.Value') return showNumber(value);
    if (word[0] === '"') return word.slice(1, -1);
    throw new Unsupported(`"${word}"`);
  };
  const command = (piped: string[], text: string): string[] => {
    const [name = '', ...words] = text.match(/"[^"]*"|\S+/g) ?? [];
    const humanize = ownValue(HUMANIZE, name);
    if (!humanize && name !== 'printf') return [operand(name)];
    const args = [...words.map(operand), ...piped];
    return [humanize ? humanize(Number(args[0])) : printf(args)];
  };
  try {
    return template.replace(/(?:\s*\{\{-|\{\{)(.*?)(?:-\}\}\s*|\}\})/gs, (_, action: string) =>
      action.split('|').reduce(command, []).join(''),
    );
  } catch (error) {
    return `<error expanding template: ${errorMessage(error)}>`;
  }
}
