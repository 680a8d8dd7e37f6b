/** A page of the course's site. It comes from a Markdown file, or from a scenario. */
import type { Attributes } from './html.ts';
import type { MarkerReader } from './markdown/code.ts';

export interface Page {
  /** A Markdown file's path in the course, which gives the page its URL. No two pages share one, and the file doesn't have to exist. */
  readonly path: string;
  /** The file that relative links start from, if it isn't `path`. */
  readonly source?: string;
  readonly title: string;
  /** The heading in the contents. Neighbors with the same one are listed together. */
  readonly group?: string;
  /** Replaces both in the contents. A scenario with one page is listed by its own title, under that of its course. */
  readonly entry?: { readonly title: string; readonly group: string } | undefined;
  /** The Markdown. */
  readonly text: string;
  /** Attributes of the page's `<main>`, such as `data-scenario`. Turning a page replaces that element. */
  readonly attributes?: Attributes;
  readonly readMarker?: MarkerReader;
  /** Whether the contents and the Next links leave it out. Links still reach it. */
  readonly isUnlisted?: boolean;
  /** Why only the preview shows this page. */
  readonly whyWithheld?: string;
}
