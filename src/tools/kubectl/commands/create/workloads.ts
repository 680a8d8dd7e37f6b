/** kubectl create namespace, serviceaccount, deployment, job, cronjob, service. */
import type { KubeObject } from '#apimachinery';
import { defineFlag } from '../../common-flags.ts';
import type { Command, Invocation } from '../../command.ts';
import { pathOf } from '../../discovery.ts';
import { CommandError } from '../../errors.ts';
import { SLASH_INCOMPLETE } from '../../targets.ts';
import { commandArgument, generatedMetadata, generator, nameArgument } from './generate.ts';

const imageFlags = [defineFlag('image', 'list', 'The image to run. Each further image adds a container to the pods.')];

/** Derives a container name from an image's last path segment, without the tag or digest. */
function containerName(image: string): string {
  return image
    .slice(image.lastIndexOf('/') + 1)
    .replace(/[@:].*$/, '')
    .replace(/[^a-zA-Z0-9-]/g, '-');
}

function imagesOf(invocation: Invocation): readonly string[] {
  const images = invocation.flags.list('image');
  if (images.length === 0) throw new CommandError(`required flag(s) "image" not set`);
  return images;
}

function buildDeployment(invocation: Invocation): KubeObject {
  const { flags } = invocation;
  const name = nameArgument(invocation);
  const images = imagesOf(invocation);
  const command = commandArgument(invocation);
  if (images.length > 1 && command.length) throw new CommandError('cannot specify multiple --image options and command');
  const port = flags.number('port');
  const containers = images.map((image, at) => ({
    image,
    name: containerName(image),
    ...(command.length && { command }),
    ...(port > 0 && at === 0 && { ports: [{ containerPort: port }] }),
    resources: {},
  }));
  const labels = { app: name };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: generatedMetadata(name, { labels }),
    spec: {
      replicas: flags.number('replicas'),
      selector: { matchLabels: labels },
      strategy: {},
      template: { metadata: { creationTimestamp: null, labels }, spec: { containers } },
    },
    status: {},
  } as unknown as KubeObject;
}

async function buildJob(invocation: Invocation): Promise<KubeObject> {
  const { flags, session } = invocation;
  const name = nameArgument(invocation);
  const from = flags.text('from');
  if ((from === '') === (flags.text('image') === '')) throw new CommandError('either --image or --from must be specified');
  if (from) {
    if (commandArgument(invocation).length > 0) throw new CommandError('cannot specify --from and command');
    const [word = '', source] = from.split('/');
    const resource = await session.discovery.resourceOf(word);
    if (source === undefined) throw new CommandError('resource(s) were provided, but no name was specified');
    if (source === '') throw new CommandError(SLASH_INCOMPLETE);
    if (resource.kind !== 'CronJob') {
      await session.json({ method: 'GET', path: pathOf(resource, session.namespace, source) });
      throw new CommandError(`unknown object type *${resource.version}.${resource.kind}`);
    }
    const cronJob = await session.json<
      KubeObject & { spec: { jobTemplate: { metadata?: { annotations?: object; labels?: object }; spec: object } } }
    >({ method: 'GET', path: pathOf(resource, session.namespace, source) });
    const { metadata = {}, spec } = cronJob.spec.jobTemplate;
    return {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: generatedMetadata(name, {
        annotations: { ...metadata.annotations, 'cronjob.kubernetes.io/instantiate': 'manual' },
        ...(metadata.labels && { labels: metadata.labels }),
        ownerReferences: [
          { apiVersion: 'batch/v1', controller: true, kind: 'CronJob', name: cronJob.metadata.name, uid: cronJob.metadata.uid },
        ],
      }),
      spec,
      status: {},
    } as unknown as KubeObject;
  }
  const image = flags.text('image');
  const command = commandArgument(invocation);
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: generatedMetadata(name),
    spec: {
      template: {
        metadata: { creationTimestamp: null },
        spec: { containers: [{ ...(command.length && { command }), image, name, resources: {} }], restartPolicy: 'Never' },
      },
    },
    status: {},
  } as unknown as KubeObject;
}

function buildCronJob(invocation: Invocation): KubeObject {
  const { flags } = invocation;
  const name = nameArgument(invocation);
  if (flags.text('image') === '') throw new CommandError('required flag(s) "image" not set');
  if (flags.text('schedule') === '') throw new CommandError('required flag(s) "schedule" not set');
  const command = commandArgument(invocation);
  const container = { ...(command.length && { command }), image: flags.text('image'), name, resources: {} };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: generatedMetadata(name),
    spec: {
      jobTemplate: {
        metadata: { creationTimestamp: null, name },
        spec: {
          template: {
            metadata: { creationTimestamp: null },
            spec: { containers: [container], restartPolicy: flags.text('restart') || 'OnFailure' },
          },
        },
      },
      schedule: flags.text('schedule'),
    },
    status: {},
  } as unknown as KubeObject;
}

