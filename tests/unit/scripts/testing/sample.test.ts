import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isChosen, readSample } from '../../../../scripts/testing/sample.mjs';

test('consecutive samples take every case once', () => {
  const cases = [0, 1, 2, 3, 4, 5, 6];
  expect([100, 101, 102].flatMap((sample) => cases.filter((at) => isChosen(at, 3, sample))).sort()).toEqual(cases);
  expect(cases.filter((at) => isChosen(at, 3, 'all'))).toEqual(cases);
});

test('the setting is a number or "all"', () => {
  expect(['0', '12', 'all'].map((setting) => readSample(setting))).toEqual([0, 12, 'all']);
  expect(() => readSample('1/4')).toThrow('a whole number or "all", not "1/4"');
});

test('without the setting, each commit takes the next sample', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'tabernetes-sample-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const git = (line: string) => execFileSync('git', line.split(' '), { cwd, env: { PATH: process.env['PATH'] }, stdio: 'pipe' });
  git('init');
  for (const commits of [0, 1, 2]) {
    expect(readSample(undefined, cwd)).toBe(commits);
    git('-c user.name=Test -c user.email=test@example.com commit --allow-empty -m next');
  }
});
