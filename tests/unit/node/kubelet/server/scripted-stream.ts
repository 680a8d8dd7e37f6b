/** A fake Duplex or RpcStream for the tests of the streaming endpoints. */
import type { Loose } from '../api-server.ts';

/**
 * Yields the `incoming` messages, throwing any that is an Error, and then ends. `calls` lists the sent messages, `end` and `cancel`. A slow
 * stream lets the other direction finish first.
 */
export function scriptedStream(incoming: readonly unknown[], isSlow = false) {
  const rest = [...incoming];
  const calls: Loose[] = [];
  return {
    calls,
    send: async (message: unknown) => void calls.push(message),
    end: () => void calls.push('end'),
    cancel: () => void calls.push('cancel'),
    async receive(): Promise<Loose> {
      if (isSlow) await new Promise((resolve) => setImmediate(resolve));
      const next = rest.shift();
      if (next instanceof Error) throw next;
      return next;
    },
  };
}

export const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
export const onChannel = (channel: number, text: string): Uint8Array => Uint8Array.of(channel, ...bytes(text));
