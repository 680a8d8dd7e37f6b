/** containerd's config.toml, in versions 1 to 3. It is read once, when containerd starts. */
import type { Files } from '#host';
import { errorMessage } from '#stdlib';
import { readToml, type TomlTable, type TomlValue } from '#stdlib';

/** The default sandbox image, whose container holds a pod's namespaces. */
export const PAUSE_IMAGE = 'registry.k8s.io/pause:3.10';
const PATH = '/etc/containerd/config.toml';
const CRI = 'io.containerd.grpc.v1.cri';
const RUNTIME = 'io.containerd.cri.v1.runtime';
const IMAGES = 'io.containerd.cri.v1.images';
export const RUNC = 'io.containerd.runc.v2';

export interface ContainerdSettings {
  /** Whether the CRI plugin is loaded. Without it, neither the kubelet nor crictl can use containerd. */
  readonly hasCri: boolean;
  readonly sandboxImage: string;
  readonly cniBinaryDirectories: readonly string[];
  readonly cniConfigurationDirectory: string;
  readonly runtimeType: string;
  readonly runtimeBinary: string;
  /** `SystemdCgroup`. If it isn't set, the runtime works with either of the kubelet's drivers. */
  readonly hasSystemdCgroup: boolean | undefined;
  readonly warnings: readonly string[];
}

/** Removes a value from the document and returns it. Keys that remain at the end are reported as ignored. */
function take(table: TomlTable, [name = '', ...rest]: readonly string[]): TomlValue | undefined {
  const value = table.get(name);
  if (rest.length) return value instanceof Map ? take(value, rest) : undefined;
  table.delete(name);
  return value;
}

const wrongType = (path: readonly string[], type: string): Error =>
  new Error(`failed to unmarshal TOML: toml: cannot decode ${path.at(-1)!} into a field of type ${type}`);

function takeText(table: TomlTable, ...path: readonly string[]): string {
  const value = take(table, path) ?? '';
  if (typeof value !== 'string') throw wrongType(path, 'string');
  return value;
}

function takeList(table: TomlTable, ...path: readonly string[]): string[] {
  const value = take(table, path) ?? [];
  if (!Array.isArray(value) || !value.every((item) => typeof item === 'string')) throw wrongType(path, '[]string');
  return value;
}

const keysIn = (table: TomlTable, prefix = ''): string[] =>
  [...table].flatMap(([name, value]) => {
    if (value instanceof Map) return keysIn(value, `${prefix}${name}.`);
    return value === '' || (Array.isArray(value) && !value.length) ? [] : [prefix + name];
  });

function settingsOf(document: TomlTable, path: string): ContainerdSettings {
  const version = take(document, ['version']) ?? 1;
  if (typeof version !== 'number') throw wrongType(['version'], 'int');
  if (version > 3) throw new Error(`expected containerd config version equal to or less than \`3\`, got \`${version}\``);
  const disabled = takeList(document, 'disabled_plugins');
  const short = version > 1 ? disabled.find((name) => !name.includes('.')) : undefined;
  if (short !== undefined) throw new Error(`invalid disabled plugin URI "${short}" expect io.containerd.x.vx`);
  const isCri = (name: string): boolean => ['cri', CRI, RUNTIME, IMAGES].includes(name);
  const plugins = document.get('plugins');
  const plugin = ['plugins', version === 3 ? RUNTIME : plugins instanceof Map && plugins.has('cri') ? 'cri' : CRI];
  const name = takeText(document, ...plugin, 'containerd', 'default_runtime_name') || 'runc';
  const runtime = [...plugin, 'containerd', 'runtimes', name];
  const type = takeText(document, ...runtime, 'runtime_type') || (name === 'runc' ? RUNC : '');
  const binary = takeText(document, ...runtime, 'options', 'BinaryName');
  const hasSystemdCgroup = take(document, [...runtime, 'options', 'SystemdCgroup']);
  if (hasSystemdCgroup !== undefined && typeof hasSystemdCgroup !== 'boolean') throw wrongType(['SystemdCgroup'], 'bool');
  const image = version === 3 ? ['plugins', IMAGES, 'pinned_images', 'sandbox'] : [...plugin, 'sandbox_image'];
  const sandboxImage = takeText(document, ...image) || PAUSE_IMAGE;
  const directories = [takeText(document, ...plugin, 'cni', 'bin_dir'), ...takeList(document, ...plugin, 'cni', 'bin_dirs')].filter(
    Boolean,
  );
  const cniConfigurationDirectory = takeText(document, ...plugin, 'cni', 'conf_dir') || '/etc/cni/net.d';
  const ignored = [...keysIn(document), ...disabled.filter((each) => !isCri(each)).map((each) => `disabled_plugins (${each})`)];
  const missing = `no corresponding runtime configured in \`containerd.runtimes\` for \`containerd\` \`default_runtime_name = "${name}"`;
  return {
    hasCri: type !== '' && !disabled.some(isCri),
    sandboxImage,
    cniBinaryDirectories: directories.length ? directories : ['/opt/cni/bin'],
    cniConfigurationDirectory,
    runtimeType: type,
    runtimeBinary: binary || 'runc',
    hasSystemdCgroup,
    warnings: [
      ...(type ? [] : [`failed to load plugin ${RUNTIME}: invalid plugin config: ${missing}`]),
      ...(ignored.length ? [`These settings in ${path} have no effect in this lab: ${ignored.join(', ')}`] : []),
    ],
  };
}

/** Reads the configuration. Without the file, the defaults apply. Throws an Error with containerd's text. */
export function readContainerdSettings(files: Files, given?: string): ContainerdSettings {
  if (given && !files.stat(given)) throw new Error(`open ${given}: no such file or directory`);
  const path = given ?? PATH;
  try {
    return settingsOf(readToml(files.stat(path) ? files.readText(path) : ''), path);
  } catch (error) {
    throw new Error(`failed to load TOML from ${path}: ${errorMessage(error)}`, { cause: error });
  }
}
