// Warnings about overlapping file paths in a ConfigMap, Secret, downward API or projected volume (api/pod/warnings.go).
import type { Volume } from '../types.ts';

interface VolumeFile {
  readonly path: string;
  /** The part of a projected volume that the file comes from. */
  readonly source?: string | undefined;
}

/** The most files to compare in one volume. Comparing all pairs of a longer list is slow, and would produce too many warnings to read. */
const MAX_COMPARED_FILES = 200;

const filesOf = (items: readonly { path: string }[] | undefined, source?: string): VolumeFile[] =>
  (items ?? []).map(({ path }) => ({ path: path.replace(/\/$/, ''), source }));

const shown = ({ path, source }: VolumeFile): string => JSON.stringify(path) + (source ? ` (${source})` : '');

function overlaps(start: string, all: readonly VolumeFile[]): string[] {
  const files = all.slice(0, MAX_COMPARED_FILES);
  return files.flatMap((file, index) =>
    files
      .slice(0, index)
      .filter(({ path }) => `${path}/`.startsWith(`${file.path}/`) || file.path.startsWith(`${path}/`))
      .map((earlier) => `${start}: overlapping paths: ${shown(file)} with ${shown(earlier)}`),
  );
}

/** Returns the texts for Warning headers about one volume of a pod. */
export function volumePathWarnings({ name, configMap, secret, downwardAPI, projected }: Volume): string[] {
  const start = `volume ${JSON.stringify(name)}`;
  if (configMap) return overlaps(`${start} (ConfigMap "${configMap.name ?? ''}")`, filesOf(configMap.items));
  if (secret) return overlaps(`${start} (Secret "${secret.secretName ?? ''}")`, filesOf(secret.items));
  if (downwardAPI) return overlaps(`${start} (DownwardAPI)`, filesOf(downwardAPI.items));
  const sources = projected?.sources ?? [];
  const files = sources.flatMap(({ configMap, secret, downwardAPI, serviceAccountToken: token }) => [
    ...filesOf(configMap?.items, `ConfigMap "${configMap?.name ?? ''}"`),
    ...filesOf(secret?.items, `Secret "${secret?.name ?? ''}"`),
    ...filesOf(downwardAPI?.items, 'DownwardAPI'),
    ...filesOf(token && [token], 'ServiceAccountToken'),
  ]);
  const hasEmptySource = sources.some((source) => Object.keys(source).length === 0);
  return [...(hasEmptySource ? [`${start} (Projected) has no sources provided`] : []), ...overlaps(`${start} (Projected)`, files)];
}
