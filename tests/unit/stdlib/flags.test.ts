/** Go's flag syntax. The error texts are those of kube-scheduler 1.33 and kubectl (pflag), and of etcd (Go's flag package). */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { declareFlags, FlagError, parseFlags, type FlagOptions, type Flags, type FlagSpec } from '#stdlib';

const SPECS: readonly FlagSpec[] = [
  ...declareFlags({
    bool: 'leader-elect force,f all,a',
    level: 'v,v',
    int: 'port',
    int32: 'burst',
    uint: 'count',
    float: 'qps',
    duration: 'ttl',
    ip: 'address',
    list: 'suites',
    array: 'env',
    string: 'name,n',
  }),
  { name: 'dry-run', type: 'string', bare: 'client', initial: 'none' },
];
const GO: FlagOptions = { dialect: 'go' };

const read = (line: string, options?: FlagOptions): Flags => parseFlags(line.split(' '), SPECS, options);
const summary = (flags: Flags): string => [...flags.names.map((name) => `${name}=${flags.get(name)}`), '|', ...flags.args].join(' ');

describe('pflag', () => {
  it.each([
    ['--leader-elect=True --force=0 --all=t', 'leader-elect=true force=false all=true |'],
    ['--leader-elect false', 'leader-elect=true | false'],
    ['-v=2', 'v=2 |'],
    ['-v 2', 'v=2 |'],
    ['-v2', 'v=2 |'],
    ['-fan web x', 'force=true all=true name=web | x'],
    ['-fa=F', 'force=true all=false |'],
    ['-n=', 'name== |'],
    ['--name --force', 'name=--force |'],
    ['--name=a=b - --name=', 'name= | -'],
    ['--dry-run server', 'dry-run=client | server'],
    ['a --force -- --all', 'force=true | a --all'],
    ['--port=0x1F --burst=-010 --count=1_000 --qps=.5e1', 'port=31 burst=-8 count=1000 qps=5 |'],
  ])('reads %s', (line, expected) => expect(summary(read(line))).toBe(expected));

  it.each([
    ['--leader-elect=ture', 'invalid argument "ture" for "--leader-elect" flag: strconv.ParseBool: parsing "ture": invalid syntax'],
    ['--force=', 'invalid argument "" for "-f, --force" flag: strconv.ParseBool: parsing "": invalid syntax'],
    ['--v=x', 'invalid argument "x" for "-v, --v" flag: strconv.ParseUint: parsing "x": invalid syntax'],
    ['-v=99999999999', 'invalid argument "99999999999" for "-v, --v" flag: strconv.ParseUint: parsing "99999999999": value out of range'],
    ['--port=08', 'invalid argument "08" for "--port" flag: strconv.ParseInt: parsing "08": invalid syntax'],
    ['--burst=2147483648', 'invalid argument "2147483648" for "--burst" flag: strconv.ParseInt: parsing "2147483648": value out of range'],
    ['--qps=x', 'invalid argument "x" for "--qps" flag: strconv.ParseFloat: parsing "x": invalid syntax'],
    ['--ttl=5', 'invalid argument "5" for "--ttl" flag: time: missing unit in duration "5"'],
    [
      '--suites=a,"b',
      'invalid argument "a,\\"b" for "--suites" flag: parse error on line 1, column 5: extraneous or missing " in quoted-field',
    ],
    ['--suites=a"b', 'invalid argument "a\\"b" for "--suites" flag: parse error on line 1, column 2: bare " in non-quoted-field'],
    ['--address=x', 'invalid argument "x" for "--address" flag: failed to parse IP: "x"'],
    ['--no_such=1', 'unknown flag: --no_such'],
    ['--leader_elect', 'unknown flag: --leader_elect'],
    ['-fxa', "unknown shorthand flag: 'x' in -xa"],
    ['-é', "unknown shorthand flag: 'Ã' in -é"],
    ['--name', 'flag needs an argument: --name'],
    ['-fn', "flag needs an argument: 'n' in -n"],
    ['---a', 'bad flag syntax: ---a'],
    ['--=a', 'bad flag syntax: --=a'],
  ])('refuses %s', (line, message) => expect(() => read(line)).toThrow(new FlagError(message)));

  it('splits lists as comma-separated values, and leaves arrays whole', () => {
    const flags = read('--suites=a,"b,""c""" --suites d --env=a,b --env=');
    expect([flags.list('suites'), flags.list('env')]).toEqual([
      ['a', 'b,"c"', 'd'],
      ['a,b', ''],
    ]);
  });

  it('uses fallbacks and defaults only for flags that were not given', () => {
    const flags = read('x --force=false --port=0 --ttl=1m30s -- y');
    expect([flags.on('force', true), flags.on('all', true), flags.on('all')]).toEqual([false, true, false]);
    expect([flags.number('port', 80), flags.number('burst', 9), flags.durationMs('ttl', 1), flags.dashAt]).toEqual([0, 9, 90_000, 1]);
    expect([flags.text('dry-run'), flags.get('dry-run'), flags.given('dry-run')]).toEqual(['none', undefined, false]);
  });

  it('has options for underscores, unknown flags and flags after arguments', () => {
    expect(summary(read('--leader_elect', { normalizesUnderscores: true }))).toBe('leader-elect=true |');
    expect(summary(read('--x 1 --y --z=2 -q --force a', { keepsUnknown: true }))).toBe('x=1 y=true z=2 q=true force=true | a');
    expect(summary(read('-f a --all', { isInterspersed: false }))).toBe('force=true | a --all');
  });
});

