/** Gives an editor its look: the style sheet for its shadow root, and a class for each kind of token. */
import { syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { tagHighlighter, tags } from '@lezer/highlight';
import styles from './editor.css?inline';

export function adoptStyles(root: ShadowRoot): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);
  root.adoptedStyleSheets = [sheet];
}

export const tokenClasses = (): Extension =>
  syntaxHighlighting(
    tagHighlighter([
      { tag: [tags.propertyName, tags.keyword], class: 'key' },
      { tag: [tags.labelName, tags.typeName], class: 'reference' },
      { tag: tags.string, class: 'string' },
      { tag: [tags.comment, tags.meta], class: 'comment' },
    ]),
  );
