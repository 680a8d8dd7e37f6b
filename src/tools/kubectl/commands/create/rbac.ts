/** kubectl create role, clusterrole, rolebinding, clusterrolebinding. */
import type { KubeObject } from '#apimachinery';
import { FlagError } from '#stdlib';
import { defineFlag } from '../../common-flags.ts';
import type { Invocation } from '../../command.ts';
import { groupResource } from '../../discovery.ts';
import { CommandError, SilentExit } from '../../errors.ts';
import type { Session } from '../../session.ts';
import { generatedMetadata, generator, nameArgument } from './generate.ts';

const API = 'rbac.authorization.k8s.io/v1';

interface Rule {
  apiGroups: string[];
  resources: string[];
  resourceNames?: string[];
  verbs: string[];
}

const STANDARD_VERBS = '* bind create delete deletecollection escalate get impersonate list patch proxy update use watch'.split(' ');

const URL_VERBS = '* get post put delete patch head options'.split(' ');
const ROLES = ['roles.rbac.authorization.k8s.io', 'clusterroles.rbac.authorization.k8s.io'];
/** The RBAC verbs that apply only to certain resources. Those resources are accepted even if the API server doesn't serve them. */
const RESTRICTED_VERBS: ReadonlyMap<string, readonly string[]> = new Map([
  ['bind', ROLES],
  ['escalate', ROLES],
  ['impersonate', ['users', 'groups', 'serviceaccounts', 'userextras.authentication.k8s.io']],
  ['use', ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions']],
]);

/** Looks up `resource.group`, and checks that the verbs apply to it. */
async function resourceNamed(session: Session, word: string, verbs: readonly string[]): Promise<{ group: string; plural: string }> {
  const [plural = '', group = ''] = word.split(/\.(.*)/);
  if (plural === '') throw new CommandError('resource must be specified if apiGroup/subresource specified');
  if (plural === '*') return { group, plural };
  const served = await session.discovery.findResource(word);
  const resource = served ?? { group, plural };
  const unfit = verbs.find((verb) => RESTRICTED_VERBS.get(verb)?.includes(groupResource(resource)) === false);
  if (unfit) throw new CommandError(`can not perform '${unfit}' on '${resource.plural}' in group '${resource.group}'`);
  if (served || verbs.some((verb) => RESTRICTED_VERBS.has(verb))) return resource;
  await session.err(`the server doesn't have a resource type "${plural}"${group && ` in group "${group}"`}\n`);
  throw new SilentExit(1);
}

function urlRule(urls: readonly string[], verbs: readonly string[]): object {
  const unfit = verbs.find((verb) => !URL_VERBS.includes(verb));
  if (unfit) throw new CommandError(`invalid verb: '${unfit}' for nonResourceURL`);
  if (urls.some((url) => !/^(\/|\*$)/.test(url))) throw new CommandError('nonResourceURL should start with /');
  if (urls.some((url) => /\*./.test(url))) throw new CommandError("nonResourceURL only supports wildcard matches when '*' is at the end");
  return { nonResourceURLs: urls, verbs };
}

/** Builds a role's rules from --verb, --resource and --resource-name: one rule per API group, plus one for --non-resource-url. */
async function rulesOf({ flags, session }: Invocation, kind: string): Promise<object[]> {
  const distinct = (flag: string): string[] => [...new Set(flags.list(flag))];
  const orStar = (words: string[]): string[] => (words.includes('*') ? ['*'] : words);
  const [verbs, given] = [orStar(distinct('verb')), orStar(distinct('resource'))];
  const [urls, resourceNames] = [distinct('non-resource-url'), distinct('resource-name')];
  if (verbs.length === 0) throw new CommandError('at least one verb must be specified');
  if (given.length === 0 && urls.length === 0)
    throw new CommandError(`${kind === 'Role' ? 'at least one resource' : 'one of resource or nonResourceURL'} must be specified`);
  for (const verb of verbs)
    if (given.length > 0 && !STANDARD_VERBS.includes(verb)) await session.err(`Warning: '${verb}' is not a standard resource verb\n`);
  const rules: Rule[] = [];
  for (const text of given) {
    const [word = '', subresource] = text.split(/\/(.*)/);
    const resource = await resourceNamed(session, word, verbs);
    const name = subresource ? `${resource.plural}/${subresource}` : resource.plural;
    const same = rules.find(({ apiGroups }) => apiGroups[0] === resource.group);
    if (!same) rules.push({ apiGroups: [resource.group], resources: [name], ...(resourceNames.length && { resourceNames }), verbs });
    else if (!same.resources.includes(name)) same.resources.push(name);
  }
  rules.sort((a, b) => (a.apiGroups[0]! < b.apiGroups[0]! ? -1 : 1));
  return urls.length ? [...rules, urlRule(urls, verbs)] : rules;
}

const ruleFlags = [
  defineFlag('verb', 'list', 'The actions to allow, such as get,list,watch.'),
  defineFlag('resource', 'list', 'The types to allow them on, such as pods or deployments.apps.'),
  defineFlag('resource-name', 'array', 'Allow them only on the object with this name. You can repeat this flag.'),
];
const clusterRoleFlag = defineFlag('clusterrole', 'string', 'The ClusterRole whose permissions to grant.');
const subjectFlags = [
  defineFlag('user', 'array', 'A user who gets the permissions. You can repeat this flag.'),
  defineFlag('group', 'array', 'A group that gets the permissions. You can repeat this flag.'),
  defineFlag('serviceaccount', 'array', 'A ServiceAccount that gets the permissions, as namespace:name. You can repeat this flag.'),
];

function bindingOf(invocation: Invocation, kind: string): KubeObject {
  const { flags } = invocation;
  const name = nameArgument(invocation);
  const role = kind === 'RoleBinding' ? flags.text('role') : '';
  const clusterRole = flags.text('clusterrole');
  if ((role === '') === (clusterRole === '')) throw new CommandError('exactly one of clusterrole or role must be specified');
  const subject = (one: string, type: string): object => ({ apiGroup: 'rbac.authorization.k8s.io', kind: type, name: one });
  const subjects = [
    ...flags.list('user').map((one) => subject(one, 'User')),
    ...flags.list('group').map((one) => subject(one, 'Group')),
    ...flags.list('serviceaccount').map((text) => {
      const [namespace, account, ...more] = text.split(':');
      if (!namespace || !account || more.length) throw new CommandError('serviceaccount must be <namespace>:<name>');
      return { kind: 'ServiceAccount', name: account, namespace };
    }),
  ];
  return {
    apiVersion: API,
    kind,
    metadata: generatedMetadata(name),
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: role ? 'Role' : 'ClusterRole', name: role || clusterRole },
    ...(subjects.length && { subjects }),
  } as KubeObject;
}

