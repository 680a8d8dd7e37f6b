/**
 * The plan of the house as data: which room may enter which, and which packages each room may use. What is not listed is forbidden.
 * docs/ARCHITECTURE.md shows the same table in words; a change here is a change of the architecture and wants a decision record.
 */

const words = ['apimachinery', 'api', 'client', 'host'] as const;

/** Rooms that any room of the list may enter, by the front door. A right that nobody uses is taken back. */
export const mayEnter: Readonly<Record<string, readonly string[]>> = {
  stdlib: ['stdlib/regexp'],
  'stdlib/regexp': [],
  'stdlib/yaml': [],
  apimachinery: [],
  raft: [],
  lifecycle: [],
  host: [],
  'host/browser': [],
  'host/simulated': [],
  api: ['apimachinery'],
  contracts: [],
  shell: ['host'],
  etcd: ['raft', 'host', 'contracts', 'lifecycle'],
  'etcd/client': ['host', 'contracts'],
  client: ['apimachinery', 'api', 'host'],
  apiserver: [...words, 'contracts', 'etcd/client', 'lifecycle'],
  controllers: words,
  scheduler: words,
  kubelet: [...words, 'contracts', 'lifecycle'],
  network: words,
  addons: words,
  runtime: ['host', 'contracts', 'shell', 'lifecycle'],
  kubeadm: ['shell', ...words, 'contracts'],
  crictl: ['shell', 'host', 'contracts'],
  'node-tools': ['shell', 'client', 'host', 'contracts'],
  kubectl: ['shell', ...words],
  etcdctl: ['shell', 'host', 'contracts', 'etcd/client'],
  cluster: [
    ...['etcd', 'apiserver', 'controllers', 'scheduler', 'kubelet', 'runtime', 'network', 'addons'],
    ...['shell', 'kubeadm', 'crictl', 'node-tools', 'kubectl', 'etcdctl'],
    ...[...words, 'contracts', 'lifecycle'],
  ],
  lab: ['contracts', 'lab/faults', 'lifecycle'],
  'lab/faults': [],
  'lab/fetch': ['contracts'],
  'lab/file': [],
  'lab/share': [],
  'lab/watch': ['apimachinery'],
  lessons: ['lab', 'lab/faults', 'lab/watch', 'apimachinery', 'lifecycle'],
  bridge: ['lab', 'host'],
  embedding: ['lab', 'bridge'],
  ui: ['embedding', 'lab', 'lab/share', 'lessons', 'lab/faults', 'apimachinery'],
  library: ['lab', 'tab', 'simulated'],
  simulated: ['lab/file', 'lab', 'lab/fetch', 'cluster', 'contracts', 'host/simulated'],
  tab: ['lab', 'lab/fetch', 'lab/file', 'host/browser'],
  main: ['lab', 'lessons', 'tab', 'ui', 'bridge', 'host/browser'],
  workers: ['cluster', 'host', 'host/browser', 'contracts'],
};

/** Every folder may import the standard library and its parts, so the table above doesn't list them. */
export const isStandardLibrary = (room: string): boolean => room === 'stdlib' || room.startsWith('stdlib/');

/** Rooms inside another folder (a folder, or one file): they may use the enclosing folder's own files where true, and never the other way round. */
export const innerRooms: Readonly<Record<string, { readonly mayUseEnclosing: boolean }>> = {
  'stdlib/regexp': { mayUseEnclosing: true },
  'stdlib/yaml': { mayUseEnclosing: true },
  'host/browser': { mayUseEnclosing: true },
  'host/simulated': { mayUseEnclosing: true },
  'etcd/client': { mayUseEnclosing: false },
  'lab/faults': { mayUseEnclosing: true },
  'lab/fetch': { mayUseEnclosing: false },
  'lab/file': { mayUseEnclosing: true },
  'lab/share': { mayUseEnclosing: true },
  'lab/watch': { mayUseEnclosing: false },
};

/** Rooms that hold types and nothing that runs. What they import is types, too. */
export const typesOnly: readonly string[] = ['contracts'];

/** A package, who may use it, and what for. `types` means `import type` only. */
export interface PackageRule {
  readonly name: string;
  readonly rooms: readonly string[];
  readonly why: string;
  readonly types?: boolean;
}

