import { describe, expect, it } from 'vitest';
import { readOptions } from '#shell';

describe('the option reader', () => {
  const spec = { flags: 'fi', values: 'n', long: { force: 'f', format: 'n' }, longOptionalValues: ['backup'] };

  it.each([
    [['--force=no'], "option '--force' doesn't allow an argument"],
    [['--format'], "option '--format' requires an argument"],
    [['--forc'], "unrecognized option '--forc'"],
    [['--=x'], "unrecognized option '--=x'"],
    [['a', '-fz'], "invalid option -- 'z'"],
  ])('refuses %j', (argv, message) => expect(() => readOptions(argv, spec)).toThrow(message));

  it('takes a shortened name only on request, and only while it is unique', () => {
    expect(readOptions(['--forc'], { ...spec, abbreviations: true }).has('f')).toBe(true);
    expect(() => readOptions(['--for'], { ...spec, abbreviations: true })).toThrow("option '--for' is ambiguous");
  });

  it('keeps the order, and an empty value', () => {
    const options = readOptions(['-if', '--backup', 'a', '-n', '', '--', '-i'], spec);
    expect([options.last('i', 'f')?.name, options.value('n'), options.operands]).toEqual(['f', '', ['a', '-i']]);
  });
});
