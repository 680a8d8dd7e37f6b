/** Reads the settings on a `server` or `default-server` line. */
import { CHECK_DEFAULTS } from '#load-balancing/backends';
import { isListed } from '../tokens.ts';
import { DirectiveError, warnUnsupported, type Line, type ServerSettings } from './configuration.ts';
import { OTHER_SERVER_FLAGS, OTHER_SERVER_VALUES, SERVER_TUNING } from './keywords.ts';
import { durationMs, integer, required, suggestion } from './values.ts';

/** The shortest health check interval. More frequent checks would slow down the browser tab. */
const INTERVAL_MIN_MS = 100;

export const SERVER_DEFAULTS: Readonly<ServerSettings> = {
  isChecked: false,
  checksWithTls: false,
  isBackup: false,
  isDisabled: false,
  endsSessionsWhenDown: false,
  mayBeUnresolved: false,
  usesTls: false,
  ...CHECK_DEFAULTS,
  weight: 1,
};

const intervalMs = (text: string, name: string): number => Math.max(INTERVAL_MIN_MS, durationMs(text, name));

function oneOf(text: string, ...choices: string[]): string {
  if (!choices.includes(text)) throw new DirectiveError(`expected '${choices.join("' or '")}' but got '${text}'`);
  return text;
}

const SETTINGS: Readonly<Record<string, (next: () => string) => Partial<ServerSettings>>> = {
  check: () => ({ isChecked: true }),
  'no-check': () => ({ isChecked: false }),
  'check-ssl': () => ({ checksWithTls: true }),
  'no-check-ssl': () => ({ checksWithTls: false }),
  ssl: () => ({ usesTls: true }),
  'no-ssl': () => ({ usesTls: false }),
  backup: () => ({ isBackup: true }),
  'no-backup': () => ({ isBackup: false }),
  disabled: () => ({ isDisabled: true }),
  enabled: () => ({ isDisabled: false }),
  inter: (next) => ({ intervalMs: intervalMs(next(), 'inter') }),
  fastinter: (next) => ({ fastIntervalMs: intervalMs(next(), 'fastinter') }),
  downinter: (next) => ({ downIntervalMs: intervalMs(next(), 'downinter') }),
  rise: (next) => ({ rise: integer(next(), 'rise', 1) }),
  fall: (next) => ({ fall: integer(next(), 'fall', 1) }),
  weight: (next) => ({ weight: integer(next(), 'weight', 0, 256) }),
  port: (next) => ({ checkPort: integer(next(), 'port', 1, 65_535) }),
  verify: (next) => ({ verifies: oneOf(next(), 'none', 'required') === 'required' }),
  'ca-file': (next) => ({ caFile: next() }),
  'init-addr': (next) => ({ mayBeUnresolved: next().split(',').includes('none') }),
  'on-marked-down': (next) => ({ endsSessionsWhenDown: Boolean(oneOf(next(), 'shutdown-sessions')) }),
};

export function readServerSettings(line: Line, words: readonly string[], defaults: ServerSettings): ServerSettings {
  const settings = { ...defaults };
  const rest = [...words];
  while (rest.length > 0) {
    const word = rest.shift()!;
    const next = (): string => required(rest.shift(), word);
    if (Object.hasOwn(SETTINGS, word)) Object.assign(settings, SETTINGS[word]!(next));
    else if (isListed(SERVER_TUNING, word)) line.configuration.unused.add(`${word} ${next()}`);
    else if (isListed(OTHER_SERVER_VALUES, word)) warnUnsupported(line, `${word} ${next()}`);
    else if (isListed(OTHER_SERVER_FLAGS, word)) warnUnsupported(line, word);
    else throw new DirectiveError(`unknown keyword '${word}'${suggestion(word, Object.keys(SETTINGS))}`);
  }
  return settings;
}
