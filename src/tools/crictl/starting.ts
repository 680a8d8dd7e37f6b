/** The crictl commands `runp`, `create`, `start` and `run`, which start sandboxes and containers from JSON files, without a kubelet. */
import type { cri } from '#contracts';
import type { Process } from '#host';
import { resolvePath } from '#shell';
import { errorMessage, isObject, type Flags } from '#stdlib';
import { idsOf, type CrictlAction, type CrictlCommand } from './command.ts';
import { CrictlError, type Runtime } from './runtime-client.ts';

type Texts = Readonly<Record<string, string>>;

/** The fields of CRI's PodSandboxConfig and ContainerConfig that have an effect. */
interface ConfigFile {
  readonly metadata?: Partial<cri.PodSandboxMetadata>;
  readonly labels?: Texts;
  readonly annotations?: Texts;
  readonly hostname?: string;
  readonly image?: { readonly image?: string };
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly envs?: cri.ContainerConfig['env'];
  readonly working_dir?: string;
  readonly log_path?: string;
}

const isText = (value: unknown): boolean => typeof value === 'string';
const isTexts = (value: unknown): boolean => isObject(value) && Object.values(value).every(isText);
const isTextList = (value: unknown): boolean => Array.isArray(value) && value.every(isText);

const FIELD_VALIDATORS: Readonly<Record<keyof ConfigFile, (value: unknown) => boolean>> = {
  metadata: (value) =>
    isObject(value) && Object.entries(value).every(([name, each]) => (name === 'attempt' ? Number.isInteger(each) : isText(each))),
  labels: isTexts,
  annotations: isTexts,
  hostname: isText,
  image: isTexts,
  command: isTextList,
  args: isTextList,
  envs: (value) => Array.isArray(value) && value.every((each) => isObject(each) && isText(each['key']) && isText(each['value'])),
  working_dir: isText,
  log_path: isText,
};

async function readConfig({ files, cwd, stderr }: Process, path: string): Promise<ConfigFile> {
  const full = resolvePath(cwd, path);
  if (files.stat(full)?.kind !== 'file') throw new CrictlError(`config at ${path} not found`);
  let config: unknown;
  try {
    config = JSON.parse(files.readText(full));
  } catch (error) {
    throw new CrictlError(`config at ${path} isn't valid JSON: ${errorMessage(error)}`);
  }
  if (!isObject(config)) throw new CrictlError(`config at ${path} isn't a JSON object`);
  for (const [name, value] of Object.entries(config)) {
    if (!Object.hasOwn(FIELD_VALIDATORS, name)) await stderr.write(`Warning: "${name}" in ${path} has no effect in this lab\n`);
    else if (!FIELD_VALIDATORS[name as keyof ConfigFile](value))
      throw new CrictlError(`config at ${path}: cannot unmarshal field "${name}"`);
  }
  return config;
}

async function sandboxConfig(process: Process, path: string): Promise<cri.PodSandboxConfig> {
  const { metadata = {}, labels = {}, annotations = {}, hostname = process.hostname } = await readConfig(process, path);
  const { name, namespace, uid, attempt = 0 } = metadata;
  if (!name || !namespace || !uid) throw new CrictlError('name, namespace or uid is not in metadata');
  const network = { hostname, hostNetwork: false, dnsServers: [], dnsSearches: [], dnsOptions: [] };
  return { metadata: { name, namespace, uid, attempt }, labels, annotations, ...network };
}

async function containerConfig(process: Process, path: string): Promise<cri.ContainerConfig> {
  const file = await readConfig(process, path);
  if (!file.metadata?.name) throw new CrictlError('name is not in metadata');
  if (!file.image?.image) throw new CrictlError('image cannot be empty');
  return {
    metadata: { name: file.metadata.name, attempt: file.metadata.attempt ?? 0 },
    image: file.image.image,
    command: file.command ?? [],
    args: file.args ?? [],
    workingDir: file.working_dir ?? '',
    env: file.envs ?? [],
    labels: file.labels ?? {},
    annotations: file.annotations ?? {},
    logPath: file.log_path ?? '',
    mounts: [],
    stdin: false,
    tty: false,
    privileged: false,
    cpuRequestMillis: 0,
    cpuLimitMillis: 0,
    memoryLimitBytes: 0,
  };
}

/** Returns the command's arguments. Throws CrictlError unless there's exactly one for each of `names`. */
function operandsOf({ args }: Flags, ...names: readonly string[]): readonly string[] {
  if (args.length !== names.length) throw new CrictlError(`expected arguments: ${names.join(' ')}`);
  return args;
}

const runSandbox = async (runtime: Runtime, config: cri.PodSandboxConfig): Promise<string> =>
  (await runtime.call<cri.PodSandboxReference>('Runtime/RunPodSandbox', { config })).podSandboxId;

const createContainer = async (runtime: Runtime, podSandboxId: string, config: cri.ContainerConfig): Promise<string> =>
  (await runtime.call<cri.ContainerReference>('Runtime/CreateContainer', { podSandboxId, config })).containerId;

const runp: CrictlAction = async (process, runtime, flags) => {
  const [path] = operandsOf(flags, 'pod-config.json');
  await process.stdout.write(`${await runSandbox(runtime, await sandboxConfig(process, path!))}\n`);
};

const create: CrictlAction = async (process, runtime, flags) => {
  const [prefix, containerPath, sandboxPath] = operandsOf(flags, 'POD', 'container-config.json', 'pod-config.json');
  const config = await containerConfig(process, containerPath!);
  // The pod's config file is only validated, because the runtime already has the sandbox's configuration.
  await sandboxConfig(process, sandboxPath!);
  const { id } = await runtime.sandbox(prefix!);
  await process.stdout.write(`${await createContainer(runtime, id, config)}\n`);
};

const start: CrictlAction = async (process, runtime, flags) => {
  for (const prefix of idsOf(flags)) {
    await runtime.call('Runtime/StartContainer', { containerId: (await runtime.container(prefix)).id });
    await process.stdout.write(`${prefix}\n`);
  }
};

const run: CrictlAction = async (process, runtime, flags) => {
  const [containerPath, sandboxPath] = operandsOf(flags, 'container-config.json', 'pod-config.json');
  const config = await containerConfig(process, containerPath!);
  const podSandboxId = await runSandbox(runtime, await sandboxConfig(process, sandboxPath!));
  await runtime.pull(config.image);
  const containerId = await createContainer(runtime, podSandboxId, config);
  await runtime.call('Runtime/StartContainer', { containerId });
  await process.stdout.write(`${containerId}\n`);
};

export const startingCommands: Readonly<Record<string, CrictlCommand>> = Object.freeze({
  runp: { run: runp },
  create: { run: create },
  start: { run: start },
  run: { run },
});
