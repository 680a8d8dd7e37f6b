/**
 * The recorded sample that `npm test` replays, and the list of its cases on which the lab still differs.
 * The sample has one case per line. To keep it small, an object is stored as edits to the first object of the same base.
 */
import type { Minor } from '#releases';
import { readFileSync, writeFileSync } from 'node:fs';
import { describeCase } from './cases.ts';
import { edited, editsBetween, type Edit, type JsonMap } from './json.ts';
import { RECORDED_VERSION, startLab } from './lab-server.ts';
import { differingLevels, type Result } from './levels.ts';
import { replay, type Observation } from './requests.ts';

const suffixOf = (version: Minor): string => (version === RECORDED_VERSION ? '' : `-${version}`);
const samplePath = (version: Minor): string => `tests/real/recorded/sample${suffixOf(version)}.jsonl`;
const differencesPath = (version: Minor): string => `tests/real/recorded/differences${suffixOf(version)}.json`;

interface Line extends Observation {
  readonly edits?: readonly Edit[];
}

/** The levels that differ, by the description of the case. */
export type DifferenceList = Record<string, string>;

/** Tables and other objects have nothing in common, so each has its own first object. */
function referenceKey({ testCase: { base, operation } }: Observation): string {
  return operation === 'get' || operation === 'print' ? `${base} table` : base;
}

/** Managed fields are left out, because they'd double the size. tests/conformance covers them. */
export function encodeSample(observations: readonly Observation[]): string {
  const references = new Map<string, JsonMap>();
  const lines = observations.map((observation): Line => {
    const { testCase } = observation;
    const real = { ...observation.real, managers: undefined };
    const reference = references.get(referenceKey(observation));
    if (real.object && reference) return { testCase, real: { ...real, object: undefined }, edits: editsBetween(reference, real.object) };
    if (real.object) references.set(referenceKey(observation), real.object);
    return { testCase, real };
  });
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

export function decodeSample(text: string): Observation[] {
  const references = new Map<string, JsonMap>();
  const lines = text.trimEnd().split('\n');
  return lines.map((json) => {
    const line = JSON.parse(json) as Line;
    const { testCase, real, edits } = line;
    if (edits) return { testCase, real: { ...real, object: edits.reduce(edited<JsonMap>, references.get(referenceKey(line))!) } };
    if (real.object) references.set(referenceKey(line), real.object);
    return { testCase, real };
  });
}

export const writeSample = (version: Minor, observations: readonly Observation[]): void =>
  writeFileSync(samplePath(version), encodeSample(observations));

export async function replaySample(version: Minor): Promise<Result[]> {
  const lab = await startLab({ hasControllers: false, version });
  return replay(lab, decodeSample(readFileSync(samplePath(version), 'utf8'))).finally(lab.close);
}

export function listDifferences(results: readonly Result[]): DifferenceList {
  const entries = results.map((result) => [describeCase(result.testCase), differingLevels(result).join(', ')] as const);
  return Object.fromEntries(entries.filter(([, levels]) => levels !== '').sort());
}

export const readDifferences = (version: Minor): DifferenceList =>
  JSON.parse(readFileSync(differencesPath(version), 'utf8')) as DifferenceList;
export const writeDifferences = (version: Minor, list: DifferenceList): void =>
  writeFileSync(differencesPath(version), `${JSON.stringify(list, null, 2)}\n`);
