import { expect, it } from 'vitest';
import { pathsReadBy } from '../../../../../src/authoring/check/pages/command-paths.ts';

it.each([
  ['kubectl apply -f a -f https://example.com/b.yaml --filename=c/d.yml', ['a', 'c/d.yml']],
  ['kubectl get pods -o yaml > pods.yaml', []],
  ['kubectl logs -f web', []],
  ['kubectl create cm a --from-file=a.txt --from-file key=b.txt', ['a.txt', 'b.txt']],
])('finds the files that %j reads', (command, paths) => expect(pathsReadBy(command)).toEqual(paths));
