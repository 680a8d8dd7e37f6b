/** `kubectl run` creates a single pod from an image. */
import type { KubeObject } from '#apimachinery';
import { defineFlag, filenameFlags, flagsExcept } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { dryRunOf } from '../dry-run.ts';
import { CommandError, UsageError } from '../errors.ts';
import type { Flags, FlagSpec } from '../flags.ts';
import { overrideFlags, withOverrides } from '../overrides.ts';
import { createGenerated, generatedMetadata, generatorFlags, createWithoutPrinting } from './create/generate.ts';
import { detachKeysFlag } from './detach-keys.ts';
import { attachToNew } from './run-attached.ts';
import { cascadeFlag, readDeleteOptions } from '../deletion.ts';
import { recordFlag, withChangeCause } from '../record.ts';

/** Parses the --env flags into a container's environment variables. Throws CommandError for one that isn't NAME=value. */
export const environmentOf = (flags: Flags): { name: string; value: string }[] =>
  flags.list('env').map((pair) => {
    const at = pair.indexOf('=');
    if (at < 1) throw new CommandError(`invalid env: ${pair}`);
    return { name: pair.slice(0, at), value: pair.slice(at + 1) };
  });

/** Returns the error for a wrong flag. Only an older kubectl points to its help, and only a newer one lists the valid values. */
function flagError({ session, path }: Invocation, message: string, valid?: readonly string[]): Error {
  if (!session.release.has('runWithoutGenerators')) return new UsageError(message, path);
  return new CommandError(valid ? `${message}, valid values are: ${valid.join(', ')}` : message);
}

const RESTART_POLICIES = ['Always', 'OnFailure', 'Never'];
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];

function podOf(invocation: Invocation, name: string, command: readonly string[]): KubeObject {
  const { flags } = invocation;
  const labels = flags.text('labels')
    ? Object.fromEntries(
        flags
          .text('labels')
          .split(',')
          .map((pair) => [pair.split('=')[0]!, pair.split('=').slice(1).join('=')]),
      )
    : { run: name };
  const env = environmentOf(flags);
  const restart = flags.text('restart');
  if (!RESTART_POLICIES.includes(restart)) throw flagError(invocation, `invalid restart policy: ${restart}`, RESTART_POLICIES);
  const pullPolicy = flags.text('image-pull-policy');
  if (pullPolicy && !PULL_POLICIES.includes(pullPolicy))
    throw flagError(invocation, `invalid image pull policy: ${pullPolicy}`, PULL_POLICIES);
  const port = flags.text('port');
  const container = {
    ...(command.length && { [flags.on('command') ? 'command' : 'args']: command }),
    ...(env.length && { env }),
    image: flags.text('image'),
    ...(pullPolicy && { imagePullPolicy: pullPolicy }),
    name,
    ...(port && { ports: [{ containerPort: Number(port) }] }),
    resources: {},
    ...(flags.on('stdin') && { stdin: true, ...(!flags.on('leave-stdin-open') && { stdinOnce: true }) }),
    ...(flags.on('tty') && { tty: true }),
    ...(flags.on('privileged') && { securityContext: { privileged: true } }),
  };
  const annotations = flags.list('annotations').length
    ? {
        annotations: Object.fromEntries(flags.list('annotations').map((pair) => [pair.split('=')[0]!, pair.split('=').slice(1).join('=')])),
      }
    : {};
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: generatedMetadata(name, { labels, ...annotations }),
    spec: { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy: restart },
    status: {},
  } as unknown as KubeObject;
}