describe("Go's flag package", () => {
  it.each([
    ['-name a --port=1 -force=F -a', 'name=a port=1 force=false all=true |'],
    ['-force false -all', 'force=true | false -all'],
    ['--n a -- -all', 'name=a | -all'],
  ])('reads %s', (line, expected) => expect(summary(read(line, GO))).toBe(expected));

  it('groups shorthands on request, as urfave/cli does', () => {
    expect(summary(read('-fan web', { ...GO, groupsShorthands: true }))).toBe('force=true all=true name=web |');
    expect(() => read('-fx', { ...GO, groupsShorthands: true })).toThrow('flag provided but not defined: -fx');
  });

  it.each([
    ['--force=x', 'invalid boolean value "x" for -force: parse error'],
    ['--count=-1', 'invalid value "-1" for flag -count: parse error'],
    ['--count=99999999999999999999999', 'invalid value "99999999999999999999999" for flag -count: value out of range'],
    ['--ttl=5', 'invalid value "5" for flag -ttl: parse error'],
    ['--nope', 'flag provided but not defined: -nope'],
    ['-fa', 'flag provided but not defined: -fa'],
    ['--name', 'flag needs an argument: -name'],
  ])('refuses %s', (line, message) => expect(() => read(line, GO)).toThrow(new FlagError(message)));
});

describe('any command line', () => {
  const names = fc.constantFrom('', '__proto__', 'fa', ...SPECS.flatMap(({ name, short }) => [name, short ?? name]));
  const pieces = fc.constantFrom('0', '1', '9', 'x', 'b', 'o', '_', '-', '+', '.', 'e', 's', 'h', '"', ',', '=', 'True', '\n', '\ud800');
  const value = fc.oneof(fc.string({ unit: pieces, maxLength: 6 }), fc.string({ unit: 'binary' }));
  const flag = fc.tuple(fc.constantFrom('-', '--', '--', '---'), names, fc.constantFrom('', '=', '='), value);
  const word = fc.oneof(
    value,
    flag.map((parts) => parts.join('')),
  );
  const options = fc.record({
    dialect: fc.constantFrom('pflag', 'go'),
    keepsUnknown: fc.boolean(),
    groupsShorthands: fc.boolean(),
    isInterspersed: fc.boolean(),
  });

  function outcome(words: readonly string[], given: FlagOptions = {}): 'read' | 'refused' {
    let flags: Flags;
    try {
      flags = parseFlags(words, SPECS, given);
    } catch (error) {
      if (error instanceof FlagError) return 'refused';
      throw error;
    }
    expect(flags.durationMs('ttl') + flags.number('port') + flags.number('count') + flags.list('suites').length).not.toBeNaN();
    return 'read';
  }

  it('is read, or refused with a FlagError', async () => {
    const seen = new Set<string>();
    const property = fc.property(fc.array(word, { maxLength: 4 }), options, (words, given) => void seen.add(outcome(words, given)));
    await fc.assert(property, { seed: 25, numRuns: 5000 });
    expect([...seen].sort()).toEqual(['read', 'refused']);
  });

  it('may be long', () => {
    const long = 200_000;
    expect(outcome(Array<string>(long).fill('--env=a'))).toBe('read');
    expect(outcome([`-${'f'.repeat(long)}`, `--suites=${'"a",'.repeat(long)}`, `--port=${'0'.repeat(long)}`])).toBe('read');
    for (const name of ['port', 'qps', 'ttl', 'force']) expect(outcome([`--${name}=${'1'.repeat(long)}x`])).toBe('refused');
  });
});
