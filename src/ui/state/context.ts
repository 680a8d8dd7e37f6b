/** What every component of one page shares, handed down by Svelte's context, so that two labs can live side by side. */
import { createContext, type Component } from 'svelte';
import type { ClusterSpec, Lab, LabOptions } from '#lab';
import type { Language } from '../i18n/languages.ts';
import type { PageParameters } from './parameters.ts';
import type { LabView } from './lab/lab-view.svelte.ts';
import type { Messages } from './lab/messages.svelte.ts';
import type { PageView } from './page-view.svelte.ts';
import type { RequestTrace } from './lab/request-trace.svelte.ts';
import type { Preferences } from './preferences/preferences.svelte.ts';
import type { Startup } from './startup.svelte.ts';
import type { StorageStatus } from './storage-status.svelte.ts';
import type { Terminals } from './terminals/terminals.svelte.ts';

/** Makes a lab of each spec. With `from`, each one starts from that snapshot instead. */
export type OpenAside = (specs: readonly Partial<ClusterSpec>[], from?: LabOptions['from']) => Promise<readonly Lab[]>;

export interface PanelEntry {
  /** URLs use this name, as in `#map/faults`. */
  readonly name: string;
  readonly title: Readonly<Record<Language, string>>;
  readonly load: () => Promise<{ default: Component }>;
}

/** The views of one page. */
export interface Views {
  readonly lab: LabView;
  readonly page: PageView;
  readonly preferences: Preferences;
  readonly startup: Startup;
  readonly storage: StorageStatus;
  readonly trace: RequestTrace;
  readonly messages: Messages;
  readonly terminals: Terminals;
  readonly parameters: PageParameters;
  readonly panels: readonly PanelEntry[];
  /** Labs on one clock beside the reader's own, stored nowhere; undefined where the page cannot make them. */
  readonly openLab?: OpenAside;
}

/** Reads and sets the views of the component tree one stands in. */
export const [getViews, setViews] = createContext<Views>();