async function runPod(invocation: Invocation): Promise<number | void> {
  const { flags, args, session } = invocation;
  const isRewritten = session.release.has('runWithoutGenerators');
  const [name, ...command] = args;
  if (name === undefined) throw flagError(invocation, 'NAME is required for run');
  if (name === '') throw new CommandError('Parameter: name is required');
  if (!flags.text('image')) throw new CommandError('required flag(s) "image" not set');
  const attaches = flags.given('attach') ? flags.on('attach') : flags.on('stdin');
  if (flags.on('tty') && !flags.on('stdin')) throw new CommandError('-i/--stdin is required for containers with -t/--tty=true');
  const isDryRun = dryRunOf(flags) !== 'none';
  if (attaches && isDryRun)
    throw new CommandError("--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)");
  if (flags.on('rm') && !attaches) throw flagError(invocation, '--rm should only be used for attached containers');
  const image = flags.text('image');
  if (!IMAGE.test(image)) throw new CommandError(`${isRewritten ? 'invalid' : 'Invalid'} image name "${image}": invalid reference format`);
  const port = Number(flags.text('port'));
  if (!/^([-+]?\d+)?$/.test(flags.text('port')))
    throw new CommandError(
      isRewritten ? '--port must be a number' : `strconv.Atoi: parsing ${JSON.stringify(flags.text('port'))}: invalid syntax`,
    );
  const deleteOptions = await readDeleteOptions(invocation, -1);
  if (flags.on('expose') && !port) throw flagError(invocation, '--port must be set when exposing a service');
  const pod = withOverrides(podOf(invocation, name, command), flags);
  if (attaches) return attachToNew(invocation, withChangeCause(invocation, pod), deleteOptions);
  if (!flags.on('expose')) return createGenerated(invocation, pod, undefined, true);
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: generatedMetadata(name),
    spec: { ports: [{ port, protocol: 'TCP', targetPort: port }], selector: pod.metadata.labels ?? {} },
    status: { loadBalancer: {} },
  } as unknown as KubeObject;
  const printResult = await createWithoutPrinting(invocation, pod, undefined, true);
  if (isRewritten) {
    await printResult();
    if (flags.text('output') === 'yaml') await session.out('---\n');
    return createGenerated(invocation, service, undefined, true);
  }
  // An older kubectl also creates the pod first, but prints its result last.
  await createGenerated(invocation, service, undefined, true);
  if (flags.text('output') === 'yaml') await session.out('---\n---\n');
  await printResult();
}

/** Matches a valid image reference: a name with an optional tag and digest. */
const IMAGE =
  /^(?:[a-zA-Z0-9][a-zA-Z0-9.-]*(?::\d+)?\/)?[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*(?::[\w][\w.-]{0,127})?(?:@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?$/;

const IGNORED = 'it is ignored by kubectl run and will be removed in a future release';

/** Flags that the real `kubectl run` accepts because it shares them with `delete`, but never uses. */
const unusedDeleteFlags: readonly FlagSpec[] = [
  ...filenameFlags.map((flag) =>
    flag.name === 'filename' ? { ...flag, changes: { runWithoutGenerators: { deprecated: IGNORED } } } : flag,
  ),
  defineFlag('force', 'bool', ''),
  defineFlag('grace-period', 'int', '', { initial: '-1' }),
  defineFlag('timeout', 'duration', ''),
  defineFlag('wait', 'bool', ''),
].map((flag) => ({ ...flag, help: 'kubectl run accepts this flag of kubectl delete, but it has no effect, even with --rm.' }));

export const run: Command = {
  name: 'run',
  short: 'Start a single pod, with no controller to replace it',
  group: 'Basic Commands (Beginner)',
  usage:
    'NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...] [options]',
  completes: 'none',
  flags: [
    ...flagsExcept(generatorFlags, 'validate').map((flag) => (flag.name === 'field-manager' ? { ...flag, initial: 'kubectl-run' } : flag)),
    defineFlag('image', 'string', 'What to run, such as nginx:1.27. Required.'),
    defineFlag('image-pull-policy', 'string', 'When the kubelet pulls the image: Always, IfNotPresent or Never.'),
    defineFlag('env', 'array', 'A variable for the container, as NAME=value.'),
    defineFlag('port', 'string', 'The port that the application listens on.'),
    defineFlag('labels', 'string', "The pod's labels, such as app=web,tier=frontend, instead of run=NAME.", { short: 'l' }),
    defineFlag('annotations', 'array', 'Add an annotation, as key=value. You can repeat this flag.'),
    defineFlag('restart', 'string', 'When the kubelet restarts the container: Always, OnFailure or Never.', { initial: 'Always' }),
    defineFlag('command', 'bool', "Run the words after -- instead of the image's entrypoint. Otherwise they're its arguments."),
    defineFlag('expose', 'bool', 'Also create a Service for --port.'),
    defineFlag('privileged', 'bool', "Give the container all capabilities and access to the node's devices."),
    defineFlag('stdin', 'bool', 'Give the container a standard input, and connect yours to it.', { short: 'i' }),
    defineFlag('tty', 'bool', 'Use a terminal, as an interactive shell needs. Combine it with -i.', { short: 't' }),
    defineFlag('attach', 'bool', 'Connect your terminal once the container runs. -i turns this on.'),
    detachKeysFlag,
    defineFlag('rm', 'bool', 'Clean up the pod when your attached session ends.'),
    defineFlag('quiet', 'bool', "Hide kubectl's own notices.", { short: 'q' }),
    defineFlag('leave-stdin-open', 'bool', 'If true, keep stdin open after the first attach ends.'),
    ...overrideFlags,
    ...unusedDeleteFlags,
    cascadeFlag,
    recordFlag,
    defineFlag('pod-running-timeout', 'duration', "How long to wait if there's no running pod yet.", { initial: '1m0s' }),
  ],
  run: runPod,
};
