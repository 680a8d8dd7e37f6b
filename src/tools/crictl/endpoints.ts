/** crictl takes its connection settings from its flags, its environment or its configuration file. Only containerd's socket exists. */
import type { Process } from '#host';
import { resolvePath } from '#shell';
import type { Flags } from '#stdlib';
import { readYaml, YamlError } from '#stdlib/yaml';
import { CrictlError, unreachable } from './runtime-client.ts';

const CONFIG = '/etc/crictl.yaml';
const CONTAINERD = /^(unix:\/\/)?(\/var)?\/run\/containerd\/containerd\.sock$/;

function readConfig({ files, cwd }: Process, given: string | undefined): Readonly<Record<string, unknown>> {
  const path = resolvePath(cwd, given ?? CONFIG);
  if (files.stat(path)?.kind !== 'file') {
    if (given !== undefined) throw new CrictlError(`load config file: stat ${given}: no such file or directory`);
    return {};
  }
  try {
    return (readYaml(files.readText(path)) ?? {}) as Record<string, unknown>;
  } catch (error) {
    throw error instanceof YamlError ? new CrictlError(`load config file: ${error.message}`) : error;
  }
}

/** Returns the timeout and debug settings. Throws CrictlError if a configured endpoint isn't containerd's socket. */
export function connectionSettings(process: Process, flags: Flags): { timeoutMs: number | undefined; isDebug: boolean } {
  const config = readConfig(process, flags.get('config') ?? process.env['CRI_CONFIG_FILE']);
  for (const [name, variable] of [
    ['runtime-endpoint', 'CONTAINER_RUNTIME_ENDPOINT'],
    ['image-endpoint', 'IMAGE_SERVICE_ENDPOINT'],
  ] as const) {
    const endpoint = flags.get(name) ?? process.env[variable] ?? config[name];
    if (typeof endpoint === 'string' && endpoint !== '' && !CONTAINERD.test(endpoint))
      throw unreachable(endpoint, 'no such file or directory');
  }
  return {
    timeoutMs: flags.durationMs('timeout') || Number(config['timeout']) * 1000 || undefined,
    isDebug: flags.on('debug', config['debug'] === true),
  };
}
