import type { LabEvents } from '#lab';
import { LatestWork } from '../../../../src/ui/state/lab/latest-work.svelte.ts';

export type Span = LabEvents['span'];
let spans = 0;
export const span = (component: string, name: string, attributes: Span['attributes'] = {}): Span => ({
  machine: 'cp-1',
  component,
  name,
  attributes,
  traceId: '',
  spanId: String(++spans),
  parentSpanId: undefined,
  startMs: 0,
  endMs: 1,
  wallMs: spans,
});
export const shown = (...told: readonly Span[]): LatestWork => {
  const work = new LatestWork();
  for (const each of told) work.note(each);
  work.show();
  return work;
};
