/** The commands that describe the server and the user's access: api-resources, api-versions, cluster-info and auth. */
import type { Service } from '#api';
import { alignTabs } from '#stdlib';
import { allNamespacesFlag, defineFlag, outputFlags } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { apiVersionOfResource, groupResource, type ApiResource } from '../discovery.ts';
import { CommandError, SilentExit, UsageError } from '../errors.ts';
import { dumpCluster, dumpFlags } from './cluster-dump.ts';
import { listPermissions } from './can-i-list.ts';
import { goText } from '#stdlib/template';
import { objectPrinter, unknownFormat } from '../printers/output.ts';
import { tableLayout } from '../printers/layouts.ts';
import { reconcileFlags, runReconcile } from './reconcile.ts';

/** Builds an APIResourceList, with its fields in the order in which the real `-o json` prints them. */
const resourceList = (resources: readonly ApiResource[]): object => ({
  kind: 'APIResourceList',
  apiVersion: 'v1',
  groupVersion: '',
  resources:
    resources.length === 0
      ? null
      : resources.map(({ plural, singular, scope, group, version, kind, verbs, shortNames, categories }) => ({
          name: plural,
          singularName: singular,
          namespaced: scope === 'Namespaced',
          ...(group && { group }),
          version,
          kind,
          verbs,
          ...(shortNames.length > 0 && { shortNames }),
          ...(categories.length > 0 && { categories }),
        })),
});

async function runApiResources({ session, flags }: Invocation): Promise<void> {
  const output = flags.text('output');
  const isObject = !['', 'wide', 'name'].includes(output);
  if (isObject && !session.release.has('apiResourcesAsObject')) throw new CommandError(`--output ${output} is not available`);
  if (isObject && output !== 'json' && output !== 'yaml' && !session.writeKyaml)
    throw unknownFormat(session, output, 'json,name,wide,yaml');
  if (!['', 'name', 'kind'].includes(flags.text('sort-by'))) throw new CommandError('--sort-by accepts only name or kind');
  const verbs = flags.list('verbs');
  const all = await (flags.on('cached') ? session.discovery.cachedResources() : session.discovery.resources());
  // List only a resource's preferred version, which comes first in discovery.
  const isPreferred = ({ group, plural }: (typeof all)[number], at: number): boolean =>
    all.findIndex((other) => other.group === group && other.plural === plural) === at;
  const resources = all.filter(
    (resource, at) =>
      isPreferred(resource, at) &&
      resource.verbs.length > 0 &&
      (!flags.given('namespaced') || (resource.scope === 'Namespaced') === flags.on('namespaced')) &&
      (!flags.given('api-group') || resource.group === flags.text('api-group')) &&
      verbs.every((verb) => resource.verbs.includes(verb)) &&
      flags.list('categories').every((category) => resource.categories.includes(category)),
  );
  const sorted = [...resources].sort((a, b) => {
    const key = ({ group, plural, kind }: (typeof resources)[number]): string =>
      flags.text('sort-by') === 'name' ? plural : flags.text('sort-by') === 'kind' ? kind : `${group}\0${plural}`;
    return key(a) < key(b) ? -1 : 1;
  });
  if (output === 'json') return session.out(`${JSON.stringify(resourceList(sorted), null, 4)}\n`);
  if (isObject) return session.out(objectPrinter(session, flags, false)!.text(resourceList(sorted) as never));
  if (flags.text('output') === 'name') return session.out(sorted.map((resource) => `${groupResource(resource)}\n`).join(''));
  const wide = flags.text('output') === 'wide';
  const rows = sorted.map((resource) =>
    [
      resource.plural,
      resource.shortNames.join(','),
      apiVersionOfResource(resource),
      String(resource.scope === 'Namespaced'),
      resource.kind,
      ...(wide ? [resource.verbs.join(','), resource.categories.join(',')] : []),
    ].join('\t'),
  );
  if (!flags.on('no-headers'))
    rows.unshift(['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND', ...(wide ? ['VERBS', 'CATEGORIES'] : [])].join('\t'));
  await session.out(`${alignTabs(rows.join('\n'), tableLayout)}\n`);
}

