/** A component reads its feature gates from its flags and its configuration file, and shows them at /metrics and /flagz. */
import { familyText } from '#host';
import { gatesOf, switchGates, type Release } from '#releases';
import { errorMessage, parseGoBool, type Flags } from '#stdlib';

/** Parses one `name=value` pair. Throws the real component's error if it's malformed. */
function parseGate(pair: string): [string, boolean] {
  const [name = '', value] = pair.split(/=(.*)/).map((part) => part.trim());
  if (value === undefined) throw new Error(`missing bool value for ${name}`);
  try {
    return [name.replace(/^(kube)?:/, ''), parseGoBool(value)];
  } catch (cause) {
    throw new Error(`invalid value of ${name}=${value}, err: ${errorMessage(cause)}`, { cause });
  }
}

/**
 * Returns the release with a component's feature gates applied. `--feature-gates` overrides the gates in its configuration file. Throws
 * the real component's error for a gate that only another release has.
 */
export function configuredRelease(release: Release, flags: Flags, warn: (message: string) => void, fileGates: object = {}): Release {
  const given = flags.list('feature-gates').join(',').split(',').filter(Boolean);
  const pairs = [...Object.entries(fileGates).map(([name, value]) => `${name}=${value ?? false}`), ...given];
  return switchGates(release, new Map(pairs.map(parseGate)), warn);
}

/** Returns the metric that lists a component's gates. */
export function featureMetric(release: Release): string {
  const gates = [...gatesOf(release)].sort(([one], [other]) => (one < other ? -1 : 1));
  return familyText(
    'kubernetes_feature_enabled',
    '[BETA] The stage of each feature gate, and whether it is enabled.',
    gates.map(([name, { stage, isOn }]) => [isOn, { name, stage: stage === 'GA' ? '' : stage }]),
  );
}

export const DEBUGGING_ONLY =
  'Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.';

/** Returns the text of /flagz, or undefined if its gate is off. It lists only the flags that were given. */
export function flagzText(component: string, release: Release, { entries }: Flags): string | undefined {
  if (!release.has('ComponentFlagz')) return undefined;
  const lines = entries.map(([name, value]) => `${name}=${value}\n`).sort();
  return `\n${component} flags\n${DEBUGGING_ONLY}\n\n${lines.join('')}`;
}