function portsOf(invocation: Invocation): object[] {
  return invocation.flags.list('tcp').map((text) => {
    const [port = '', target = port, ...more] = text.split(':');
    if (more.length || !/^\d+$/.test(port)) throw new CommandError(`invalid port format ${text}`);
    const nodePort = invocation.flags.number('node-port');
    return {
      name: text.replace(':', '-'),
      ...(nodePort > 0 && { nodePort }),
      port: Number(port),
      protocol: 'TCP',
      targetPort: /^\d+$/.test(target) ? Number(target) : target,
    };
  });
}

const SERVICE_TYPES: Readonly<Record<string, readonly [type: string, short: string]>> = {
  clusterip: ['ClusterIP', 'Reach pods from inside the cluster'],
  externalname: ['ExternalName', 'Give an outside host a DNS name in the cluster'],
  loadbalancer: ['LoadBalancer', 'Reach pods through an external load balancer'],
  nodeport: ['NodePort', 'Reach pods through a port on every node'],
};

function serviceGenerator(name: string): Command {
  const [type, short] = SERVICE_TYPES[name]!;
  return generator({
    name,
    short,
    usage: 'NAME [--tcp=<port>:<targetPort>] [--dry-run=server|client|none] [options]',
    what: `${type} service`,
    flags: [
      defineFlag('tcp', 'list', "The Service's port and the pods' port, such as 80:8080."),
      ...(name === 'clusterip'
        ? [
            defineFlag(
              'clusterip',
              'string',
              "A fixed cluster IP. None makes the Service headless, so that DNS returns the pods' IP addresses.",
            ),
          ]
        : []),
      ...(name === 'nodeport'
        ? [defineFlag('node-port', 'int', 'The port to open on every node. By default, the API server picks a free one.')]
        : []),
      ...(name === 'externalname'
        ? [defineFlag('external-name', 'string', 'The DNS name that the Service is an alias for.', { required: true })]
        : []),
    ],
    build(invocation) {
      const serviceName = nameArgument(invocation);
      const { flags } = invocation;
      const ports = portsOf(invocation);
      const clusterIP = flags.text('clusterip');
      if (ports.length === 0 && name !== 'externalname' && clusterIP !== 'None')
        throw new CommandError('at least one tcp port specifier must be provided');
      const labels = { app: serviceName };
      const spec = {
        ...(clusterIP && { clusterIP }),
        ...(flags.text('external-name') && { externalName: flags.text('external-name') }),
        ...(ports.length && { ports }),
        selector: labels,
        type,
      };
      return {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: generatedMetadata(serviceName, { labels }),
        spec,
        status: { loadBalancer: {} },
      } as unknown as KubeObject;
    },
  });
}

export const workloadGenerators: readonly Command[] = [
  generator({
    name: 'namespace',
    aliases: ['ns'],
    short: 'Create a Namespace, a scope for names, permissions and quotas',
    usage: 'NAME [--dry-run=server|client|none] [options]',
    clusterScoped: true,
    build: (invocation) =>
      ({
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: generatedMetadata(nameArgument(invocation)),
        spec: {},
        status: {},
      }) as unknown as KubeObject,
  }),
  generator({
    name: 'serviceaccount',
    aliases: ['sa'],
    short: 'Create a ServiceAccount, an identity for pods',
    usage: 'NAME [--dry-run=server|client|none] [options]',
    what: 'serviceaccount',
    build: (invocation) =>
      ({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: generatedMetadata(nameArgument(invocation)) }) as KubeObject,
  }),
  generator({
    name: 'deployment',
    aliases: ['deploy'],
    short: 'Create a Deployment, which keeps identical pods running',
    usage: 'NAME --image=image -- [COMMAND] [args...] [options]',
    what: 'deployment',
    flags: [
      ...imageFlags,
      defineFlag('port', 'int', "The port that the application listens on. It doesn't create a Service.", { initial: '-1' }),
      defineFlag('replicas', 'int', 'How many pods to keep running.', { short: 'r', initial: '1' }),
    ],
    build: buildDeployment,
  }),
  generator({
    name: 'job',
    short: 'Create a Job, which runs a pod to completion',
    usage: 'NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...] [options]',
    what: 'job',
    flags: [
      defineFlag('image', 'string', "The image for the Job's pods."),
      defineFlag('from', 'string', "Run a CronJob's template now, as cronjob/NAME."),
    ],
    build: buildJob,
  }),
  generator({
    name: 'cronjob',
    aliases: ['cj'],
    short: 'Create a CronJob, which starts Jobs on a schedule',
    usage: "NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...] [options]",
    what: 'cronjob',
    flags: [
      defineFlag('image', 'string', "The image for the Job's pods."),
      defineFlag('schedule', 'string', "When to run, as minute, hour, day, month and weekday. '*/5 * * * *' means every five minutes."),
      defineFlag(
        'restart',
        'string',
        'After a failure, OnFailure restarts the container, and Never leaves it to the Job to create another pod.',
      ),
    ],
    build: buildCronJob,
  }),
  {
    name: 'service',
    aliases: ['svc'],
    short: 'Create a Service, a stable name and IP address for pods',
    usage: '[flags] [options]',
    commands: Object.keys(SERVICE_TYPES).map(serviceGenerator),
  },
];
