/**
 * These tables define the architecture: which module may import which, and which packages each may use. Everything else is forbidden.
 * A change here changes the architecture, so a surprising one needs a record in docs/contribute/adr.
 */

/** The top folders of `src` are layers, from the lowest to the highest. A file imports only from its own folder and those before it. */
export const layers: readonly string[] = [
  ...['stdlib', 'os', 'kubernetes'],
  ...['control-plane', 'node', 'addons', 'images', 'tools', 'cluster'],
  ...['texts', 'diagnoses', 'lab', 'course', 'lessons'],
  ...['authoring', 'command', 'ui', 'main.ts'],
];

const clientModules = ['apimachinery', 'api', 'client', 'host'] as const;

/** Each module may import the listed modules, through their entry points. An entry that is never used fails the gate. */
export const allowedImports: Readonly<Record<string, readonly string[]>> = {
  stdlib: ['stdlib/regexp'],
  'stdlib/regexp': [],
  'stdlib/template': [],
  'stdlib/yaml': [],
  'stdlib/zip': [],
  apimachinery: [],
  raft: [],
  'program-index': [],
  'code-blocks': ['program-index'],
  runner: ['code-blocks', 'course', 'rules'],
  live: ['code-blocks', 'embedding', 'scenarios', 'texts'],
  scenarios: ['code-blocks', 'lab'],
  releases: [],
  lifecycle: ['contracts', 'host/lifecycle'],
  host: ['host/contracts'],
  'host/contracts': [],
  'host/lifecycle': ['host/contracts'],
  loader: [],
  'host/browser': ['loader'],
  'host/simulated': [],
  rules: ['apimachinery'],
  api: ['apimachinery', 'rules'],
  contracts: ['host/contracts'],
  shell: ['host'],
  etcd: ['raft', 'host', 'contracts', 'lifecycle', 'etcd/errors', 'etcd/store-pointers'],
  'etcd/client': ['host', 'contracts', 'etcd/errors'],
  'etcd/errors': ['host'],
  'etcd/store-pointers': ['host'],
  client: ['apimachinery', 'api', 'host', 'lifecycle', 'rules'],
  apiserver: [...clientModules, 'contracts', 'etcd/client', 'etcd/errors', 'rules'],
  controllers: [...clientModules, 'rules'],
  scheduler: [...clientModules, 'contracts', 'rules'],
  kubelet: [...clientModules, 'contracts', 'lifecycle', 'rules'],
  'kube-proxy': ['api', 'client', 'host'],
  cni: [...clientModules, 'rules'],
  'pod-networks': [...clientModules, 'cni', 'kube-proxy', 'rules', 'pod-networks/manifests'],
  'pod-networks/manifests': ['apimachinery'],
  coredns: ['api', 'client', 'host'],
  addons: [...clientModules, 'rules'],
  'load-balancing': ['load-balancing/backends', 'shell', 'api', 'client', 'host'],
  'load-balancing/backends': ['host'],
  containerd: ['host', 'contracts', 'shell', 'containerd/oci'],
  'containerd/oci': ['host'],
  images: ['api', 'host', 'contracts', 'shell', 'containerd/oci', 'rules'],
  systemd: ['shell', 'host', 'host/contracts', 'host/lifecycle'],
  kubeadm: ['shell', ...clientModules, 'contracts', 'rules'],
  crictl: ['shell', 'host', 'contracts'],
  'node-tools': ['program-index', 'systemd', 'shell', 'host', 'contracts', 'containerd/oci'],
  kubectl: ['shell', ...clientModules, 'rules', 'pod-networks/manifests'],
  docker: ['shell', 'host', 'contracts', 'images', 'containerd', 'containerd/oci'],
  minikube: ['apimachinery', 'shell', 'host', 'contracts'],
  helm: ['kubectl', 'shell', ...clientModules, 'rules', 'pod-networks/manifests'],
  cilium: ['kubectl', 'api', 'host', 'pod-networks/manifests'],
  calicoctl: ['kubectl', 'shell', 'host'],
  etcdctl: ['shell', 'host', 'contracts', 'etcd/client', 'etcd/errors'],
  provisioning: ['kubeadm', 'node-tools', 'systemd', 'shell', ...clientModules, 'contracts'],
  workstation: ['provisioning', 'shell', ...clientModules, 'contracts', 'rules'],
  cluster: [
    ...['etcd', 'apiserver', 'controllers', 'scheduler', 'kubelet', 'containerd', 'containerd/oci', 'kube-proxy', 'cni'],
    ...['pod-networks', 'cilium', 'calicoctl'],
    ...['coredns', 'addons', 'images', 'systemd', 'load-balancing', 'load-balancing/backends'],
    ...['shell', 'kubeadm', 'crictl', 'node-tools', 'kubectl', 'helm', 'minikube', 'docker', 'etcdctl', 'provisioning', 'workstation'],
    ...['client', 'host', 'contracts', 'lifecycle', 'etcd/store-pointers', 'program-index'],
  ],
  spec: [],
  facts: ['contracts', 'spec'],
  texts: ['facts'],
  diagnoses: ['apimachinery', 'api', 'contracts', 'rules', 'spec', 'facts', 'texts'],
  course: ['spec', 'texts'],
  lab: ['spec', 'facts', 'contracts', 'lab/faults', 'lab/internals-key', 'lifecycle'],
  'lab/internals-key': [],
  'lab/drill': ['spec', 'lab', 'lab/watch', 'diagnoses', 'apimachinery', 'rules'],
  'lab/faults': [],
  'lab/fetch': ['contracts'],
  'lab/file': ['facts'],
  'lab/share': ['spec', 'rules'],
  'lab/watch': ['apimachinery'],
  lessons: [
    'spec',
    'texts',
    'code-blocks',
    'course',
    'lab',
    'lab/faults',
    'lab/watch',
    'apimachinery',
    'lifecycle',
    'rules',
    'program-index',
  ],
  'lab/bridge': ['contracts', 'lab', 'host'],
  embedding: ['code-blocks', 'course', 'scenarios', 'lab', 'lab/bridge', 'loader'],
  ui: [
    'texts',
    'diagnoses',
    'spec',
    'code-blocks',
    'runner',
    'scenarios',
    'course',
    'loader',
    'embedding',
    'lab',
    'lab/share',
    'lab/watch',
    'facts',
    'lab/internals-key',
    'lessons',
    'lab/faults',
    'apimachinery',
    'api',
    'rules',
    'lifecycle',
  ],
  'lab/library': ['spec', 'lab', 'lab/browser', 'lab/simulated', 'lab/bridge/listener'],
  'lab/bridge/listener': ['lab'],
  'lab/simulated/copies': ['lab', 'lab/fetch', 'lab/file', 'host/simulated'],
  'lab/simulated': ['spec', 'lab/drill', 'lab/simulated/copies', 'lab/file', 'lab', 'lab/fetch', 'cluster', 'contracts', 'host/simulated'],
  'lab/browser': ['spec', 'lab/drill', 'lab', 'lab/fetch', 'lab/file', 'host/browser', 'loader'],
  main: ['start', 'ui'],
  start: ['spec', 'lab', 'lessons', 'lab/browser', 'embedding', 'ui', 'lab/bridge', 'host/browser'],
  workers: ['cluster', 'host', 'host/browser', 'contracts', 'loader', 'lab/browser', 'lab/drill', 'lab/simulated/copies'],
  authoring: [
    'spec',
    'code-blocks',
    'runner',
    'scenarios',
    'course',
    'lab',
    'lab/simulated',
    'lessons',
    'shell',
    'texts',
    'authoring/texts',
    'containerd/oci',
    'stdlib/zip',
    'rules',
  ],
  'authoring/disk': [],
  'authoring/check-course': [],
  'authoring/texts': ['texts'],
  'lab/bridge/node': [],
  command: [
    ...['apimachinery', 'api', 'rules', 'containerd/oci', 'images', 'cluster', 'spec', 'diagnoses'],
    ...['lab', 'lab/drill', 'lab/library', 'lab/bridge/node', 'lessons'],
    ...['authoring', 'authoring/check-course', 'authoring/disk', 'authoring/texts'],
  ],
};

