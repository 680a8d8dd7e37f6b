/** Attributes of spans as what they are. */
import type { Span } from './followed-request.ts';

/** An attribute as text; empty where there is none. */
export const text = ({ attributes }: Span, name: string): string => String(attributes[name] ?? '');

/** An attribute as a number; 0 where there is none. */
export const count = ({ attributes }: Span, name: string): number => Number(attributes[name] ?? 0);

/** When a span ended, on the lab's wall clock. */
export const endMsOf = ({ wallMs, startMs, endMs }: Span): number => wallMs + endMs - startMs;

/** Whether it tells of the applications' traffic, of which there is too much to keep it with the rest. */
export const isTraffic = ({ name, component, attributes }: Span): boolean =>
  name === 'call' || component === 'kernel' || 'url.full' in attributes;

/** Whether it's a health check or a Lease renewal that no command asked for. An idle cluster's would soon push out every command. */
export const isBackground = (span: Span): boolean =>
  span.parentSpanId === undefined && /^\/(readyz|livez|healthz|apis\/coordination)/.test(text(span, 'url.path'));