/** Parses --aggregation-rule, which takes `key=value` pairs and not a selector. */
function aggregationLabelsOf(text: string): Record<string, string> {
  const pairs = text.split(',').filter(Boolean);
  if (pairs.some((pair) => !pair.includes('=')))
    throw new FlagError(`invalid argument "${text}" for "--aggregation-rule" flag: malformed pair, expect string=string`);
  return Object.fromEntries(pairs.map((pair) => [pair.slice(0, pair.indexOf('=')).trim(), pair.slice(pair.indexOf('=') + 1).trim()]));
}

const roleOf =
  (kind: string) =>
  async (invocation: Invocation): Promise<KubeObject> => {
    const name = nameArgument(invocation);
    const aggregation = invocation.flags.text('aggregation-rule');
    if (aggregation) {
      if (['verb', 'resource', 'resource-name', 'non-resource-url'].some((flag) => invocation.flags.list(flag).length > 0))
        throw new CommandError('aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames');
      return {
        aggregationRule: { clusterRoleSelectors: [{ matchLabels: aggregationLabelsOf(aggregation) }] },
        apiVersion: API,
        kind,
        metadata: generatedMetadata(name),
        rules: null,
      } as unknown as KubeObject;
    }
    return { apiVersion: API, kind, metadata: generatedMetadata(name), rules: await rulesOf(invocation, kind) } as KubeObject;
  };

export const rbacGenerators = [
  generator({
    name: 'role',
    short: 'Create a Role, a set of permissions in one namespace',
    usage: 'NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename] [--dry-run=server|client|none] [options]',
    flags: ruleFlags,
    what: 'role',
    build: roleOf('Role'),
  }),
  generator({
    name: 'rolebinding',
    short: 'Grant a Role or ClusterRole in one namespace',
    usage:
      'NAME --clusterrole=NAME|--role=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
    flags: [
      clusterRoleFlag,
      ...subjectFlags,
      defineFlag('role', 'string', 'The Role whose permissions to grant. It has to be in the same namespace.'),
    ],
    what: 'rolebinding',
    build: (invocation) => bindingOf(invocation, 'RoleBinding'),
  }),
  generator({
    name: 'clusterrole',
    short: 'Create a ClusterRole, a set of permissions with no namespace',
    usage: 'NAME --verb=verb --resource=resource.group [--resource-name=resourcename] [--dry-run=server|client|none] [options]',
    flags: [
      ...ruleFlags,
      defineFlag('non-resource-url', 'list', "Allow a path that isn't an object, such as /healthz."),
      defineFlag('aggregation-rule', 'string', 'Collect the rules of all ClusterRoles with these labels.'),
    ],
    what: 'clusterrole',
    clusterScoped: true,
    build: roleOf('ClusterRole'),
  }),
  generator({
    name: 'clusterrolebinding',
    short: 'Grant a ClusterRole in the whole cluster',
    usage:
      'NAME --clusterrole=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
    flags: [{ ...clusterRoleFlag, required: true }, ...subjectFlags],
    what: 'clusterrolebinding',
    clusterScoped: true,
    build: (invocation) => bindingOf(invocation, 'ClusterRoleBinding'),
  }),
];
