/** The glossary in the page's language, and the addresses of the official docs. */
import { GLOSSARY, type Definition } from '#texts/en/glossary.ts';
import { inActiveLanguage } from '#texts/languages.ts';
import type { TermId } from './terms.ts';

export type Glossary = Readonly<Record<TermId, Definition>>;

export const activeGlossary = (): Glossary => inActiveLanguage<Glossary>(GLOSSARY, 'glossary');

export const docsUrl = (docs: string): string => new URL(docs, 'https://kubernetes.io/docs/').href;

/** A term as a heading. Names that are spelled in lowercase, such as kubelet, stay that way. */
export function headingOf([[name]]: Definition): string {
  return /^(kube|etcd|iptables|metrics-|resourceV)/.test(name) ? name : name.charAt(0).toUpperCase() + name.slice(1);
}
