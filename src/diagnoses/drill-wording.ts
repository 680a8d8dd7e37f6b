/** Words what a drill found in the current language, and adds what Why? says about the copy's objects. Pure. */
import type { DrillFinding, DrillRemedy, WhyEvidence } from '#facts';
import { inEnglish } from '#texts/active-language.svelte.ts';
import { drillFindingTexts } from '#texts/en/drill-findings.ts';
import { drillRemedyTexts } from '#texts/en/drill-remedies.ts';
import { unescapeMarkup } from '#texts/markup.ts';
import { diagnoseSubject } from './failures/diagnose.ts';
import { namedCause, type Diagnosis, type Facts, type Kind } from './failures/diagnosis.ts';
import { keyOf, type KubeObject, type PodObject } from './objects.ts';

type Text = string | ((name: string, machine: string, detail: string, count: number, total: number) => string);

export interface FindingWords {
  readonly summary: string;
  /** It's null if nothing failed. */
  readonly cause: string | null;
  readonly cure: string | null;
}

export const portKey = (pod: PodObject, port: number, protocol: string): string => `${keyOf(pod)}:${port}/${protocol}`;

/** Returns the first diagnosis of each subject. `onRead` hears of every list and port that they read, whether or not it's known. */
export function diagnoseEvidence(
  { subjects, machines, lists, ports }: WhyEvidence,
  onRead?: { list(kind: Kind): void; port(pod: PodObject, port: number, protocol: string): void },
): Diagnosis[] {
  const facts: Facts = {
    machines: new Map(machines.map((machine) => [machine.name, machine])),
    list<T extends KubeObject>(kind: Kind) {
      onRead?.list(kind);
      return lists[kind] as readonly T[] | undefined;
    },
    port(pod, port, protocol) {
      onRead?.port(pod, port, protocol);
      return ports[portKey(pod, port, protocol)];
    },
  };
  return subjects.flatMap((subject) => diagnoseSubject(subject, facts).slice(0, 1));
}

function wordRemedy({ what, name = '', detail = '' }: DrillRemedy): string {
  const text: string | ((name: string, detail: string) => string) = drillRemedyTexts()[what];
  return typeof text === 'string' ? text : text(name, detail);
}

export function wordFinding(finding: DrillFinding): FindingWords {
  const { what, name = '', machine = '', count = 0, total = 0, why } = finding;
  // The grades that 1.0.0 stored have backticks between a list's items.
  const detail = (finding.detail ?? '').replaceAll('`, `', ', ');
  const remedies = (finding.remedies ?? []).map(wordRemedy);
  const texts: { readonly summary: Text; readonly cause?: Text; readonly cure?: Text } = drillFindingTexts()[what];
  const word = (text: Text): string => (typeof text === 'string' ? text : text(name, machine, detail, count, total));
  const reasons = why ? diagnoseEvidence(why).map(namedCause) : [];
  const withReasons = (text: Text): string => [word(text), ...new Set(reasons)].join(' ');
  if (!texts.cause || !texts.cure) return { summary: [withReasons(texts.summary), ...remedies].join(' '), cause: null, cure: null };
  return { summary: word(texts.summary), cause: withReasons(texts.cause), cure: remedies.join(' ') || word(texts.cure) };
}

/** Words a finding for the report that scripts and the command get: in English, and with the users' values unescaped. */
export function reportedWords(finding: DrillFinding): FindingWords {
  const { summary, cause, cure } = inEnglish(() => wordFinding(finding));
  return { summary: unescapeMarkup(summary), cause: cause && unescapeMarkup(cause), cure: cure && unescapeMarkup(cure) };
}
