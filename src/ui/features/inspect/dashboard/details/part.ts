/** Defines a section of an object's page. To add one, write a component and list it in index.ts. */
import type { Component } from 'svelte';
import type { ShownObject } from '../context.ts';

export interface DetailPart {
  title(): string;
  readonly place: 'main' | 'side';
  readonly kinds: readonly string[] | 'all';
  load(): Promise<{ default: Component<{ shown: ShownObject }> }>;
  /** Whether the section applies to this object. */
  isFor?(shown: ShownObject): boolean;
  /** A short note that is shown beside the title. */
  note?(shown: ShownObject): string;
}
