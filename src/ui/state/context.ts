/** The stores that all components of a page share. They're passed through Svelte's context, so that two labs can run side by side. */
import { createContext, type Component } from 'svelte';
import type { Lab, LabOptions } from '#lab';
import type { ValueStore } from '#lessons';
import type { ClusterSpec } from '#spec';
import type { PageParameters } from './parameters.ts';
import type { LabView } from './lab/lab-view.svelte.ts';
import type { Messages } from './lab/messages.svelte.ts';
import type { RequestTrace } from './lab/request-trace.svelte.ts';
import type { Preferences } from './preferences/preferences.svelte.ts';
import type { Spotlight } from './spotlight.svelte.ts';
import type { Startup } from './startup.svelte.ts';
import type { StorageStatus } from './storage-status.svelte.ts';
import type { Terminals } from './terminals/terminals.svelte.ts';
import type { Router } from './router/router.svelte.ts';
import type { AddressBar } from './router/address-bar.svelte.ts';
import type { Layout } from './layout.svelte.ts';
import type { Learning } from './learning.svelte.ts';
import type { Workbench } from './workbench.svelte.ts';
import type { Comparing } from './comparing.svelte.ts';
import type { Downloads } from './downloads/downloads.svelte.ts';
import type { RecoveredFiles } from './device/recovered-files.svelte.ts';

/** Creates a lab for each spec. With `from`, each one starts from that snapshot instead. */
export type OpenExtraLabs = (specs: readonly Partial<ClusterSpec>[], from?: LabOptions['from']) => Promise<readonly Lab[]>;

export interface PanelEntry {
  /** The panel's name in URLs, as in `#map/faults`. */
  readonly name: string;
  readonly title: () => string;
  readonly load: () => Promise<{ default: Component }>;
}

/** The page's stores, which live as long as the page. */
export interface Views {
  readonly lab: LabView;
  readonly router: Router;
  readonly addressBar: AddressBar;
  readonly layout: Layout;
  readonly learning: Learning;
  readonly workbench: Workbench;
  readonly comparing: Comparing;
  readonly preferences: Preferences;
  readonly startup: Startup;
  readonly storage: StorageStatus;
  readonly recovered: RecoveredFiles;
  /** Holds the snapshots from before unfinished commands. */
  readonly commandSnapshots?: ValueStore | undefined;
  readonly downloads: Downloads;
  readonly trace: RequestTrace;
  readonly spotlight: Spotlight;
  readonly messages: Messages;
  readonly terminals: Readonly<Terminals>;
  readonly parameters: PageParameters;
  readonly panels: readonly PanelEntry[];
  /** Opens extra, unsaved labs that share one clock. It's undefined if the page can't create them. */
  readonly openLab?: OpenExtraLabs;
}

export const [getViews, setViews] = createContext<Views>();
