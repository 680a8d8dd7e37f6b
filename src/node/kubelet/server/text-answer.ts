/** Builds the plain-text HTTP responses of the kubelet's ports. */
import type { HttpAnswer } from '#host';

export const text = (status: number, body: string): HttpAnswer => ({
  status,
  headers: [['content-type', 'text/plain; charset=utf-8']],
  body,
});