export const packages: readonly PackageRule[] = [
  { name: '@noble/curves', rooms: ['host'], why: 'ECDSA P-256, synchronous and replayable; everybody else uses process.crypto' },
  { name: '@noble/hashes', rooms: ['host'], why: 'SHA-2 and HMAC, synchronous and replayable; everybody else uses process.crypto' },
  { name: 'comlink', rooms: ['host/browser', 'workers'], why: 'calls between page and workers' },
  { name: 'idb', rooms: ['host/browser'], why: 'IndexedDB with promises, for the disk of a machine' },
  { name: 'svelte', rooms: ['ui'], why: 'the page' },
  { name: '@xterm/xterm', rooms: ['ui'], why: 'the terminal, loaded after first paint' },
  { name: '@xterm/addon-fit', rooms: ['ui'], why: 'the terminal fills its panel' },
  { name: 'diff', rooms: ['ui'], why: 'what an edit changes, line by line; loaded with the editor' },
  { name: 'fflate', rooms: ['ui'], why: 'progress has to fit into the 4,096 characters of SCORM 1.2; only in its launch page' },
  { name: 're2js', rooms: ['stdlib/regexp'], why: 'regular expressions in linear time; loaded on first use' },
  { name: 'unbash', rooms: ['shell'], why: "the grammar of the shell's language" },
  { name: 'xstate', rooms: ['lifecycle'], why: 'lifecycles as data, the same for the cluster and for the diagram' },
  {
    name: 'yaml',
    rooms: ['stdlib/yaml', 'lessons'],
    why: 'manifests, kubeconfigs, static pods, and the fields of lessons',
  },
  { name: 'marked', rooms: ['lessons'], why: "lessons' Markdown as tokens, never as HTML" },
  { name: 'kubernetes-models', rooms: ['api'], why: 'the types of the kinds', types: true },
  { name: 'vite', rooms: ['bridge'], why: 'the type of a plug-in', types: true },
  { name: 'node:', rooms: ['bridge'], why: 'the half of the bridge that stands in Node' },
];

/**
 * A folder whose every member is one file named in an index. `files` says which files stand in it, `indexes` where they are named;
 * a file that is no member by its text (`member`) may also be a part that registered files import.
 */
export interface Registry {
  readonly what: string;
  readonly files: RegExp;
  readonly indexes: RegExp;
  readonly member: RegExp;
}

export const registries: readonly Registry[] = [
  {
    what: 'kind',
    files: /^src\/api\/(?!schema\/)[^/]+\/[^/]+\.ts$/,
    indexes: /^src\/api\/(index|registry|kinds|[^/]+\/index)\.ts$/,
    member: /export const \w+(?:: \w*Kind\b|[^=\n]*= (?:defineKind|kind)\()/,
  },
  {
    what: 'kubectl verb',
    files: /^src\/kubectl\/commands\/.+\.ts$/,
    indexes: /^src\/kubectl\/commands\/([^/]+\/)?index\.ts$/,
    member: /export const \w+: \w*(Command|Verb)\b/,
  },
  {
    what: 'controller',
    files: /^src\/controllers\/[^/]+\.ts$/,
    indexes: /^src\/controllers\/index\.ts$/,
    member: /defineController\(|export const \w+: \w*Controller\b/,
  },
  {
    what: 'scheduler plugin',
    files: /^src\/scheduler\/plugins\/.+\.ts$/,
    indexes: /^src\/scheduler\/plugins\/index\.ts$/,
    member: /export const \w+: \w*Plugin\b/,
  },
  {
    what: 'admission plugin',
    files: /^src\/apiserver\/admission\/.+\.ts$/,
    indexes: /^src\/apiserver\/admission\/index\.ts$/,
    member: /export const \w+: \w*(Plugin|Admission)\b/,
  },
  {
    what: 'image',
    files: /^src\/runtime\/images\/.+\.ts$/,
    indexes: /^src\/runtime\/images\/index\.ts$/,
    member: /export const \w+: \w*Image\w*\b/,
  },
  { what: 'fault', files: /^src\/lab\/faults\/.+\.ts$/, indexes: /^src\/lab\/faults\/index\.ts$/, member: /export const \w+: \w*Fault\b/ },
];
