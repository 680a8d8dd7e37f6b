import { describe, expect, it } from 'vitest';
import { linesOfArguments, readConfiguration } from '../../../../src/images/redis/configuration.ts';

describe('the configuration', () => {
  // The messages are those of Redis 7.0.15 and 8.8.0.
  it.each([
    ['--prot 1', `>>> 'prot "1"'\nBad directive or wrong number of arguments`],
    ['--replicaof=a', 'Bad directive or wrong number of arguments'],
    ['--port abc', "argument couldn't be parsed into an integer"],
    ['--port 99999', 'argument must be between 0 and 65535 inclusive'],
    ['--port 1 2', 'wrong number of arguments'],
    ['--requirepass', 'wrong number of arguments'],
    ['--maxmemory 2xb', 'argument must be a memory value'],
    ['--appendonly maybe', "argument must be 'yes' or 'no'"],
    ['--maxmemory-policy lru', 'must be one of the following: volatile-lru,'],
    ['--save 1', 'Invalid save parameters'],
    ['--replicaof a b', 'Invalid master port'],
  ])('refuses %s', (args, message) => {
    expect(() => readConfiguration(linesOfArguments(args.split(' ')))).toThrow(message);
  });

  it('converts units, joins save points, keeps quoted text, and lists what has no effect', () => {
    const file = ['# A comment', 'MAXMEMORY 2mb\r', 'save 900 1', 'save 60 5', 'hz 20', 'slaveof db 6379'];
    const { config, ignored } = readConfiguration([...file, ...linesOfArguments(['--requirepass', 'a "b" \\c', '--masterauth', ''])]);
    expect(Object.fromEntries(config)).toMatchObject({
      maxmemory: '2097152',
      save: '900 1 60 5',
      replicaof: 'db 6379',
      requirepass: 'a "b" \\c',
      masterauth: '',
    });
    expect(ignored).toEqual(['maxmemory', 'hz']);
  });
});
