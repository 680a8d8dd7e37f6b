/** nginx's rewrite module: `return`, `rewrite`, `set`, `if` and `break`, which run in the order in which they're written. */
import { cleanPath, FileError } from '#host';
import { ABSOLUTE_URL, conditionOf } from './arguments.ts';
import { conditionPattern } from './configuration.ts';
import { attempt } from './errors.ts';
import { capture, redirectReply, splitTarget, statusReply, workerFilesOf, type Exchange, type Reply } from './exchange.ts';
import type { Scope } from './scope.ts';
import { contentTypeOf } from './static-files.ts';
import type { Directive } from './syntax.ts';
import { interpolate } from './variables.ts';

/**
 * The result of a rewrite directive. A reply ends the request. `last` and `break` stop the directives, and `last` also picks a location
 * again.
 */
type Result = Reply | 'last' | 'break' | undefined;

const REDIRECTS: readonly number[] = [301, 302, 303, 307, 308];

function isTrue(exchange: Exchange, directive: Directive): boolean {
  const parts = conditionOf(directive)!;
  const [first = '', second = '', third = ''] = parts;
  if (parts.length === 1) return !/^0?$/.test(interpolate(exchange, first));
  if (parts.length === 2) {
    const found = attempt(() => workerFilesOf(exchange.instance).stat(cleanPath(interpolate(exchange, second))));
    const stat = found instanceof FileError ? undefined : found;
    const tests = { f: stat?.kind === 'file', d: stat?.kind === 'directory', e: stat !== undefined, x: ((stat?.mode ?? 0) & 0o100) !== 0 };
    return tests[first.slice(-1) as keyof typeof tests] !== first.startsWith('!');
  }
  const value = interpolate(exchange, first);
  const pattern = exchange.instance.configuration.patterns.get(conditionPattern(parts));
  return (pattern ? capture(exchange, pattern, value) : value === interpolate(exchange, third)) !== second.startsWith('!');
}

function returned(exchange: Exchange, [first = '', second]: readonly string[]): Reply {
  const [status, text] = /^\d/.test(first) ? [Number(first), second] : [302, first];
  if (REDIRECTS.includes(status)) return redirectReply(exchange, status, interpolate(exchange, text ?? ''));
  if (!text && status >= 400) return statusReply(status);
  return { status, headers: status === 204 ? [] : [['content-type', contentTypeOf(exchange)]], body: interpolate(exchange, text ?? '') };
}

function rewrite(exchange: Exchange, [source = '', replacement = '', flag]: readonly string[]): Result {
  if (!capture(exchange, exchange.instance.configuration.patterns.get(`~${source}`)!, exchange.uri)) return undefined;
  const [path, query] = splitTarget(replacement.replace(/\?$/, '')).map((part) => interpolate(exchange, part)) as [string, string];
  const args = [query, replacement.endsWith('?') ? '' : exchange.args].filter(Boolean).join('&');
  if (flag === 'redirect' || flag === 'permanent' || ABSOLUTE_URL.test(replacement))
    return redirectReply(exchange, flag === 'permanent' ? 301 : 302, args ? `${path}?${args}` : path);
  if (path === '') return statusReply(500);
  Object.assign(exchange, { uri: path, args, isInternal: true, isDetached: true });
  return flag as Result;
}

/** Runs the rewrite directives of a server or location. If they change the URI, `exchange.isDetached` is set afterward. */
export function runScript(exchange: Exchange, scope: Scope): Result {
  for (const directive of scope.directives) {
    const { name, args } = directive;
    let result: Result;
    if (name === 'return') result = returned(exchange, args);
    else if (name === 'break') result = 'break';
    else if (name === 'rewrite') result = rewrite(exchange, args);
    else if (name === 'set' && args[0] === '$args') exchange.args = interpolate(exchange, args[1]!);
    else if (name === 'set') exchange.values.set(args[0]!.slice(1).toLowerCase(), interpolate(exchange, args[1]!));
    else if (name === 'if' && isTrue(exchange, directive)) {
      const branch = scope.branches.get(directive)!;
      if (exchange.location) exchange.scope = branch;
      result = runScript(exchange, branch);
    }
    if (result) return result;
  }
  return undefined;
}
