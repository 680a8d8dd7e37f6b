/** A component's feature gates start from its release's defaults. Switching one changes the result of `has` in that component only. */
import { FEATURE_GATES } from './changes/feature-gates.ts';
import { GATE_NAMES } from './gate-names.ts';
import type { Release } from './release.ts';
import { MINORS } from './table.ts';

interface Gate {
  readonly stage: string;
  readonly isOn: boolean;
}

/** The catch-all gates by stage. Each switches all gates of its stage that aren't set explicitly. */
const STAGE_GATES: Readonly<Record<string, string>> = { ALPHA: 'AllAlpha', BETA: 'AllBeta' };
/** The features that need a beta API version until they're stable. The lab doesn't serve those versions. */
const NEEDS_BETA_API: readonly string[] = ['DynamicResourceAllocation', 'VolumeAttributesClass'];

const tableRows = () =>
  MINORS.flatMap((minor) => Object.entries(GATE_NAMES[minor]).map(([state, names]) => ({ minor, state, names: names.split(/\s+/) })));

/** Returns every gate of a component by name. */
export function gatesOf(release: Release): Map<string, Gate> {
  const gates = new Map<string, Gate>();
  for (const { state, names } of tableRows().filter(({ minor }) => release.includes(minor))) {
    const [stage = '', preset] = state.split(' ');
    for (const name of names) {
      if (state === 'removed') gates.delete(name);
      else gates.set(name, { stage, isOn: release.switchedGates?.get(name) ?? preset === 'on' });
    }
  }
  return gates;
}

/**
 * Throws the real component's error for a gate that only another of the lab's releases has. Any other name gets a warning, because it may
 * be a gate of an older version that this release stands in for.
 */
function missingGateWarning(release: Release, name: string): string {
  if (tableRows().some(({ names }) => names.includes(name))) throw new Error(`unrecognized feature gate: ${name}`);
  return `Kubernetes ${release.minor} has no feature gate ${name}. A real component would refuse to start.`;
}

/** Returns the release with the requested gates, and warns about those that change nothing. Throws for a gate of another release. */
export function switchGates(release: Release, requested: ReadonlyMap<string, boolean>, warn: (message: string) => void): Release {
  if (requested.size === 0) return release;
  const gates = gatesOf(release);
  for (const name of requested.keys()) if (!gates.has(name)) warn(missingGateWarning(release, name));
  const [switchedGates, effective] = [new Map<string, boolean>(), new Map<string, boolean>()];
  const ignored: string[] = [];
  for (const [name, { stage, isOn }] of gates) {
    const value = requested.get(name) ?? requested.get(STAGE_GATES[stage] ?? name) ?? isOn;
    if (value === isOn) continue;
    if (stage !== 'GA') switchedGates.set(name, value);
    if (stage !== 'GA' && name in FEATURE_GATES && !NEEDS_BETA_API.includes(name)) effective.set(name, value);
    else if (name !== STAGE_GATES[stage]) ignored.push(name);
  }
  if (ignored.length > 0) warn(`Switching these feature gates has no effect in this lab: ${ignored.join(', ')}`);
  return { ...release, switchedGates, has: (change) => effective.get(change) ?? release.has(change) };
}
