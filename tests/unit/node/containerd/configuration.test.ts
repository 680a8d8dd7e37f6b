import { describe, expect, it } from 'vitest';
import { readContainerdSettings } from '../../../../src/node/containerd/configuration.ts';
import { containerdConfiguration } from '../../../../src/tools/node-tools/packages/containerd.ts';
import { filesWith } from './files-with.ts';

const read = (text: string) => readContainerdSettings(filesWith({ '/etc/containerd/config.toml': text }));
const CRI = 'plugins."io.containerd.grpc.v1.cri"';

describe('config.toml', () => {
  it('may have another path, which then has to exist', () => {
    const files = filesWith({ '/srv/own.toml': 'disabled_plugins = ["cri"]' });
    expect(readContainerdSettings(files, '/srv/own.toml').hasCri).toBe(false);
    expect(() => readContainerdSettings(files, '/srv/other.toml')).toThrow('no such file');
  });

  it('of a new node only adds the cgroup driver to the defaults', () => {
    expect(read(containerdConfiguration(true))).toEqual({ ...readContainerdSettings(filesWith({})), hasSystemdCgroup: true });
  });

  it.each<[string, object]>([
    ['disabled_plugins = ["cri"] # as Docker ships it', { hasCri: false }],
    [
      `version = 2\n[${CRI}]\nsandbox_image = "a/\\u0062:1"\ncni = { bin_dir = '/b' }`,
      { sandboxImage: 'a/b:1', cniBinaryDirectories: ['/b'] },
    ],
    [
      `version = 3\n[plugins.'io.containerd.cri.v1.runtime'.cni]\nbin_dirs = [\n '/a', # first\n '/b',\n]`,
      { cniBinaryDirectories: ['/a', '/b'] },
    ],
    [`version = 2\n[${CRI}.containerd]\ndefault_runtime_name = "kata"`, { hasCri: false }],
    [
      'oom_score = -9\n[[x]]\n[debug]\nlevel = """\ndebug"""',
      { hasCri: true, warnings: [expect.stringMatching(/no effect in this lab: oom_score, x, debug.level$/)] },
    ],
  ])('%j has its effect', (text, settings) => {
    expect(read(text)).toMatchObject(settings);
  });

  it.each([
    ['version = 2\nSystemdCgroup true', 'at row 2 column 15: toml: expected character ='],
    ['[a]\n[a]', 'table a already exists'],
    ['a = 1\na = 2', 'key a is already defined'],
    ['a = "b\n', 'basic strings cannot have new lines'],
    ['a = [1', 'separated by commas'],
    [`a = ${'['.repeat(100_000)}`, 'nested too deeply'],
    [`[${CRI}.containerd.runtimes.runc.options]\nSystemdCgroup = "true"`, 'cannot decode SystemdCgroup into a field of type bool'],
    ['version = 4', 'equal to or less than `3`'],
    ['version = 2\ndisabled_plugins = ["cri"]', 'invalid disabled plugin URI "cri"'],
  ])('is refused (%#)', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});

it.each<[string, object]>([
  ['[plugins.cri]\nsandbox_image = "old"\ncni.conf_dir = "/c"', { sandboxImage: 'old', cniConfigurationDirectory: '/c', warnings: [] }],
  ['version = 3\n[plugins."io.containerd.cri.v1.images".pinned_images]\nsandbox = "new"', { sandboxImage: 'new', warnings: [] }],
  [
    `[${CRI}.containerd.runtimes.runc.options]\nBinaryName = "crun"\nSystemdCgroup = false`,
    { runtimeBinary: 'crun', hasSystemdCgroup: false },
  ],
  [`[${CRI}.containerd]\ndefault_runtime_name = "kata"`, { warnings: [expect.stringContaining('no corresponding runtime configured')] }],
  [
    'root = ""\nimports = []\ndisabled_plugins = ["zfs"]',
    { hasCri: true, warnings: [expect.stringMatching(/lab: disabled_plugins \(zfs\)$/)] },
  ],
])('reads %j', (text, settings) => expect(read(text)).toMatchObject(settings));

it.each([
  ['version = "2"', 'int'],
  ['disabled_plugins = "cri"', '[]string'],
  ['disabled_plugins = [1]', '[]string'],
  [`[${CRI}]\nsandbox_image = 1`, 'string'],
])('refuses the type of %j', (text, type) => {
  expect(() => read(text)).toThrow(`into a field of type ${type}`);
});
