/** Creates, updates and prints an object with its kind's own rules, as the API server does. */
import { expect } from 'vitest';
import { applyDefaults, beforeCreate, beforeUpdate, decodeObject, kindOf, tableOf, type Kind, type StrategyContext } from '#api';
import type { KubeObject } from '#apimachinery';
import { CURRENT, releaseNamed, type Minor } from '#releases';

/** A body whose fields a test sets freely. */
export type Loose = ReturnType<typeof JSON.parse>;

export const nowMs = Date.parse('2026-01-02T03:04:05Z');

export const kindNamed = (apiVersion: string, name: string): Kind => {
  const kind = kindOf(apiVersion, name);
  if (!kind) throw new Error(`no kind ${name}`);
  return kind;
};

/** A test that compares with a recording names its release. All others use the steps below. */
export function stepsOf(version: Minor) {
  const context: StrategyContext = {
    release: releaseNamed(version),
    nowMs,
    newUid: () => 'uid-1',
    randomSuffix: (length) => 'x'.repeat(length),
  };

  function create(apiVersion: string, name: string, body: object): { object: Loose; errors: string[] } {
    const kind = kindNamed(apiVersion, name);
    const { object } = decodeObject(kind, { apiVersion, kind: name, ...body });
    applyDefaults(kind, object, context.release);
    if (kind.scope === 'Namespaced') object.metadata.namespace ??= 'default';
    return { object, errors: beforeCreate(kind, object, context).map(({ field, message }) => `${field}: ${message}`) };
  }

  /** Returns the errors of an update. `status` is that of the stored object. */
  function change(apiVersion: string, name: string, body: object, patch: (object: Loose) => void, status?: object): string[] {
    const { object, errors } = create(apiVersion, name, body);
    expect(errors).toEqual([]);
    const old = { ...structuredClone(object), ...(status ? { status } : {}) };
    patch(object);
    return beforeUpdate(kindNamed(apiVersion, name), object, old, context).map(({ field, message }) => `${field}: ${message}`);
  }

  const cells = (apiVersion: string, name: string, object: object): unknown[] =>
    tableOf(kindNamed(apiVersion, name), [{ apiVersion, kind: name, ...object } as KubeObject], {}, nowMs, 'Metadata', context.release)
      .rows[0]!.cells;

  return { context, create, change, cells };
}

export const { context, create, change, cells } = stepsOf(CURRENT);
