/** The fake lab's API: pods, nodes and leases that are made up from its machines. */
import type { Lab, MachineInfo } from '#lab';

export const startMs = Date.UTC(2026, 0, 5, 10, 41, 7);

function pod(name: string, owner: string, node: string, address: string, reason?: string) {
  const isUp = reason === undefined && node !== '';
  return {
    metadata: {
      name,
      namespace: owner === 'kube-proxy' || owner.startsWith('coredns') ? 'kube-system' : 'default',
      uid: `uid-${name}`,
      resourceVersion: '100',
      creationTimestamp: '2026-01-05T10:30:00Z',
      labels: owner === 'kube-proxy' ? { 'k8s-app': 'kube-proxy' } : {},
      ownerReferences: [
        { kind: owner === 'kube-proxy' ? 'DaemonSet' : 'ReplicaSet', name: owner === 'kube-proxy' ? owner : `${owner}-7f9c6d5b8` },
      ],
    },
    spec: {
      nodeName: node === '' ? undefined : node,
      containers: [
        { name: 'main', image: 'nginx' },
        { name: 'side', image: 'busybox' },
      ],
    },
    status: {
      phase: node === '' ? 'Pending' : 'Running',
      podIP: isUp ? address : undefined,
      conditions: [{ type: 'Ready', status: isUp ? 'True' : 'False' }],
      containerStatuses: [
        {
          name: 'main',
          ready: isUp,
          restartCount: reason ? 4 : 0,
          state: reason ? { waiting: { reason } } : { running: { startedAt: '2026-01-05T10:30:00Z' } },
        },
        { name: 'side', ready: isUp, restartCount: 0, state: { running: {} } },
      ],
    },
  };
}

function podsOf(machines: readonly MachineInfo[]) {
  const nodes = machines.filter(({ roles }) => roles.includes('worker') || roles.includes('control-plane'));
  const workers = machines.filter(({ roles }) => roles.includes('worker'));
  const more = Number(new URLSearchParams(location.search).get('fake-pods'));
  return [
    ...nodes.map(({ name }, index) => pod(`kube-proxy-${index}abcd`, 'kube-proxy', name, '10.0.0.1')),
    ...workers.map(({ name }, index) => pod(`web-7f9c6d5b8-${index}mxkq`, 'web', name, `10.244.${3 + index}.4`)),
    ...Array.from({ length: more }, (_, at) => pod(`many-7f9c6d5b8-${at}x`, 'many', workers[at % workers.length]!.name, '10.244.3.5')),
    ...workers.slice(0, 2).map(({ name }, index) => pod(`coredns-7f9c6d5b8-${index}wxyz`, 'coredns', name, `10.244.${3 + index}.2`)),
    ...workers.slice(0, 1).map(({ name }) => pod('crash-7f9c6d5b8-q2xkd', 'crash', name, '10.244.3.9', 'CrashLoopBackOff')),
  ];
}

/** The Table that the API server makes of pods, with a wide column. */
function podTable(pods: ReturnType<typeof podsOf>) {
  const column = (name: string, type = 'string', priority = 0) => ({ name, type, format: '', description: '', priority });
  return {
    kind: 'Table',
    metadata: { resourceVersion: '100' },
    columnDefinitions: [
      column('Name'),
      column('Ready'),
      column('Status'),
      column('Restarts', 'integer'),
      column('Age'),
      column('Node', 'string', 1),
    ],
    rows: pods.map(({ metadata, spec, status }) => ({
      cells: [
        metadata.name,
        '2/2',
        status.containerStatuses[0]?.state.waiting?.reason ?? status.phase,
        status.containerStatuses[0]?.restartCount,
        '11m',
        spec.nodeName,
      ],
      object: { kind: 'PartialObjectMetadata', metadata },
    })),
  };
}

const json = (value: unknown): Response => new Response(JSON.stringify(value), { headers: { 'content-type': 'application/json' } });

export function fetchFrom(machines: Map<string, MachineInfo>): Lab['fetch'] {
  return (input, init) => {
    const url = new URL(String(input), 'http://lab.invalid');
    if (url.searchParams.has('watch')) {
      const body = new ReadableStream({ start: (controller) => init?.signal?.addEventListener('abort', () => controller.close()) });
      return Promise.resolve(new Response(body));
    }
    if (url.pathname.endsWith('/log')) return Promise.resolve(new Response('ready to serve\n10.0.0.10 - "GET / HTTP/1.1" 200\n'));
    if (url.pathname.endsWith('/namespaces'))
      return Promise.resolve(
        json({
          metadata: { resourceVersion: '100' },
          items: ['default', 'kube-system'].map((name) => ({ metadata: { name, resourceVersion: '1' } })),
        }),
      );
    if (url.pathname.endsWith('/events'))
      return Promise.resolve(
        json({
          metadata: { resourceVersion: '100' },
          items: [
            {
              metadata: { name: 'e1', resourceVersion: '1' },
              type: 'Normal',
              reason: 'Scheduled',
              involvedObject: { kind: 'Pod', name: 'web-7f9c6d5b8-0mxkq' },
              message: 'Successfully assigned default/web to worker-1',
            },
          ],
        }),
      );
    const all = [...machines.values()];
    if (url.pathname === '/api/v1/nodes') {
      const nodes = all.filter(({ roles }) => roles.includes('worker') || roles.includes('control-plane'));
      const items = nodes.map(({ name, state }) => ({
        metadata: { name, resourceVersion: '1' },
        status: { conditions: [{ type: 'Ready', status: state === 'running' ? 'True' : 'Unknown' }] },
      }));
      return Promise.resolve(json({ metadata: { resourceVersion: '100' }, items }));
    }
    if (url.pathname.endsWith('/leases')) return Promise.resolve(json({ metadata: { resourceVersion: '100' }, items: leasesOf(all) }));
    if (url.pathname.endsWith('/customresourcedefinitions') || url.pathname.endsWith('/serviceaccounts'))
      return Promise.resolve(json({ metadata: { resourceVersion: '100' }, items: [] }));
    if (init?.method === 'DELETE') return Promise.resolve(json({ kind: 'Status', status: 'Success' }));
    const wanted = /^metadata\.name=(.*)$/.exec(url.searchParams.get('fieldSelector') ?? '')?.[1];
    const namespace = /\/namespaces\/([^/]+)\//.exec(url.pathname)?.[1];
    const pods = podsOf(all).filter(
      ({ metadata }) => (wanted ?? metadata.name) === metadata.name && (namespace ?? metadata.namespace) === metadata.namespace,
    );
    const isTable = new Headers(init?.headers).get('accept')?.includes('as=Table') === true;
    return Promise.resolve(json(isTable ? podTable(pods) : { metadata: { resourceVersion: '100' }, items: pods }));
  };
}

/** Leases renewed 3 and 6 seconds before the pretended clock. */
function leasesOf(machines: readonly MachineInfo[]) {
  const lease = (namespace: string, name: string, holderIdentity: string, leaseDurationSeconds: number, ageMs: number) => ({
    metadata: { namespace, name, resourceVersion: '1' },
    spec: { holderIdentity, leaseDurationSeconds, renewTime: new Date(startMs - ageMs).toISOString() },
  });
  const elections = ['kube-scheduler', 'kube-controller-manager'].flatMap((name) =>
    machines
      .filter(({ components }) => components.some((component) => component.name === name && component.leader === true))
      .map((holder, index) => lease('kube-system', name, `${holder.name}_1b2c`, 15, 3_000 * (index + 1))),
  );
  return [...elections, ...machines.map(({ name }) => lease('kube-node-lease', name, name, 40, 4_000))];
}
