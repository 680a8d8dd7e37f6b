/** The lessons in the order in which they are taught: the folder of each. A new lesson is a folder and a line here. */
export const PATH: readonly string[] = [
  // The control plane
  'who-is-who',
  'follow-one-request',
  'scheduler-writes-a-name',
  'who-makes-the-pods',
  // High availability
  'kill-the-etcd-leader',
  'lose-quorum',
  'three-meanings-of-leader',
  'stacked-or-external',
  'kill-an-api-server',
  'who-manages-the-cluster',
  'snapshot-and-restore',
  'quorum-arithmetic',
  'partition-the-leader',
  'split-vote',
  'slow-disk',
  'three-doors',
  'who-may-talk-to-etcd',
  'read-execute-save',
  'what-is-in-the-store',
  'secrets-are-base64',
  // High availability
  'kill-the-etcd-leader',
  'nothing-is-overwritten',
  // Nodes and network
  'node-goes-silent',
  'down-to-the-container',
  'find-the-fault',
  'service-is-a-rule',
  'dns-is-an-add-on',
  'static-pods',
  'four-networking-problems',
  'one-pod-two-containers',
  'joining-by-hand',
];
