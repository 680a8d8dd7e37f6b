/** Reads a lesson's cluster spec, and rejects one that the lab can't build. */
import { completeSpec, DEFAULT_SPEC, REMOVED_FIELDS, whySpecInvalid, type ClusterSpec } from '#spec';
import type { Field } from './fields.ts';

const SPEC = [
  'kubernetesVersion',
  'profile',
  'topology',
  'controlPlanes',
  'workers',
  'hosts',
  'etcdMembers',
  'addons',
  'zones',
  'seed',
  'proxyMode',
  'cloudProvider',
  'etcd',
  'extraArgs',
] as const;

/** Returns the spec in the form that `lab.reset` takes. */
export function readCluster(field: Field): Partial<ClusterSpec> {
  for (const [name, value] of field.entries()) if (REMOVED_FIELDS.has(name)) value.fail(`${name}: ${REMOVED_FIELDS.get(name)}`);
  const fields = field.fields<string>(...SPEC);
  for (const addon of fields.addons?.list() ?? []) addon.text();
  for (const setting of Object.values(fields.etcd?.fields(...Object.keys(DEFAULT_SPEC.etcd)) ?? {})) setting?.number(1);
  const flagsOf = (flags: Field) => Object.fromEntries(flags.entries().map(([name, value]) => [name, value.text()]));
  const extraArgs = fields.extraArgs?.entries().map(([component, flags]) => [component, flagsOf(flags)] as const);
  const spec = {
    ...(field.data() as Partial<ClusterSpec>),
    // Read the version as text, because YAML parses an unquoted version as a number.
    ...(fields.kubernetesVersion && { kubernetesVersion: fields.kubernetesVersion.text() }),
    ...(extraArgs && { extraArgs: Object.fromEntries(extraArgs) }),
  };
  const [wrong] = whySpecInvalid(completeSpec(spec));
  return wrong === undefined ? spec : (fields[wrong.split(':')[0]!] ?? field).fail(`there can be no such cluster: ${wrong}`);
}
