/** What the strategies of kinds say about objects, for tables of tests. */
import { formatFieldError, type KubeObject } from '#apimachinery';
import { createRegexps } from '#stdlib/regexp';
import { applyDefaults, decodeObject, kindOf } from '#api';
import { CURRENT, releaseNamed, type Minor } from '#releases';

/** An object as the API server has it once it is decoded and its defaults are filled in. */
export function defaulted(apiVersion: string, kindName: string, body: object): KubeObject {
  const kind = kindOf(apiVersion, kindName)!;
  return applyDefaults(kind, decodeObject(kind, { metadata: { name: 'x', namespace: 'default' }, ...body }).object, releaseNamed(CURRENT));
}

/** What is wrong with an object, or with its change from `old`. */
export function errorsOf(apiVersion: string, kindName: string, body: object, old?: object, version: Minor = CURRENT): string[] {
  const kind = kindOf(apiVersion, kindName)!;
  const { strategy } = kind;
  const object = defaulted(apiVersion, kindName, body);
  const context = { release: releaseNamed(version), regexps: createRegexps() };
  const errors = old
    ? strategy.validateUpdate?.(object, defaulted(apiVersion, kindName, old), context)
    : strategy.validate?.(object, context);
  return (errors ?? []).map(formatFieldError);
}
