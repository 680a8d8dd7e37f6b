import { expect, test, vi } from 'vitest';
import { createLinks, takeFrames, type LinkMessage } from '../../../../../src/os/host/browser/links.ts';
import type { LinkFrame, Packet } from '../../../../../src/os/host/network/packets.ts';

const frameOf = (packet: Packet): LinkFrame => ({ fromIncarnation: 2, toIncarnation: 3, packet });

function linkedTo(...addresses: string[]) {
  const work: (() => void)[] = [];
  const posted: [string, LinkMessage][] = [];
  const onSent = vi.fn();
  const links = createLinks(
    (flush) => work.push(flush),
    () => 1_500,
    onSent,
  );
  for (const address of addresses) {
    const postMessage = (message: LinkMessage): unknown => posted.push([address, structuredClone(message)]);
    links.open(address, { postMessage } as unknown as MessagePort);
  }
  return { links, work, posted, onSent };
}

test('the frames for a peer arrive in order in one message, and all peers share one callback', () => {
  const { links, work, posted, onSent } = linkedTo('a', 'b');
  const frames = [
    frameOf({ t: 'data', to: 0, from: 7, message: { stream: 1, data: undefined } }),
    frameOf({ t: 'credit', to: 4, count: 128 }),
    frameOf({ t: 'data', to: 5, from: 6, message: new Uint8Array([1, 2]) }),
    frameOf({ t: 'data', to: 5, from: 6, message: '' }),
  ];
  for (const frame of frames) links.send('a', frame);
  expect([links.send('b', frames[1]!), links.send('c', frames[1]!)]).toEqual([true, false]);
  expect(work).toHaveLength(1);
  work[0]!();
  expect(posted.map(([address, [sentLabMs]]) => `${address} ${sentLabMs}`)).toEqual(['a 1500', 'b 1500']);
  expect(onSent).toHaveBeenCalledOnce();
  const arrived: LinkFrame[] = [];
  takeFrames(posted[0]![1], (frame) => arrived.push(frame));
  expect(arrived).toStrictEqual(frames);
  expect(posted[0]![1]).toEqual([]);
});

test("a message that can't be cloned doesn't block the other links", () => {
  const { links, work, posted } = linkedTo('a', 'b');
  links.send('a', frameOf({ t: 'data', to: 1, from: 2, message: { call: () => undefined } }));
  links.send('b', frameOf({ t: 'fin', to: 1 }));
  expect(work[0]).toThrow(/cloned/);
  work[1]!();
  expect(posted.map(([address]) => address)).toEqual(['b']);
});
