/** Fills in the sentences of an incident's timeline and summary. */
import { inLanguage } from '#texts/bundled.ts';
import { INCIDENT_TEXTS } from '#texts/en/incident.ts';

export type EventName = keyof typeof INCIDENT_TEXTS.en.timeline;

const filled = (text: string, values: readonly string[]): string =>
  text.replace(/%(\d)/g, (_mark, place: string) => values[Number(place) - 1]!);

export const sentenceOf = (name: EventName, values: readonly string[], language: string): string =>
  filled(inLanguage(INCIDENT_TEXTS, language).timeline[name], values);

export const summarySentence = (name: keyof typeof INCIDENT_TEXTS.en.summary, values: readonly string[], language: string): string =>
  filled(inLanguage(INCIDENT_TEXTS, language).summary[name], values);
