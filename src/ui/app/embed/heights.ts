/**
 * Computes an embedded lab's preferred height. It depends on width and content but never on the frame's height, which prevents resize
 * loops.
 */
import { FIRST_CLUSTER, type ClusterSpec } from '#spec';
import { LEGEND_PX, naturalLayout, PHONE_PX, TILE_PX, type RowNeeds } from '../../features/cluster/map/layout.ts';
import { zoomOf } from '../../components/styles/zoom-of.ts';

/** Preferred heights of the regions that have their own scrollbar. The lesson's height is fixed, so that its footer doesn't move. */
export const WANTED_PX = {
  view: 460,
  panel: 360,
  panelBelow: 220,
  terminal: 320,
  terminalBelow: 200,
  sixRows: 154,
  lesson: 600,
  elsewhere: 380,
} as const;
const MAP = { mostPx: 900, headlinePx: 38 };
const NODE = { hasServer: false, hasEtcd: false, loops: 0, fronts: 0, agents: 3, mayHavePods: true, podLines: () => 0, hasVersions: false };

/** Describes the rows of machines that the map would have for this spec, as input for the map's layout. */
export function rowsOf(shape: Partial<ClusterSpec>): RowNeeds[] {
  const { topology, controlPlanes = 1, etcdMembers = 3, workers = 1, hosts = [] } = { ...FIRST_CLUSTER, ...shape };
  const isExternal = topology === 'external';
  // Reserve room for the cluster that will be installed on the blank machines, so that the frame doesn't have to grow later.
  if (controlPlanes === 0) return rowsOf({ controlPlanes: 1, workers: Math.max(0, hosts.length - 1) });
  const rows: RowNeeds[] = [
    { ...NODE, role: 'control-plane', machines: controlPlanes, hasServer: true, loops: 2, hasEtcd: !isExternal },
    { ...NODE, role: 'etcd', machines: isExternal ? etcdMembers : 0, hasEtcd: true, agents: 0 },
    { ...NODE, role: 'worker', machines: workers },
    { ...NODE, role: 'host', machines: hosts.length, agents: 0 },
  ];
  return rows.filter(({ machines }) => machines > 0);
}

/** Returns the height at which the map's tiles have two lines, or one on a narrow map, where they're stacked. */
export function mapHeightPx(shape: Partial<ClusterSpec>, width: number): number {
  const tilePx = width < PHONE_PX ? TILE_PX.dense + 1 : TILE_PX.twoLines;
  const { heightPx } = naturalLayout(width, rowsOf(shape), { hasVisitors: true, hasSeats: true, hasLogs: width >= PHONE_PX }, tilePx);
  return Math.min(MAP.mostPx, heightPx) + LEGEND_PX + MAP.headlinePx + 2;
}

/** Publishes the preferred height as the document's `data-height`. serve-parent.svelte.ts sends it to the host. */
export function reportHeight(px: number): void {
  document.documentElement.dataset['height'] = String(Math.ceil(px * zoomOf(document.body)));
}
