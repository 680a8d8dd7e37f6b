/** The lab follows Helm 3, but it also takes the flags of Helm 4, so that commands from the current docs work or say why they can't. */
import { parseGoBool, quoteGo, StrconvError, type Flags } from '#stdlib';
import { HelmError } from './command.ts';

export const NO_SERVER_SIDE = "the lab's Helm computes its patches on the client, as Helm 3 does";

const NEW_NAMES: Readonly<Record<string, string>> = { atomic: 'rollback-on-failure', force: 'force-replace' };

/**
 * The Helm 4 flags that take a keyword, with the Helm 3 boolean that each keyword maps to. Both `--wait` strategies use Helm 3's readiness
 * checks.
 */
const WORDS: Readonly<Record<string, Readonly<Record<string, boolean>>>> = {
  wait: { watcher: true, legacy: true, hookOnly: false },
  'dry-run': { client: true, server: true, none: false },
  'server-side': { auto: false },
};

function booleanOf(flags: Flags, name: string): boolean {
  const [value, words] = [flags.get(name), WORDS[name]];
  if (value === undefined || !words) return flags.on(name);
  try {
    return Object.hasOwn(words, value) ? words[value]! : parseGoBool(value);
  } catch (error) {
    if (!(error instanceof StrconvError)) throw error;
    throw new HelmError(`invalid argument ${quoteGo(value)} for "--${name}" flag: use ${Object.keys(words).join(', ')}, true or false`);
  }
}

/** Wraps the flags so that a Helm 4 value such as `--wait=watcher` reads as Helm 3's boolean. Throws HelmError. */
export function asHelm3Flags(flags: Flags): Flags {
  if (booleanOf(flags, 'server-side')) throw new HelmError(`the lab doesn't support --server-side: ${NO_SERVER_SIDE}`);
  // Validate --wait now, so that an invalid value stops the command before it changes anything.
  booleanOf(flags, 'wait');
  return {
    ...flags,
    on: (name, fallback) => (name in WORDS ? booleanOf(flags, name) : flags.on(name, fallback) || flags.on(NEW_NAMES[name] ?? name)),
  };
}
