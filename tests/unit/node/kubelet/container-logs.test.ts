/** The cleanup of container logs and their links. */
import { expect, it } from 'vitest';
import { removeContainerLog, removePodLogs } from '../../../../src/node/kubelet/container-logs.ts';
import { filesWith } from '../containerd/files-with.ts';
import { podOf } from './pod-fixtures.ts';

const LOGS = '/var/log/pods/shop_web_u1/app';
const LINKS = '/var/log/containers';

function setUp() {
  const files = filesWith({ [`${LOGS}/0.log`]: '', [`${LOGS}/0.log.1`]: '', [`${LOGS}/1.log`]: '', [`${LINKS}/notes`]: '' });
  files.symlink(`${LOGS}/0.log`, `${LINKS}/web_shop_app-a.log`);
  files.symlink(`${LOGS}/1.log`, `${LINKS}/web_shop_app-b.log`);
  files.symlink('/var/log/pods/shop_web_u2/app/0.log', `${LINKS}/web_shop_app-c.log`);
  return files;
}

it("removes an attempt's log, its rotated log and its link, and does nothing the second time", () => {
  const files = setUp();
  for (let count = 0; count < 2; count++) removeContainerLog(files, podOf(), 'app', 'a', `${LOGS}/0.log`);
  expect([files.list(LOGS), files.list(LINKS)]).toEqual([['1.log'], ['notes', 'web_shop_app-b.log', 'web_shop_app-c.log']]);
});

it("removes a pod's logs and links, but not those of a new pod with the same name", () => {
  const files = setUp();
  removePodLogs(files, podOf());
  expect([files.list('/var/log/pods'), files.list(LINKS)]).toEqual([[], ['notes', 'web_shop_app-c.log']]);
});

it('accepts a pod that never had logs', () => {
  expect(() => removePodLogs(filesWith({}), podOf())).not.toThrow();
});
