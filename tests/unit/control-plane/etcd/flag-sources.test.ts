import { describe, expect, it } from 'vitest';
import type { Process } from '#host';
import { CURRENT, releaseNamed } from '#releases';
import { readSettings } from '../../../../src/control-plane/etcd/flag-sources.ts';

function read(argv: string[], env: Record<string, string>, file = '') {
  const { flags, notes } = readSettings(
    { argv, env, cwd: '/', files: { readText: () => file } } as unknown as Process,
    releaseNamed(CURRENT),
  );
  return { flags: Object.fromEntries(flags.entries), notes: notes.map(([level, , fields]) => [level, fields]) };
}

describe('environment variables', () => {
  it('add to the flags, and unknown ones cause a warning', () => {
    expect(read(['--name=a'], { ETCD_DATA_DIR: '/data', ETCD_NAME: '', ETCD_OTHER: '1', HOME: '/root' })).toEqual({
      flags: { name: 'a', 'data-dir': '/data' },
      notes: [
        ['info', { 'variable-name': 'ETCD_DATA_DIR', 'variable-value': '/data' }],
        ['warning', { 'environment-variable': 'ETCD_OTHER=1' }],
      ],
    });
  });

  it.each([
    [{ ETCD_NAME: 'b' }, 'conflicting environment variable is shadowed'],
    [{ ETCD_SNAPSHOT_COUNT: 'many' }, 'invalid value "many" for ETCD_SNAPSHOT_COUNT: parse error'],
  ])('%j are refused', (env, message) => expect(() => read(['--name=a'], env)).toThrow(message));

  it.each(['--help', '--version', 'word'])('are ignored with %s', (argument) => {
    expect(read([argument], { ETCD_OTHER: '1' }).notes).toEqual([]);
  });
});

describe('a configuration file', () => {
  const FILE = `
name: b
wal-dir:
other: 1
snapshot-count: 5
log-outputs: [stdout, stderr]
raft-read-timeout: 5000
raft-write-timeout: 5s
client-transport-security: { cert-file: client.crt }
peer-transport-security: { cert-file: peer.crt }
`;

  it.each([
    [['--config-file=etcd.yaml', '--name=a'], { ETCD_DATA_DIR: '/data' }],
    [[], { ETCD_CONFIG_FILE: 'etcd.yaml' }],
  ])('replaces the flags %j and the variables %j', (argv, env) => {
    expect(read(argv, env, FILE)).toEqual({
      flags: {
        name: 'b',
        'snapshot-count': '5',
        'log-outputs': 'stdout,stderr',
        'raft-read-timeout': '5000ns',
        'raft-write-timeout': '5s',
        'cert-file': 'client.crt',
        'peer-cert-file': 'peer.crt',
      },
      notes: [
        ['info', { path: 'etcd.yaml' }],
        ['warning', { setting: 'other' }],
      ],
    });
  });

  it('must hold a map', () => {
    expect(() => read(['--config-file=etcd.yaml'], {}, 'text')).toThrow('etcd.yaml must hold a map of settings');
  });
});
