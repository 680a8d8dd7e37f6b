/** The ranges of the node's user IDs that pods get. */
import { expect, it } from 'vitest';
import { firstHostIdOf } from '../../../../src/node/kubelet/user-namespaces.ts';
import { filesWith } from '../containerd/files-with.ts';

const PODS = '/var/lib/kubelet/pods';

it("gives each pod its own range, keeps it, and reuses a removed pod's", () => {
  const files = filesWith(Object.fromEntries(['a/x', 'b/x', 'c/x', 'stray'].map((path) => [`${PODS}/${path}`, ''])));
  expect(['a', 'b', 'a'].map((uid) => firstHostIdOf(files, uid))).toEqual([65_536, 131_072, 65_536]);
  files.remove(`${PODS}/a`, { recursive: true });
  expect(['b', 'c'].map((uid) => firstHostIdOf(files, uid))).toEqual([131_072, 65_536]);
});
