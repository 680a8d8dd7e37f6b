import { describe, expect, it } from 'vitest';
import { referenceProblem } from '../../../../src/node/kubelet/images.ts';

describe('an image name', () => {
  it.each(['nginx', 'nginx:1.27', 'localhost:5000/a/b-c__d:v1', 'Registry.Example.com/app@sha256:' + 'a'.repeat(64)])(
    'may be %s',
    (name) => {
      expect(referenceProblem(name)).toBeUndefined();
    },
  );
  it.each([
    ['nginx:1.27:x', 'invalid reference format'],
    ['', 'invalid reference format'],
    ['nginx:', 'invalid reference format'],
    ['Nginx:1', 'invalid reference format: repository name (library/Nginx) must be lowercase'],
    ['quay.io/Team/app', 'invalid reference format: repository name (Team/app) must be lowercase'],
  ])('may not be %s', (name, problem) => {
    expect(referenceProblem(name)).toBe(problem);
  });
});
