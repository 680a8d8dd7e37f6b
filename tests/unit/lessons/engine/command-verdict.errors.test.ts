/** Which errors make the page offer a command again. */
import { expect, test } from 'vitest';
import { hasFailed, isAlreadyDone, type Command } from '#lessons';

const REFUSED = 'The connection to the server 10.0.0.10:6443 was refused';

const command = (line: string, output: Partial<Command['output']>): Command => ({
  kind: 'commands',
  text: [line],
  line: 1,
  output: { fails: false, runsUntilStopped: false, ...output },
});

test.each([
  ['kubectl get pods', {}, 1, REFUSED, true],
  ['kubectl get pods', {}, undefined, '', false],
  ['kubectl get pods', { fails: true }, 1, REFUSED, false],
  ['kubectl get pods', { fails: true }, 130, '', true],
  ['kubectl get pods -w', { runsUntilStopped: true }, 130, '', false],
  ['kubectl get pods | head', {}, 0, REFUSED, true],
  ['kubectl logs web | head', {}, 0, `starting\n${REFUSED}`, false],
  ['cat errors.log | head', {}, 0, REFUSED, false],
])('hasFailed judges %s with %j, the exit code %s and the output %j', (line, output, exitCode, printed, expected) => {
  expect(hasFailed(command(line, output), exitCode, printed)).toBe(expected);
});

test.each([
  ['kubectl run web --image=nginx', 'Error from server (AlreadyExists): pods "web" already exists', true],
  ['kubectl run web --image=nginx', REFUSED, false],
  ['kubectl delete pod web', 'Error from server (NotFound): pods "web" not found', true],
  ['kubectl get pod web', 'Error from server (NotFound): pods "web" not found', false],
  ['ssh worker-1 mv a.yaml /root/', "mv: cannot stat 'a.yaml': No such file or directory", true],
])('isAlreadyDone judges %s with the output %j', (line, output, expected) => {
  expect(isAlreadyDone(line, output)).toBe(expected);
});
