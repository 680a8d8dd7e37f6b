import { describe, expect, it } from 'vitest';
import { fileKeyReader, findEnvValue } from '../../../../src/node/kubelet/env-files.ts';
import { createPodBench, writeFiles } from './pod-bench.ts';
import { podOf } from './pod-fixtures.ts';

describe('a file with variables', () => {
  it.each([
    ["# A='no'\n\n  A='$x\ny' # note\nbroken", '$x\ny'],
    ["B='\nA=1'\r\nA='2'", '2'],
    ["B='1'\n  ", undefined],
  ])('%j has the value %j', (text, value) => expect(findEnvValue(text, 'A')).toBe(value));

  it.each([
    ['\nA', "line 2: missing '='"],
    ["A ='1'", "whitespace before '='"],
    ["='1'", 'empty variable name'],
    ['A="1"', 'enclosed in single quotes'],
    ["A='1", 'unclosed single quote'],
    ["A='1' 2", 'after closing quote'],
  ])('%j is refused', (text, message) => expect(() => findEnvValue(text, 'A')).toThrow(message));
});

describe('a fileKeyRef', () => {
  function setUp() {
    const { process, volumes, files, logs } = createPodBench();
    writeFiles(files, { '/volumes/v/env': "A='volume'\nEMPTY=''\n", '/volumes/v/sub/broken': 'A', '/env': "A='node'\n" });
    for (const [name, target] of Object.entries({ absolute: '/env', relative: '../../../env', near: 'broken', loop: 'loop' }))
      files.symlink(target, `/volumes/v/sub/${name}`);
    const read = (path: string, key = 'A', optional = false) =>
      fileKeyReader(process, volumes, podOf())({ volumeName: 'v', path, key, optional });
    return { read, logs };
  }

  it.each(['env', 'sub/absolute', 'sub/relative'])('reads %s inside its volume', (path) => {
    expect(setUp().read(path)).toBe('volume');
  });

  it.each(['MISSING', 'EMPTY'])('needs the key %s unless it is optional', (key) => {
    const { read } = setUp();
    expect(read('env', key, true)).toBeUndefined();
    expect(() => read('env', key)).toThrow(`environment variable key "${key}" not found in file "/volumes/v/env"`);
  });

  it("logs why a file can't be parsed", () => {
    const { read, logs } = setUp();
    expect(() => read('sub/near')).toThrow("couldn't parse env file");
    expect(logs).toEqual([
      `error: "Failed to parse env file" err="invalid environment variable format at line 1: missing '='" pod="shop/web"`,
    ]);
  });

  it('refuses a loop of links', () => {
    expect(() => setUp().read('sub/loop')).toThrow('too many levels of symbolic links');
  });
});