/** Of the modules that one may import, those whose code it must not load. It imports them with `import type`. */
export const typeImports: Readonly<Record<string, readonly string[]>> = { ui: ['api'], diagnoses: ['api'], workers: ['lab/browser'] };

/** Each layer of `src/ui` may import only those before it. */
export const uiLayers: readonly string[] = ['components', 'model', 'state', 'features', 'app', 'index.ts'];

/** Inside these folders, not even whole subfolders may import each other in a cycle. */
export const layeredFolders: readonly string[] = ['src/ui/', 'src/lab/'];

/** The top-level folders that hold other modules, and the modules in each. Every other module's folder is `src/` plus its name. */
export const groups: Readonly<Record<string, readonly string[]>> = {
  'control-plane': ['apiserver', 'etcd', 'raft', 'scheduler', 'controllers', 'load-balancing'],
  node: ['kubelet', 'containerd', 'kube-proxy', 'cni'],
  addons: ['coredns', 'pod-networks'],
  kubernetes: ['api', 'apimachinery', 'client', 'contracts', 'lifecycle', 'releases', 'rules'],
  tools: [
    'kubectl',
    'helm',
    'cilium',
    'calicoctl',
    'minikube',
    'docker',
    'kubeadm',
    'etcdctl',
    'crictl',
    'node-tools',
    'program-index',
    'provisioning',
    'workstation',
  ],
  os: ['host', 'shell', 'systemd'],
  course: ['code-blocks', 'embedding', 'live', 'runner', 'scenarios'],
  cluster: ['spec', 'facts'],
  ui: ['start'],
  stdlib: ['loader'],
};

