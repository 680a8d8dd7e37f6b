/** What the search finds besides objects: kinds, and machines on the map. */
import { dashboardTexts } from '../../../i18n/en/dashboard.ts';
import type { PageView } from '../../../state/page-view.svelte.ts';
import { severalOf, type Resource } from './resources.ts';

/** Something that was found, and the way to it. */
export interface Found {
  readonly title: string;
  readonly about: string;
  readonly go: () => void;
}

/** Kinds lead to their lists, machines to the map. */
export function placesOf(page: PageView, resources: readonly Resource[], machines: readonly string[]): readonly Found[] {
  const openMachine = (machine: string): void => {
    page.go('map');
    page.select({ kind: 'machine', machine });
  };
  return [
    ...resources.map(({ kind, plural }) => ({
      title: severalOf(kind),
      about: dashboardTexts().search.kind,
      go: () => page.showKind(plural),
    })),
    ...machines.map((name) => ({ title: name, about: dashboardTexts().search.machine, go: () => openMachine(name) })),
  ];
}
