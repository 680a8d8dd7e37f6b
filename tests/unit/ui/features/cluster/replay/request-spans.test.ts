import { expect, test } from 'vitest';
import { commandToReplay, replayableCommands } from '../../../../../../src/ui/features/cluster/replay/request-spans.ts';
import { span, type Span } from '../../../model/spans.ts';

/** The spans of a command such as `create 201`, which sends one request with that verb and gets that status. */
function command(line: string, at: number): Span[] {
  const [verb = '', code] = line.split(' ');
  const root = { ...span('kubectl', 'kubectl', { 'process.command_args': line }), traceId: String(at) };
  const request = span('kube-apiserver', verb, { 'k8s.verb': verb, 'k8s.resource': 'pods', 'http.response.status_code': Number(code) });
  return [root, { ...request, parentSpanId: root.spanId }];
}

test.each([
  [['create 201', 'delete 200', 'list 200'], '1'],
  [['create 201', 'patch 403'], '0'],
  [['list 200', 'get 200'], '1'],
])('after %j, the replay shows the latest change, or else the latest command', (lines, traceId) => {
  const spans = lines.flatMap(command);
  expect(commandToReplay(replayableCommands(spans, []), spans)?.traceId).toBe(traceId);
});
