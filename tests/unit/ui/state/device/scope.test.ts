import { afterEach, expect, test, vi } from 'vitest';
import { deviceProgress, otherFolders, scoped } from '../../../../../src/ui/state/device/scope.ts';

afterEach(() => void vi.unstubAllGlobals());

function openCourse(stored: Record<string, string> = {}): void {
  const storage = Object.create({
    getItem: (key: string) => stored[key] ?? null,
    setItem: (key: string, text: string) => (stored[key] = text),
  }) as object;
  vi.stubGlobal('localStorage', Object.assign(storage, stored));
  vi.stubGlobal('location', { pathname: '/course/index.html' });
  vi.stubGlobal('window', { frameElement: null });
}

test('a storage name ends with the lab’s folder', () => {
  openCourse();
  expect(scoped('tabernetes-progress')).toBe('tabernetes-progress@/course/');
});

test('a folder reads the site’s older progress until it has its own, and leaves that unchanged', () => {
  const stored = { progress: 'old' };
  openCourse(stored);
  const progress = deviceProgress('progress');
  expect(progress.read()).toBe('old');
  progress.write('new');
  expect(progress.read()).toBe('new');
  expect(stored).toEqual({ progress: 'old', 'progress@/course/': 'new' });
});

test('other folders are listed once, without those of students and other programs', () => {
  const keys = ['tabernetes-a@/z/', 'tabernetes-b@/z/', 'tabernetes-a@/b/', 'tabernetes-a@/course/', 'tabernetes-a@/lms/#ann', 'a@/c/'];
  openCourse(Object.fromEntries(keys.map((key) => [key, ''])));
  expect(otherFolders()).toEqual(['/b/', '/z/']);
});