async function runClusterInfo({ session }: Invocation): Promise<void> {
  const services = await session.json<{ items: Service[] }>({
    method: 'GET',
    path: '/api/v1/namespaces/kube-system/services',
    query: { labelSelector: 'kubernetes.io/cluster-service=true' },
    accept: 'application/json, */*',
  });
  const { server } = session.config;
  await session.out(`Kubernetes control plane is running at ${server}\n`);
  for (const { metadata, spec } of services.items) {
    const name = metadata.labels?.['kubernetes.io/name'] ?? metadata.name;
    const port = spec?.ports?.[0]?.name;
    await session.out(
      `${name} is running at ${server}/api/v1/namespaces/${metadata.namespace ?? ''}/services/${metadata.name}${port ? `:${port}` : ''}/proxy\n`,
    );
  }
  await session.out("\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n");
}

async function runCanI(invocation: Invocation): Promise<void> {
  const { session, flags, args, path } = invocation;
  if (flags.on('list')) {
    if (args.length > 0) throw new UsageError('list option must be specified with no arguments', path);
    return listPermissions(invocation);
  }
  const [verb, what, name] = args;
  if (verb === undefined || what === undefined || args.length > 3)
    throw new CommandError(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  let spec: object;
  if (what.startsWith('/')) spec = { nonResourceAttributes: { path: what, verb } };
  else {
    const [word = '', resourceName = name ?? ''] = what.split('/');
    const known =
      word === '*'
        ? undefined
        : await session.discovery.resourceOf(word).catch(async (error: unknown) => {
            await session.err(`Warning: the server doesn't have a resource type '${word}'\n\n`);
            if (!(error instanceof Error)) throw error;
            return undefined;
          });
    const clusterScoped = known?.scope === 'Cluster';
    if (clusterScoped)
      await session.err(
        `Warning: resource '${known.plural}' is not namespace scoped${known.group ? ` in group '${known.group}'` : ''}\n\n`,
      );
    const namespace = flags.on('all-namespaces') || clusterScoped ? '' : session.namespace;
    spec = {
      resourceAttributes: {
        ...(known?.group ? { group: known.group } : word === '*' ? { group: '*' } : {}),
        ...(resourceName && { name: resourceName }),
        ...(namespace && { namespace }),
        resource: known?.plural ?? word,
        ...(flags.text('subresource') && { subresource: flags.text('subresource') }),
        verb,
      },
    };
  }
  const review = await session.json<{ status: { allowed: boolean; reason?: string; evaluationError?: string } }>({
    method: 'POST',
    path: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
    contentType: 'application/json',
    body: {
      kind: 'SelfSubjectAccessReview',
      apiVersion: 'authorization.k8s.io/v1',
      metadata: { creationTimestamp: null },
      spec,
      status: { allowed: false },
    },
  });
  if (!flags.on('quiet'))
    await session.out(
      `${review.status.allowed ? 'yes' : 'no'}${review.status.reason && !review.status.allowed ? ` - ${review.status.reason}` : ''}\n`,
    );
  if (!review.status.allowed) throw new SilentExit(1);
}

async function runWhoami({ session, flags }: Invocation): Promise<void> {
  const review = await session.json<{
    status: { userInfo: { username?: string; uid?: string; groups?: string[]; extra?: Record<string, string[]> } };
  }>({
    method: 'POST',
    path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    contentType: 'application/json',
    body: {
      kind: 'SelfSubjectReview',
      apiVersion: 'authentication.k8s.io/v1',
      metadata: { creationTimestamp: null },
      status: { userInfo: {} },
    },
  });
  const printer = objectPrinter(session, flags, false);
  if (printer) return session.out(printer.text(review as never));
  const { username, uid, groups, extra } = review.status.userInfo;
  const rows = [
    'ATTRIBUTE\tVALUE',
    ...(username ? [`Username\t${username}`] : []),
    ...(uid ? [`UID\t${uid}`] : []),
    ...(groups?.length ? [`Groups\t${goText(groups)}`] : []),
    ...Object.entries(extra ?? {})
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, value]) => `Extra: ${key}\t${goText(value)}`),
  ];
  await session.out(`${alignTabs(rows.join('\n'), tableLayout)}\n`);
}

