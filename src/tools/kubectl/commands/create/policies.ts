/** kubectl create quota, poddisruptionbudget, priorityclass, ingress. */
import { parseSelector, type KubeObject, type LabelSelector, type Requirement } from '#apimachinery';
import { errorMessage } from '#stdlib';
import { defineFlag } from '../../common-flags.ts';
import type { Invocation } from '../../command.ts';
import { CommandError } from '../../errors.ts';
import { generatedMetadata, generator, nameArgument } from './generate.ts';

const BUDGET_SELECTOR = 'a selector must be specified';

/** Parses a list such as `cpu=1,memory=1G`. Throws CommandError for an item without an equals sign. */
function amountsOf(text: string): Record<string, string> {
  const amounts: Record<string, string> = {};
  for (const part of text.split(',').filter(Boolean)) {
    const [name, amount, ...more] = part.split('=');
    if (!name || amount === undefined || more.length > 0)
      throw new CommandError(`Invalid argument syntax ${part}, expected <resource>=<value>`);
    amounts[name] = amount;
  }
  return amounts;
}

function quotaOf(invocation: Invocation): KubeObject {
  const { flags } = invocation;
  const hard = amountsOf(flags.text('hard'));
  const scopes = flags.text('scopes').split(',').filter(Boolean);
  return {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: generatedMetadata(nameArgument(invocation)),
    spec: { ...(Object.keys(hard).length > 0 && { hard }), ...(scopes.length > 0 && { scopes }) },
    status: {},
  } as unknown as KubeObject;
}

const countOrPercent = (text: string): number | string => (/^\d+$/.test(text) ? Number(text) : text);

const EXPRESSION_OPERATORS: Readonly<Record<string, string>> = { in: 'In', notin: 'NotIn', exists: 'Exists', '!': 'DoesNotExist' };

/** Converts a selector such as `app=web,tier` to a LabelSelector, which can't express `!=`, `<` or `>`. */
function labelSelectorOf(text: string): LabelSelector {
  let requirements: readonly Requirement[];
  try {
    ({ requirements } = parseSelector(text));
  } catch (error) {
    throw new CommandError(`couldn't parse the selector string "${text}": ${errorMessage(error)}`);
  }
  const selector: LabelSelector = {};
  for (const { key, operator, values } of requirements) {
    const name = EXPRESSION_OPERATORS[operator];
    if (name) (selector.matchExpressions ??= []).push({ key, operator: name, ...(values.length > 0 && { values: [...values] }) });
    else if (operator === '!=') throw new CommandError('"!=" is not a valid label selector operator');
    else if (operator === 'gt' || operator === 'lt') throw new CommandError(`"${operator}" isn't supported in label selectors`);
    else (selector.matchLabels ??= {})[key] = values[0]!;
  }
  return selector;
}

function budgetOf(invocation: Invocation): KubeObject {
  const { flags } = invocation;
  const name = nameArgument(invocation);
  const [selector, least, most] = [flags.text('selector'), flags.text('min-available'), flags.text('max-unavailable')];
  if (selector === '') throw new CommandError(BUDGET_SELECTOR);
  if (least === '' && most === '') throw new CommandError('one of min-available or max-unavailable must be specified');
  if (least !== '' && most !== '') throw new CommandError('min-available and max-unavailable cannot be both specified');
  return {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: generatedMetadata(name),
    spec: {
      ...(least === '' ? { maxUnavailable: countOrPercent(most) } : { minAvailable: countOrPercent(least) }),
      selector: labelSelectorOf(selector),
    },
    status: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 },
  } as unknown as KubeObject;
}

function priorityClassOf(invocation: Invocation): KubeObject {
  const { flags } = invocation;
  return {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: generatedMetadata(nameArgument(invocation)),
    value: Number(flags.text('value')),
    ...(flags.on('global-default') && { globalDefault: true }),
    ...(flags.text('description') && { description: flags.text('description') }),
    preemptionPolicy: flags.text('preemption-policy'),
  } as unknown as KubeObject;
}

interface IngressRule {
  readonly host: string;
  readonly path: string;
  readonly pathType: 'Exact' | 'Prefix';
  readonly backend: object;
  readonly tls: string | undefined;
}

const backendOf = (name: string, port: string): object => ({
  service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
});

/** Parses `host/path*=service:port[,tls[=secret]]`. */
function ruleOf(text: string): IngressRule {
  const match =
    /^(?<host>[\w*\-.]*)(?<path>\/[^=]*?)?(?<star>\*)?=(?<service>[\w-]+):(?<port>[\w-]+)(?:,(?<tls>tls(?:=(?<secret>[\w-]+))?))?$/.exec(
      text,
    );
  const groups = match?.groups;
  if (!groups || groups['path'] === undefined)
    throw new CommandError(`rule ${text} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`);
  return {
    host: groups['host']!,
    path: groups['path'],
    pathType: groups['star'] ? 'Prefix' : 'Exact',
    backend: backendOf(groups['service']!, groups['port']!),
    tls: groups['tls'] === undefined ? undefined : (groups['secret'] ?? ''),
  };
}

