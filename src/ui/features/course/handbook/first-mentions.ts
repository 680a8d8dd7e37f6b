/** Finds the first mention of each component in a handbook section, which is drawn as a chip. Pure. */
import type { HandbookBlock } from '#texts/handbook-pages.ts';
import { splitMarkup } from '#texts/markup.ts';
import type { ComponentKind } from '../../../components/component-kinds.ts';
import type { Glossary } from '../../inspect/glossary/glossary.ts';
import { formsOf, splitAtTerms } from '../../inspect/glossary/term-marks.ts';
import { COMPONENT_TERMS, type TermId } from '../../inspect/glossary/terms.ts';

/** A piece of a text. It's a component's name if it has a `kind`, and otherwise may have markup. */
interface Piece {
  readonly text: string;
  readonly kind?: ComponentKind | undefined;
}

export type Mentions = ReadonlyMap<string, readonly Piece[]>;

/** A block's running text. A figure has icons of its own. */
function proseOf(block: HandbookBlock): readonly string[] {
  if (typeof block === 'string') return [block];
  return 'figure' in block || 'table' in block ? [] : Object.values<string | readonly (string | readonly string[])[]>(block).flat(2);
}

/** Returns the pieces of each text that has a first mention, keyed by that text. */
export function firstMentions(blocks: readonly HandbookBlock[], glossary: Glossary): Mentions {
  const forms = formsOf(glossary);
  const seen = new Set<TermId>();
  function isFirst(term: TermId): boolean {
    if (seen.has(term) || !COMPONENT_TERMS[term]) return false;
    seen.add(term);
    return true;
  }
  function piecesOf(part: string): Piece[] {
    if (part.startsWith('`')) return [{ text: part }];
    if (!part.startsWith('**'))
      return splitAtTerms(part, forms, isFirst).map(({ text, term }) => ({ text: text.join(''), kind: term && COMPONENT_TERMS[term] }));
    // A bold name becomes a chip, but a bold sentence stays in one piece.
    const name = part.slice(2, -2);
    const term = forms.get(name);
    return [term && isFirst(term) ? { text: name, kind: COMPONENT_TERMS[term] } : { text: part }];
  }
  const all = blocks.flatMap(proseOf).map((text) => [text, splitMarkup(text).flatMap(piecesOf)] as const);
  return new Map(all.filter(([, pieces]) => pieces.some(({ kind }) => kind)));
}
