import { describe, expect, it } from 'vitest';
import { applyDefaults, beforeUpdate, decodeObject, kinds, type Kind, type StrategyContext } from '#api';
import type { KubeObject } from '#apimachinery';
import { CURRENT, releaseNamed } from '#releases';

const kindNamed = (name: string): Kind => kinds.find(({ kind }) => kind === name)!;

describe('an object that an earlier version stored', () => {
  const context = { release: releaseNamed(CURRENT), nowMs: 0 } as StrategyContext;
  const metadata = { name: 'web', namespace: 'default', uid: '1', resourceVersion: '1', generation: 1 };
  const container = { name: 'web', image: 'nginx', ports: [{ containerPort: 80, hostPort: 0 }] };
  const podSpec = { containers: [container], resources: { limits: { cpu: '1' } } };

  function update(name: string, spec: object, change: object = {}): { fields: string[]; object: KubeObject; old: KubeObject } {
    const kind = kindNamed(name);
    const old = applyDefaults(kind, structuredClone({ apiVersion: '', kind: name, metadata, spec }));
    const object = applyDefaults(kind, decodeObject(kind, { metadata, spec: { ...spec, ...change } }).object);
    return { fields: beforeUpdate(kind, object, old, context).map(({ field }) => field), object, old };
  }

  it('can be updated although it has fields that are now dropped', () => {
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, volumeName: '' };
    expect(update('PersistentVolumeClaim', claim).fields).toEqual([]);
    expect(update('Pod', podSpec).fields).toEqual([]);
  });

  it('can be updated although it is invalid, but cannot get a new error', () => {
    const invalid = { ...podSpec, hostname: 'Not_A_Label' };
    expect(update('Pod', invalid).fields).toEqual([]);
    expect(update('Pod', invalid, { tolerations: [{ key: 'a', operator: 'Like' }] }).fields).toContain('spec.tolerations[0].operator');
  });

  it('can be labeled, get a status and lose a finalizer although its spec, status and metadata are invalid', () => {
    const kind = kindNamed('Pod');
    const stored = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        ...metadata,
        annotations: { 'controller.kubernetes.io/pod-deletion-cost': 'low' },
        finalizers: ['example.com/a'],
        ownerReferences: [{ apiVersion: 'v1', kind: 'Event', name: 'a', uid: '2' }],
      },
      spec: { ...podSpec, securityContext: { seccompProfile: {} } },
      status: { nominatedNodeName: 'Not_A_Name' },
    };
    const errorsOf = (change: object, subresource?: string): unknown[] => {
      const object = applyDefaults(kind, decodeObject(kind, { ...stored, ...change }).object);
      return beforeUpdate(
        kind,
        object,
        applyDefaults(kind, structuredClone(stored)),
        context,
        kind.subresources.find(({ name }) => name === subresource),
      );
    };
    expect(errorsOf({ metadata: { ...stored.metadata, labels: { a: 'b' }, finalizers: [] } })).toEqual([]);
    expect(errorsOf({ status: { ...stored.status, phase: 'Running' } }, 'status')).toEqual([]);
    expect(errorsOf({ status: { nominatedNodeName: 'Another_Name' } }, 'status')).toHaveLength(1);
  });

  it('is still refused by a subresource that refuses every request for it', () => {
    const kind = kindNamed('Pod');
    const mirror = {
      metadata: { ...metadata, annotations: { 'kubernetes.io/config.mirror': 'a' } },
      spec: { containers: [container], nodeName: 'n' },
    };
    const decoded = (): KubeObject => applyDefaults(kind, decodeObject(kind, mirror).object);
    const errors = beforeUpdate(
      kind,
      decoded(),
      decoded(),
      context,
      kind.subresources.find(({ name }) => name === 'resize'),
    );
    expect(errors.map(({ message }) => message)).toEqual(['Forbidden: static pods cannot be resized']);
  });

  it('keeps the text of its pod template when something else changes', () => {
    const labels = { app: 'web' };
    const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec } };
    const { fields, object, old } = update('StatefulSet', spec, { replicas: 3 });
    expect(fields).toEqual([]);
    expect(object).toHaveProperty('spec.template', (old as { spec?: typeof spec }).spec?.template);
  });
});
