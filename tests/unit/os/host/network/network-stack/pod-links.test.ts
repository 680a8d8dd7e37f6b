import { expect, test } from 'vitest';
import { createPodLinks } from '../../../../../../src/os/host/network/network-stack/pod-links.ts';
import { HOST, POD, REMOTE_POD, SECOND_POD, twoPods } from './fixtures.ts';

const newLinks = () => createPodLinks(twoPods(), () => undefined);

test('without forwarding, a pod reaches only its own machine', () => {
  const links = newLinks();
  links.setForwarding({ isOn: false });
  expect([HOST, SECOND_POD, REMOTE_POD].map((remote) => links.drops(POD, remote))).toEqual([false, false, true]);
});

test("deleting the bridge cuts a pod off until it's attached again, even after a restore", () => {
  const [saved, links] = [newLinks(), newLinks()];
  saved.setBridge(undefined);
  links.restore(saved.save());
  links.attach(SECOND_POD);
  expect([POD, SECOND_POD].map((pod) => links.drops(pod, HOST))).toEqual([true, false]);
});

test("without bridge filtering, a Service's reply is lost only between pods of the same machine", () => {
  const links = newLinks();
  const losses = () => [SECOND_POD, REMOTE_POD].map((address) => links.losesReply(POD, '10.96.0.5', { address }));
  expect(losses()).toEqual([false, false]);
  links.setForwarding({ filtersBridge: false });
  expect(losses()).toEqual([true, false]);
});
