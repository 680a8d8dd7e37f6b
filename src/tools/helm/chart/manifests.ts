/** Splits rendered templates into manifests and hooks, and sorts them in the order of installation, as Helm's `pkg/release/v1/util` does. */
import type { Process } from '#host';
import { baseName } from '#shell';
import { decodeYaml, STRING_MAP, type GoType } from './decode.ts';
import { wrapErrors } from '../errors.ts';
import { logLine } from '../log.ts';
import type { Warn } from './warnings.ts';

/** When a hook runs. */
export type HookEvent = `${'pre' | 'post'}-${'install' | 'delete' | 'upgrade' | 'rollback'}` | 'test';

/** A hook, in the JSON shape of Helm's release record. A time is empty or missing until the hook has run. */
export interface Hook {
  readonly name: string;
  readonly kind: string;
  readonly path: string;
  readonly manifest: string;
  readonly events: readonly HookEvent[];
  readonly last_run: { readonly started_at?: string; readonly completed_at?: string; readonly phase: string };
  readonly weight?: number;
  readonly delete_policies?: readonly string[];
  readonly output_log_policies?: readonly string[];
}

/** One YAML document and the template that it came from. */
export interface Manifest {
  readonly path: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly manifest: string;
}

const INSTALL_ORDER = `PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy PodDisruptionBudget
  ServiceAccount Secret SecretList ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole
  ClusterRoleList ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList Service DaemonSet Pod
  ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService
  MutatingWebhookConfiguration ValidatingWebhookConfiguration`.split(/\s+/);

/** Sorts by a list of kinds. Other kinds come last, in alphabetical order, and items of one kind keep their order. */
export function sortByKind<Item extends { readonly kind: string }>(items: readonly Item[], order: readonly string[]): Item[] {
  const rank = ({ kind }: Item): number => (order.includes(kind) ? order.indexOf(kind) : order.length);
  return items.toSorted((a, b) => rank(a) - rank(b) || Number(a.kind > b.kind) - Number(a.kind < b.kind));
}

/**
 * Splits a text into documents at each line that starts with `---`. Like Helm, it splits the raw text without parsing the YAML, and keeps
 * the white space at the end of the last document.
 */
export const splitManifests = (text: string): string[] =>
  text
    .trimStart()
    .split(/(?:^|\n)---\s*/)
    .map((part, at, all) => (at < all.length - 1 ? part.trim() : part.trimStart()))
    .filter(Boolean);

/** Returns a document as Helm prints it, under the name of its template. */
export const formatManifest = ({ path, manifest }: Pick<Manifest, 'path' | 'manifest'>): string => `---\n# Source: ${path}\n${manifest}\n`;

interface Head {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: { readonly name?: string; readonly annotations?: Readonly<Record<string, string>> };
}

const HEAD: GoType = {
  name: 'util.SimpleHead',
  fields: {
    apiVersion: 'string',
    kind: 'string',
    metadata: {
      name: 'struct { Name string "json:\\"name\\""; Annotations map[string]string "json:\\"annotations\\"" }',
      fields: { name: 'string', annotations: STRING_MAP },
    },
  },
};

const isHookEvent = (name: string): name is HookEvent => /^(?:(?:pre|post)-(?:install|delete|upgrade|rollback)|test)$/.test(name);

/** Builds a Hook from a manifest's annotations. Returns undefined if it names an unknown event, because Helm skips such a hook. */
function toHook({ path, kind, manifest }: Manifest, { name = '', annotations = {} }: NonNullable<Head['metadata']>): Hook | undefined {
  const listOf = (key: string): string[] | undefined => annotations[key]?.split(',').map((item) => item.trim().toLowerCase());
  const events = listOf('helm.sh/hook')!.map((event) => (event === 'test-success' ? 'test' : event));
  if (!events.every(isHookEvent)) return undefined;
  const weight = Number(/^[-+]?\d+$/.exec(annotations['helm.sh/hook-weight'] ?? '')?.[0] ?? 0);
  const [deletePolicies, logPolicies] = [listOf('helm.sh/hook-delete-policy'), listOf('helm.sh/hook-output-log-policy')];
  return {
    name,
    kind,
    path,
    manifest,
    events,
    last_run: { started_at: '', completed_at: '', phase: '' },
    ...(weight !== 0 && { weight }),
    ...(deletePolicies && { delete_policies: deletePolicies }),
    ...(logPolicies && { output_log_policies: logPolicies }),
  };
}

/** Returns the documents of the rendered templates in the order of installation. Throws HelmError if one isn't valid YAML. */
export async function sortManifests(
  process: Process,
  rendered: ReadonlyMap<string, string>,
  warn: Warn,
): Promise<{ manifests: Manifest[]; hooks: Hook[] }> {
  const manifests: Manifest[] = [];
  const hooks: Hook[] = [];
  for (const path of [...rendered.keys()].sort()) {
    if (baseName(path).startsWith('_')) continue;
    for (const text of splitManifests(rendered.get(path)!)) {
      await process.yield();
      const head: Head = wrapErrors(`YAML parse error on ${path}`, () => decodeYaml(text, HEAD)) ?? {};
      const manifest = { path, apiVersion: head.apiVersion ?? '', kind: head.kind ?? '', manifest: text };
      const events = head.metadata?.annotations?.['helm.sh/hook'];
      const hook = events === undefined ? undefined : toHook(manifest, head.metadata!);
      if (events === undefined) manifests.push(manifest);
      else if (hook) hooks.push(hook);
      else warn(logLine('INFO', 'skipping unknown hooks', { hookTypes: events }));
    }
  }
  return { manifests: sortByKind(manifests, INSTALL_ORDER), hooks: sortByKind(hooks, INSTALL_ORDER) };
}
