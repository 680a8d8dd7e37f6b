/** Lays out a template's error as Helm does, with three lines for each template that `include` has entered. */
import { TemplateError } from '#stdlib/template';
import { MissingTemplateError } from './includes.ts';

/** The parts of Go's message for a failed action: its place, what was executed, and the cause. */
const FRAME = /^template: (\S.*?): (executing "[^"]*" at <.*?>:) (.*)$/s;

/** Returns the trace, or undefined if a function has failed. Helm prints such an error on one line. */
export function traceOf(error: unknown): string | undefined {
  if (error instanceof MissingTemplateError) return error.message;
  const [, place, action, text] = (error instanceof TemplateError && FRAME.exec(error.message)) || [];
  if (text === undefined) return undefined;
  const { cause } = error as TemplateError;
  if (!(cause instanceof Error)) return `${place}\n  ${action}\n    ${text}`;
  const inner = traceOf(cause);
  return inner && `${place}\n  ${action}\n    ${text.slice(0, -cause.message.length - 1)}\n${inner}`;
}
