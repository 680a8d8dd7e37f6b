/** Parses etcd's command line. etcd 3.6 added plain flags and feature gates for the `--experimental-` flags, and 3.7 removed those. */
import type { Release } from '#releases';
import { declareFlags, errorMessage, FlagError, parseFlags, parseGoBool, quoteGo, type Flags, type FlagSpec } from '#stdlib';
import { ADDED_FLAGS, ETCD_FLAGS, V2_FLAGS } from './flag-types.ts';

const EXPERIMENTAL = 'experimental-';

/** The experimental flags that became feature gates, each with its gate's name. */
const GATES_BY_FLAG: Readonly<Record<string, string>> = {
  'experimental-compact-hash-check-enabled': 'CompactHashCheck',
  'experimental-enable-lease-checkpoint': 'LeaseCheckpoint',
  'experimental-enable-lease-checkpoint-persist': 'LeaseCheckpointPersist',
  'experimental-initial-corrupt-check': 'InitialCorruptCheck',
  'experimental-stop-grpc-service-on-defrag': 'StopGRPCServiceOnDefrag',
  'experimental-txn-mode-write-with-shared-buffer': 'TxnModeWriteWithSharedBuffer',
};
const GATES = [...Object.values(GATES_BY_FLAG), 'SetMemberLocalAddr', 'AllAlpha', 'AllBeta'];
const REQUEST_GATES = ['FastLeaseKeepAlive', 'PriorityRequest'];

/** The deprecated flags that etcd 3.6 accepts without a warning. */
const QUIETLY_DEPRECATED = /lease-checkpoint|initial-corrupt-check|stop-grpc-service|san-verification/;

/** Whether etcd 3.7 removed the flag. It also dropped v2 discovery. */
const isRetired = (name: string): boolean => name.startsWith(EXPERIMENTAL) || name === 'discovery' || name === 'discovery-proxy';

/** Returns the name that an experimental flag has from etcd 3.6 on, unless it became a feature gate. */
const graduatedName = (name: string): string | undefined =>
  name.startsWith(EXPERIMENTAL) && !GATES_BY_FLAG[name] ? name.slice(EXPERIMENTAL.length) : undefined;

function parseGate(setting: string, known: readonly string[]): [name: string, isOn: boolean] {
  const [name = '', value] = setting.split(/=(.*)/).map((part) => part.trim());
  if (value === undefined) throw new Error(`missing bool value for ${name}`);
  if (!known.includes(name)) throw new Error(`unrecognized feature gate: ${name}`);
  try {
    return [name, parseGoBool(value)];
  } catch (cause) {
    throw new Error(`invalid value of ${name}=${value}, err: ${errorMessage(cause)}`, { cause });
  }
}

export function gatesOf(flags: Flags, release: Release): ReadonlyMap<string, boolean> {
  const known = release.has('etcdRequestGates') ? [...GATES, ...REQUEST_GATES] : GATES;
  try {
    return new Map(flags.list('feature-gates').map((setting) => parseGate(setting, known)));
  } catch (error) {
    throw new FlagError(`invalid value ${quoteGo(flags.text('feature-gates'))} for flag -feature-gates: ${errorMessage(error)}`);
  }
}

/** Refuses a setting that is given under both its old and its new name. */
function checkConflicts(flags: Flags, release: Release): void {
  const gates = gatesOf(flags, release);
  for (const name of flags.names) {
    const [gate, graduated] = [GATES_BY_FLAG[name], graduatedName(name)];
    if (graduated && flags.given(graduated))
      throw new Error(`cannot set --${name} and --${graduated} at the same time, please use --${graduated} only`);
    if (gate && gates.has(gate)) {
      const setting = `--feature-gates=${gate}=${gates.get(gate)}`;
      throw new Error(`cannot specify both flags: --${name}=${flags.on(name)} and ${setting} at the same time, please just use ${setting}`);
    }
  }
}

export function flagSpecsOf(release: Release): FlagSpec[] {
  const specs = declareFlags(ETCD_FLAGS);
  if (release.has('etcdGraduatedFlags')) {
    specs.push(...declareFlags(ADDED_FLAGS));
    specs.push(...specs.filter(({ name }) => graduatedName(name)).map((spec) => ({ ...spec, name: graduatedName(spec.name)! })));
  }
  if (!release.has('etcdV2Removed')) specs.push(...declareFlags(V2_FLAGS));
  return release.has('etcdExperimentalFlagsRemoved') ? specs.filter(({ name }) => !isRetired(name)) : specs;
}

/**
 * Parses etcd's command line, which may begin with the program's name, as a container's `args` do. Throws FlagError, or Error for
 * conflicting flags.
 */
export function parseEtcdFlags(argv: readonly string[], release: Release): Flags {
  const words = argv[0]?.split('/').at(-1) === 'etcd' ? argv.slice(1) : argv;
  const flags = parseFlags(words, flagSpecsOf(release), { dialect: 'go' });
  checkConflicts(flags, release);
  return flags;
}

function deprecationOf(name: string, release: Release): string | undefined {
  const keepsCount = release.has('etcdKeepsSnapshotCount');
  if ((name === 'snapshot-count' && !keepsCount) || name === 'max-snapshots')
    return `--${name} is deprecated in 3.6 and will be decommissioned in ${keepsCount ? '3.8' : '3.7'}.`;
  if (name === 'v2-deprecation')
    return `--${name} is deprecated and scheduled for removal in v3.8. The default value is enforced, ignoring user input.`;
  if (!name.startsWith(EXPERIMENTAL) || QUIETLY_DEPRECATED.test(name)) return undefined;
  const replacement = graduatedName(name) ?? `feature-gates=${GATES_BY_FLAG[name]}=true`;
  return `--${name} is deprecated in v3.6 and will be decommissioned in v3.7. Use '--${replacement}' instead.`;
}

/** Returns what etcd logs about the deprecated flags on its command line. */
export const flagWarnings = (flags: Flags, release: Release): string[] =>
  release.has('etcdGraduatedFlags') ? flags.names.flatMap((name) => deprecationOf(name, release) ?? []) : [];