/** Every folder may import the standard library and, outside src/os, the table of releases. The table above doesn't list them. */
export const isStandardLibrary = (module: string): boolean => module === 'releases' || module === 'stdlib' || module.startsWith('stdlib/');

/** Modules inside another folder (a folder, or one file): they may use the enclosing folder's own files where true, and never the other way round. */
export const nestedModules: Readonly<Record<string, { readonly mayUseEnclosing: boolean }>> = {
  'stdlib/regexp': { mayUseEnclosing: true },
  'stdlib/template': { mayUseEnclosing: true },
  'stdlib/yaml': { mayUseEnclosing: true },
  'stdlib/zip': { mayUseEnclosing: false },
  'host/browser': { mayUseEnclosing: true },
  'host/contracts': { mayUseEnclosing: false },
  'host/lifecycle': { mayUseEnclosing: false },
  'host/simulated': { mayUseEnclosing: true },
  'etcd/client': { mayUseEnclosing: false },
  'etcd/errors': { mayUseEnclosing: false },
  'etcd/store-pointers': { mayUseEnclosing: false },
  'pod-networks/manifests': { mayUseEnclosing: false },
  'containerd/oci': { mayUseEnclosing: false },
  'load-balancing/backends': { mayUseEnclosing: false },
  'authoring/disk': { mayUseEnclosing: true },
  'authoring/check-course': { mayUseEnclosing: true },
  'authoring/texts': { mayUseEnclosing: false },
  'lab/drill': { mayUseEnclosing: false },
  'lab/faults': { mayUseEnclosing: true },
  'lab/fetch': { mayUseEnclosing: false },
  'lab/file': { mayUseEnclosing: true },
  'lab/internals-key': { mayUseEnclosing: false },
  'lab/share': { mayUseEnclosing: true },
  'lab/watch': { mayUseEnclosing: false },
  'lab/browser': { mayUseEnclosing: false },
  'lab/simulated': { mayUseEnclosing: false },
  'lab/simulated/copies': { mayUseEnclosing: true },
  'lab/library': { mayUseEnclosing: false },
  'lab/bridge': { mayUseEnclosing: false },
  'lab/bridge/listener': { mayUseEnclosing: true },
  'lab/bridge/node': { mayUseEnclosing: true },
};

/** Modules that hold types and nothing that runs. What they import is types, too. */
export const typesOnly: readonly string[] = ['contracts', 'host/contracts'];

/** A package, who may use it, and what for. `types` means `import type` only. */
export interface PackageRule {
  readonly name: string;
  readonly modules: readonly string[];
  readonly why: string;
  readonly types?: boolean;
}

