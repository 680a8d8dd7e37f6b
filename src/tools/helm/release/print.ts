/** Prints a revision's status, as `helm status`, `helm install` and `helm upgrade` do (pkg/cmd/status.go). */
import { writeYaml } from '#stdlib/yaml';
import type { Values } from '../chart/chart.ts';
import { formatManifest } from '../chart/manifests.ts';
import type { Invocation } from '../command.ts';
import { printOutput } from '../output.ts';
import { computedValues, DRY_RUN_DESCRIPTION, releaseJson, type Release } from './record.ts';
import { ansicTime } from './time.ts';

/** The optional parts of the status. */
export interface StatusOptions {
  readonly showsChart?: boolean;
  /** Adds the values, the hooks and the manifest. */
  readonly showsSources?: boolean;
  readonly hidesNotes?: boolean;
  /** The tables of the release's objects. */
  readonly resources?: string;
}

/** Returns the user's values for printing, or null if there are none, as Helm prints it. */
export const suppliedValues = ({ config }: Release): Values | null => (Object.keys(config).length > 0 ? config : null);

/** The hooks' manifests, each under the name of its template. */
export const hooksText = ({ hooks }: Release): string => hooks.map(formatManifest).join('');

function testLines({ hooks }: Release): string[] {
  const tests = hooks.filter(({ events }) => events.includes('test'));
  if (tests.length === 0) return ['TEST SUITE: None'];
  return tests
    .filter(({ last_run }) => last_run.started_at)
    .flatMap(({ name, last_run }) => [
      `TEST SUITE:     ${name}`,
      `Last Started:   ${ansicTime(last_run.started_at)}`,
      `Last Completed: ${ansicTime(last_run.completed_at)}`,
      `Phase:          ${last_run.phase}`,
    ]);
}

export function statusText(release: Release, options: StatusOptions): string {
  const { name, namespace, version, info, chart, manifest } = release;
  const { metadata } = chart;
  const lines = [`NAME: ${name}`, `LAST DEPLOYED: ${ansicTime(info.last_deployed)}`, `NAMESPACE: ${namespace}`];
  lines.push(`STATUS: ${info.status}`, `REVISION: ${version}`);
  if (options.showsChart)
    lines.push(`CHART: ${metadata.name}`, `VERSION: ${metadata.version}`, `APP_VERSION: ${metadata.appVersion ?? ''}`);
  lines.push(`DESCRIPTION: ${info.description}`);
  if (options.resources) lines.push('RESOURCES:', options.resources);
  lines.push(...testLines(release));
  if (options.showsSources) {
    const supplied = info.status.startsWith('pending-') ? release.config : suppliedValues(release);
    lines.push('USER-SUPPLIED VALUES:', writeYaml(supplied), 'COMPUTED VALUES:', writeYaml(computedValues(release)));
  }
  if (options.showsSources || info.description === DRY_RUN_DESCRIPTION) lines.push(`HOOKS:\n${hooksText(release)}MANIFEST:`, manifest);
  if (!options.hidesNotes && info.notes) lines.push('NOTES:', info.notes.trim());
  return `${lines.join('\n')}\n`;
}

/** Returns the options for printing a release's status after a command has changed or tested it. */
export const resultOptions = ({ flags, settings }: Invocation): StatusOptions => ({
  showsSources: settings.HELM_DEBUG,
  hidesNotes: flags.on('hide-notes'),
});

/** Prints the result of an install or an upgrade in the format of `--output`. */
export const printResult = (invocation: Invocation, release: Release): Promise<void> =>
  printOutput(invocation, releaseJson(release), () => statusText(release, resultOptions(invocation)));
