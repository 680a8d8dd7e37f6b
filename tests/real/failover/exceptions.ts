/** Where the recorded etcd 3.4.16 differs from the lab's 3.5, the source of 3.5 decides. These edits apply to the texts of both sides. */
import type { Observation } from './agreement.ts';

const EXCEPTIONS: readonly { readonly pattern: RegExp; readonly replacement: string }[] = [
  // Without a leader, a write waits in Raft for 7 s, and `togRPCError` leaves the context's error to gRPC. The gRPC 1.26 of etcd 3.4.16
  // gives it the code Unknown, and the gRPC 1.59 of etcd 3.5.21 calls `status.FromContextError`.
  { pattern: /(?<=rpc error: code = )Unknown(?= desc = context deadline exceeded)/, replacement: 'DeadlineExceeded' },
  // etcdctl logs a failed call before its error. In 3.5, that line has another logger, caller and form of target, so only the error counts.
  { pattern: /\{"level":"warn".*"retrying of unary invoker failed".*\n/g, replacement: '' },
];

export const textAsOfEtcd35 = (text: string): string =>
  EXCEPTIONS.reduce((each, { pattern, replacement }) => each.replace(pattern, replacement), text);

export const asOfEtcd35 = (observation: Observation): Observation => ({ ...observation, texts: observation.texts.map(textAsOfEtcd35) });
