/** minikube service and dashboard, which open the page's browser and dashboard. */
import { boxedTable, MinikubeError, USAGE_EXIT_CODE, wantsJson, type Command, type Invocation } from './command.ts';
import { listNodes, mainNodeOf } from './nodes.ts';
import { asAdmin, kubectl } from './tools.ts';

interface Service {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly spec: { readonly ports?: readonly { readonly name?: string; readonly port: number; readonly nodePort?: number }[] };
}

/** A Service with its node ports, in the shape of `minikube service list -o json`. */
interface Listed {
  readonly Namespace: string;
  readonly Name: string;
  readonly URLs: readonly string[];
  readonly PortNames: readonly string[];
}

async function listServices(invocation: Invocation, namespace: string | undefined): Promise<Listed[]> {
  const scope = namespace ? `--namespace=${namespace}` : '--all-namespaces';
  const listing = await kubectl(invocation, await asAdmin(invocation), 'get', 'services', scope, '-o', 'json');
  const { address } = mainNodeOf(await listNodes(invocation));
  const scheme = invocation.flags.given('https') && invocation.flags.on('https') ? 'https' : 'http';
  return (JSON.parse(listing) as { items: Service[] }).items.map(({ metadata, spec }) => {
    const ports = (spec.ports ?? []).filter(({ nodePort }) => nodePort);
    return {
      Namespace: metadata.namespace,
      Name: metadata.name,
      URLs: ports.map(({ nodePort }) => `${scheme}://${address}:${nodePort}`),
      PortNames: ports.map(({ name, port }) => (name ? `${name}/${port}` : `${port}`)),
    };
  });
}

function tableOf(services: readonly Listed[]): string {
  const rows = services.flatMap(({ Namespace, Name, URLs, PortNames }) =>
    URLs.length === 0 ? [[Namespace, Name, 'No node port', '']] : URLs.map((url, at) => [Namespace, Name, PortNames[at]!, url]),
  );
  return boxedTable([['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'], ...rows]);
}

async function service(invocation: Invocation): Promise<void> {
  const { flags, args, print, askLab } = invocation;
  if (flags.on('all') === args.length > 0) throw new MinikubeError('You must specify service name(s) or --all', USAGE_EXIT_CODE);
  const namespace = flags.get('namespace') ?? 'default';
  const all = await listServices(invocation, namespace);
  const missing = args.find((name) => !all.some(({ Name }) => Name === name));
  if (missing !== undefined) {
    const advice = `You may select another namespace by using 'minikube service ${missing} -n <namespace>'.`;
    throw new MinikubeError(
      `Service '${missing}' was not found in '${namespace}' namespace.\n${advice} Or list out all the services using 'minikube service list'`,
      105,
    );
  }
  const chosen = all.filter(({ Name }) => flags.on('all') || args.includes(Name));
  await print(flags.on('url') ? chosen.flatMap(({ URLs }) => URLs).join('\n') : tableOf(chosen));
  for (const { Name } of chosen.filter(({ URLs }) => URLs.length === 0))
    await invocation.note(`! service ${namespace}/${Name} has no node port. Change its type to NodePort, or use kubectl port-forward.`);
  const first = chosen.find(({ URLs }) => URLs.length > 0);
  if (flags.on('url') || !first) return;
  await print(`* Opening service ${namespace}/${first.Name} in the lab's browser ...`);
  await askLab({ do: 'show', view: 'browser', url: first.URLs[0]! });
}

async function list(invocation: Invocation): Promise<void> {
  const isJson = wantsJson(invocation, 'table');
  const services = await listServices(invocation, invocation.flags.get('namespace'));
  await invocation.print(isJson ? JSON.stringify(services) : tableOf(services));
}

async function dashboard({ flags, print, note, askLab }: Invocation): Promise<void> {
  if (flags.on('url')) {
    const { url } = await askLab({ do: 'locate-dashboard' });
    if (!url) return print("* The dashboard is part of the lab's page, so it has no URL of its own here. Select Dashboard there.");
    await note('* Open this URL in the same browser tab, because the cluster runs there.');
    return print(url);
  }
  await print("* Opening the dashboard in the lab's page ...");
  await askLab({ do: 'show', view: 'dashboard' });
}

export const serviceCommands: readonly Command[] = [
  {
    name: 'service',
    short: "Print a Service's URL, and open it in the lab's browser",
    usage: 'SERVICE',
    flags: { string: 'namespace,n', bool: 'url all https' },
    argCount: [0, Infinity],
    run: service,
  },
  { name: 'service list', short: 'List the URLs of all Services', flags: { string: 'namespace,n output,o' }, run: list },
  { name: 'dashboard', short: "Open the lab's dashboard", flags: { bool: 'url' }, run: dashboard },
];