export const apiResources: Command = {
  name: 'api-resources',
  short: 'List the resource types that the cluster serves, with their short names',
  completes: 'none',
  flags: [
    defineFlag('namespaced', 'bool', 'Pass true for only namespaced types, or false for only cluster-scoped ones.', { initial: 'true' }),
    defineFlag('api-group', 'string', 'Show only this API group, such as apps.'),
    defineFlag('verbs', 'list', 'Show only types that allow all these verbs, such as list,delete.'),
    defineFlag('categories', 'list', 'Show only types that are in all these categories, such as all.'),
    defineFlag('output', 'string', 'Output format. One of: (wide, name).', {
      short: 'o',
      changes: { apiResourcesAsObject: { help: 'Output format. One of: (json, yaml, name, wide).' } },
    }),
    { ...outputFlags.find(({ name }) => name === 'show-managed-fields')!, since: 'apiResourcesAsObject' },
    defineFlag('no-headers', 'bool', 'Leave out the row of column names.'),
    defineFlag('sort-by', 'string', 'Order the rows by name or by kind.'),
    defineFlag('cached', 'bool', "Reuse kubectl's discovery cache instead of asking the API server again."),
  ],
  async run(invocation) {
    await runApiResources(invocation);
    if (!invocation.flags.on('cached')) await invocation.session.discovery.requireComplete();
  },
};
export const apiVersions: Command = {
  name: 'api-versions',
  short: "List the values that a manifest's apiVersion can have in this cluster",
  completes: 'none',
  run: async ({ session }) =>
    session.out(
      [...(await session.discovery.groupVersions())]
        .sort()
        .map((text) => `${text}\n`)
        .join(''),
    ),
};
export const clusterInfo: Command = {
  name: 'cluster-info',
  short: "Show the URLs of the control plane and the cluster's services",
  group: 'Cluster Management Commands',
  completes: 'none',
  commands: [
    {
      name: 'dump',
      short: 'Print nodes, workloads, events and logs together',
      usage: '[flags] [options]',
      completes: 'none',
      flags: dumpFlags,
      run: dumpCluster,
    },
  ],
  run: runClusterInfo,
};
export const auth: Command = {
  name: 'auth',
  short: "Find out who you are and what you're allowed to do",
  group: 'Troubleshooting and Debugging Commands',
  usage: '[flags] [options]',
  commands: [
    {
      name: 'can-i',
      short: 'Ask the API server whether you have a permission',
      usage: 'VERB [TYPE | TYPE/NAME | NONRESOURCEURL] [options]',
      completes: 'none',
      flags: [
        allNamespacesFlag,
        defineFlag('quiet', 'bool', 'Print nothing. The exit code is 0 for yes and 1 for no.', { short: 'q' }),
        defineFlag('subresource', 'string', 'Ask about this subresource, such as log for pods.'),
        defineFlag('list', 'bool', 'Show all your permissions in the namespace.'),
        defineFlag('no-headers', 'bool', 'With --list, leave out the row of column names.'),
      ],
      run: runCanI,
    },
    {
      name: 'reconcile',
      short: "Add the rules and subjects of RBAC manifests to the cluster's roles and bindings",
      usage: '-f FILENAME [options]',
      completes: 'none',
      flags: reconcileFlags,
      run: runReconcile,
    },
    {
      name: 'whoami',
      short: 'Show the user name and groups that the API server sees for you',
      completes: 'none',
      flags: outputFlags,
      run: runWhoami,
    },
  ],
};
