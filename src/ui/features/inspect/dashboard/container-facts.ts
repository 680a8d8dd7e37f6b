/** Formats a container's settings, labeled with their field names. */

type Pairs = Readonly<Record<string, string>>;

/** The container fields that the dashboard shows. */
export interface Container {
  readonly name: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly ports?: readonly { readonly containerPort: number; readonly protocol?: string }[];
  readonly resources?: { readonly requests?: Pairs; readonly limits?: Pairs };
  readonly env?: readonly { readonly name: string; readonly value?: string; readonly valueFrom?: Readonly<Record<string, Pairs>> }[];
  readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string }[];
}

const pairs = (values: Pairs = {}): string =>
  Object.entries(values)
    .map((pair) => pair.join(' '))
    .join(', ');

function variableText({ name, value = '', valueFrom = {} }: NonNullable<Container['env']>[number]): string {
  const [source] = Object.entries(valueFrom);
  return source ? `${name} ← ${source[0]} (${pairs(source[1])})` : `${name}=${value}`;
}

/**
 * Returns a container's settings as names and values. A variable with `valueFrom`, such as one from a Secret, shows its source instead of
 * its value.
 */
export function containerFacts({ command, args, ports, resources, env, volumeMounts }: Container): readonly [string, string | undefined][] {
  return [
    ['command', command?.join(' ')],
    ['args', args?.join(' ')],
    ['ports', ports?.map(({ containerPort, protocol = 'TCP' }) => `${containerPort}/${protocol}`).join(', ')],
    ['requests', pairs(resources?.requests)],
    ['limits', pairs(resources?.limits)],
    ['env', env?.map(variableText).join('; ')],
    ['volumeMounts', volumeMounts?.map(({ name, mountPath }) => `${mountPath} ← ${name}`).join('; ')],
  ];
}
