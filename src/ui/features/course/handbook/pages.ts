/** The handbook's pages and texts in the page's language. All languages load together, and only with the handbook. */
import { HANDBOOK_CHAPTER } from '#texts/en/handbook-chapter.ts';
import { HANDBOOK_REFERENCE } from '#texts/en/handbook-reference.ts';
import { HANDBOOK_TEXTS } from '#texts/en/handbook.ts';
import { helpTexts } from '#texts/en/help.ts';
import { inActiveLanguage } from '#texts/languages.ts';
import type { HandbookBlock, PageTexts } from '#texts/handbook-pages.ts';

export type Pages = Readonly<Record<string, PageTexts>>;

/** The pages about Kubernetes and the map in reading order, without the glossary. */
export const activePages = (): Pages => ({
  ...inActiveLanguage<Pages>(HANDBOOK_CHAPTER, 'handbookChapter'),
  ...inActiveLanguage<Pages>(HANDBOOK_REFERENCE, 'handbookReference'),
});

/** The pages about the lab itself. */
export function labPages(): Pages {
  const { title, what, madeBy, about, keysTitle, keyGroups, keys } = helpTexts();
  const { regions, arrows, enter, escape, zoom, ...typing } = keys;
  const pairsOf = (shortcuts: readonly { key: string; does: string }[]): HandbookBlock => ({
    pairs: shortcuts.map(({ key, does }) => [key, does]),
  });
  return {
    keys: {
      title: keysTitle,
      sections: {
        page: [keyGroups.page, pairsOf([regions, arrows, enter, escape, zoom])],
        typing: [keyGroups.typing, pairsOf(Object.values(typing))],
      },
    },
    about: { title: about.title, sections: { simulation: [title, what], sources: [about.sources, madeBy] } },
  };
}

export const handbookTexts = (): typeof HANDBOOK_TEXTS.en => inActiveLanguage(HANDBOOK_TEXTS, 'handbook');

/** Returns every text of a block, including its inline markup. */
export function stringsOf(block: HandbookBlock): readonly string[] {
  if (typeof block === 'string') return [block];
  if ('pairs' in block) return block.pairs.map(([name, says]) => `${name}: ${says}`);
  return 'figure' in block ? [block.caption] : Object.values<string | readonly (string | readonly string[])[]>(block).flat(2);
}