export const packages: readonly PackageRule[] = [
  { name: '@noble/ciphers', modules: ['apiserver', 'helm'], why: 'AES for encryption at rest and in charts, synchronous and replayable' },
  {
    name: '@noble/curves',
    modules: ['host', 'node-tools'],
    why: 'ECDSA P-256, and Ed25519 keys for ssh, synchronous and replayable; everybody else uses process.crypto',
  },
  {
    name: '@noble/hashes',
    modules: ['host', 'helm'],
    why: 'SHA-2, HMAC and scrypt, synchronous and replayable; everybody else uses process.crypto',
  },
  { name: 'comlink', modules: ['host/browser', 'workers'], why: 'calls between page and workers' },
  { name: 'idb', modules: ['host/browser'], why: 'IndexedDB with promises, for the disk of a machine' },
  { name: 'bits-ui', modules: ['ui'], why: 'keyboard and focus in tabs and toggle groups' },
  { name: 'lucide', modules: ['ui'], why: 'the icons' },
  { name: 'svelte', modules: ['ui'], why: 'the page' },
  { name: '@xterm/xterm', modules: ['ui'], why: 'the terminal, loaded after first paint' },
  { name: 'get-east-asian-width', modules: ['stdlib'], why: 'the width of characters on a terminal' },
  { name: '@xterm/addon-fit', modules: ['ui'], why: 'the terminal fills its panel' },
  { name: '@codemirror/state', modules: ['ui'], why: 'the code editor, loaded on first use' },
  { name: '@codemirror/view', modules: ['ui'], why: 'the code editor, loaded on first use' },
  { name: '@codemirror/commands', modules: ['ui'], why: 'editing keys and undo' },
  { name: '@codemirror/search', modules: ['ui'], why: 'find and replace' },
  { name: '@codemirror/autocomplete', modules: ['ui'], why: 'the list of suggestions' },
  { name: '@codemirror/language', modules: ['ui'], why: 'highlighting and indentation' },
  { name: '@codemirror/lang-yaml', modules: ['ui'], why: 'the grammar for highlighting YAML' },
  { name: '@lezer/highlight', modules: ['ui'], why: 'the names of highlighted tokens' },
  { name: 'diff', modules: ['ui'], why: 'what an edit changes, line by line; loaded with the editor' },
  {
    name: 'fflate',
    modules: ['authoring', 'command', 'ui', 'shell', 'stdlib/zip'],
    why: 'gzip, tar and zip, and progress that has to fit into the 4,096 characters of SCORM 1.2',
  },
  { name: 'minisearch', modules: ['ui'], why: "the handbook's search; loaded with the handbook" },
  { name: 're2js', modules: ['stdlib/regexp'], why: 'regular expressions in linear time; loaded on first use' },
  { name: 'devalue', modules: ['shell'], why: "saves a running script's maps and shared objects" },
  { name: 'unbash', modules: ['shell', 'lessons', 'command'], why: "the grammar of the shell's language" },
  {
    name: 'xstate',
    modules: ['lifecycle', 'host/lifecycle', 'lessons'],
    why: 'lifecycles as data, the same for the cluster and for the diagram',
  },
  {
    name: 'yaml',
    modules: ['authoring', 'stdlib/yaml', 'lessons', 'shell'],
    why: 'manifests, kubeconfigs, static pods, yq, and the fields of lessons',
  },
  { name: 'ts-fsrs', modules: ['lessons'], why: 'the schedule of Review; loaded with the first answer' },
  { name: 'marked', modules: ['lessons', 'authoring'], why: "lessons' Markdown as tokens, and an author's pages" },
  { name: 'parse5', modules: ['authoring'], why: "filters the HTML in an author's pages, as a browser parses it" },
  { name: 'highlight.js', modules: ['authoring'], why: "highlights the code in an author's pages, at build time" },
  { name: 'ignore', modules: ['authoring'], why: 'the patterns of .gitignore, without Git' },
  { name: 'kubernetes-models', modules: ['api', 'rules'], why: 'the types of the kinds', types: true },
  { name: 'ws', modules: ['lab/bridge'], why: "the frames and the handshake of the bridge's WebSockets" },
  {
    name: 'node:',
    modules: ['lab/bridge', 'authoring', 'command'],
    why: "the bridge's server, the command and the authors' tools run in Node",
  },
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
    files: /^src\/kubernetes\/api\/(?!schema\/)[^/]+\/[^/]+\.ts$/,
    indexes: /^src\/kubernetes\/api\/(index|registry|kinds|[^/]+\/index)\.ts$/,
    member: /export const \w+(?:: \w*Kind\b|[^=\n]*= (?:defineKind|kind)\()/,
  },
  {
    what: 'kubectl verb',
    files: /^src\/tools\/kubectl\/commands\/.+\.ts$/,
    indexes: /^src\/tools\/kubectl\/commands\/([^/]+\/)?index\.ts$/,
    member: /export const \w+: \w*(Command|Verb)\b/,
  },
  {
    what: 'controller',
    files: /^src\/control-plane\/controllers\/[^/]+\.ts$/,
    indexes: /^src\/control-plane\/controllers\/(index|all-controllers)\.ts$/,
    member: /defineController\(|export const \w+: \w*Controller\b/,
  },
  {
    what: 'coach rule',
    files: /^src\/lessons\/engine\/coach\/rules\/.+\.ts$/,
    indexes: /^src\/lessons\/engine\/coach\/rule-list\.ts$/,
    member: /^export /m,
  },
  {
    what: 'scheduler plugin',
    files: /^src\/control-plane\/scheduler\/plugins\/.+\.ts$/,
    indexes: /^src\/control-plane\/scheduler\/plugins\/index\.ts$/,
    member: /export const \w+: \w*Plugin\b/,
  },
  {
    what: 'admission plugin',
    files: /^src\/control-plane\/apiserver\/admission\/.+\.ts$/,
    indexes: /^src\/control-plane\/apiserver\/admission\/index\.ts$/,
    member: /export const \w+: \w*(Plugin|Admission)\b/,
  },
  {
    what: 'image',
    files: /^src\/images\/catalog\/entries\/.+\.ts$/,
    indexes: /^src\/images\/catalog\/entries\/(index|common-images)\.ts$/,
    member: /export const \w+: \w*Image\w*\b/,
  },
  { what: 'fault', files: /^src\/lab\/faults\/.+\.ts$/, indexes: /^src\/lab\/faults\/index\.ts$/, member: /export const \w+: \w*Fault\b/ },
];