function ingressOf(invocation: Invocation): KubeObject {
  const { flags } = invocation;
  const name = nameArgument(invocation);
  const rules = flags.list('rule').map(ruleOf);
  const fallback = flags.text('default-backend');
  if (rules.length === 0 && fallback === '')
    throw new CommandError(
      'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
    );
  const hosts = [...new Set(rules.map(({ host }) => host))];
  const secrets = [...new Set(rules.flatMap(({ tls }) => (tls === undefined ? [] : [tls])))];
  const annotations = Object.fromEntries(
    flags.list('annotation').map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]),
  );
  const [service = '', port = ''] = fallback.split(':');
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: generatedMetadata(name, Object.keys(annotations).length > 0 ? { annotations } : {}),
    spec: {
      ...(fallback && { defaultBackend: backendOf(service, port) }),
      ...(flags.text('class') && { ingressClassName: flags.text('class') }),
      ...(rules.length > 0 && {
        rules: hosts.map((host) => ({
          ...(host && { host }),
          http: {
            paths: rules.filter((rule) => rule.host === host).map(({ backend, path, pathType }) => ({ backend, path, pathType })),
          },
        })),
      }),
      ...(secrets.length > 0 && {
        tls: secrets.map((secretName) => ({
          hosts: [...new Set(rules.filter(({ tls, host }) => tls === secretName && host).map(({ host }) => host))],
          ...(secretName && { secretName }),
        })),
      }),
    },
    status: { loadBalancer: {} },
  } as unknown as KubeObject;
}

export const policyGenerators = [
  generator({
    name: 'quota',
    aliases: ['resourcequota'],
    short: 'Create a ResourceQuota, which caps what a namespace can use',
    usage: 'NAME [--hard=key1=value1,key2=value2] [--scopes=Scope1,Scope2] [--dry-run=server|client|none] [options]',
    flags: [
      defineFlag('hard', 'string', 'The caps, such as pods=10,requests.cpu=2.'),
      defineFlag('scopes', 'string', 'Count only objects that are in all these scopes, such as BestEffort.'),
    ],
    what: 'quota',
    build: quotaOf,
  }),
  generator({
    name: 'poddisruptionbudget',
    aliases: ['pdb'],
    short: 'Create a PodDisruptionBudget, which limits evictions',
    usage: 'NAME --selector=SELECTOR --min-available=N [--dry-run=server|client|none] [options]',
    flags: [
      defineFlag('selector', 'string', 'The labels of the pods to protect, such as app=web.'),
      defineFlag('min-available', 'string', 'Refuse an eviction that would leave fewer healthy pods than this, such as 2 or 50%.'),
      defineFlag('max-unavailable', 'string', 'Refuse an eviction that would leave more pods down than this, such as 1 or 25%.'),
    ],
    what: 'poddisruptionbudgets',
    build: budgetOf,
  }),
  generator({
    name: 'priorityclass',
    aliases: ['pc'],
    short: 'Create a PriorityClass, which ranks pods for scheduling',
    usage: 'NAME --value=VALUE --global-default=BOOL [--dry-run=server|client|none] [options]',
    flags: [
      defineFlag('value', 'int', 'The priority. Pods with a higher number are scheduled first.', { initial: '0' }),
      defineFlag('global-default', 'bool', 'Whether pods without a class get this one.'),
      defineFlag('description', 'string', 'When this class should be used.'),
      defineFlag(
        'preemption-policy',
        'string',
        'PreemptLowerPriority lets a pending pod displace less important ones. Never makes it wait.',
        { initial: 'PreemptLowerPriority' },
      ),
    ],
    what: 'priorityclass',
    clusterScoped: true,
    build: priorityClassOf,
  }),
  generator({
    name: 'ingress',
    aliases: ['ing'],
    short: 'Create an Ingress, which routes HTTP requests to Services',
    usage: 'NAME --rule=host/path=service:port[,tls[=secret]]  [options]',
    flags: [
      defineFlag('class', 'string', 'The IngressClass of the controller that should serve it.'),
      defineFlag('rule', 'array', 'A route, as host/path=service:port[,tls=secretname]. End the path with * to match a prefix.'),
      defineFlag('default-backend', 'string', 'Where requests go that match no rule, as service:port.'),
      defineFlag('annotation', 'array', 'Add an annotation, as key=value. You can repeat this flag.'),
    ],
    what: 'ingress',
    build: ingressOf,
  }),
];
