/** A part of an object's page. A new one is a component and a line in the index. */
import type { Component } from 'svelte';
import type { ShownObject } from '../context.ts';

/** Where it stands, and for which kinds. */
export interface DetailPart {
  /** In the reader's language. */
  title(): string;
  readonly place: 'main' | 'side';
  readonly kinds: readonly string[] | 'all';
  load(): Promise<{ default: Component<{ shown: ShownObject }> }>;
  /** False where it has nothing to say of this object. */
  isFor?(shown: ShownObject): boolean;
  /** A few words beside the title. */
  note?(shown: ShownObject): string;
}
