/** Storage as the scheduler sees it: claims, volumes and classes, and a way to wait until claims are bound. */
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '#api';
import type { KubeObject } from '#apimachinery';
import { resources, type Informer, type InformerFactory, type InformerHandler, type Lister } from '#client';
import type { Clock } from '#host';
import type { ClusterEvent } from './cluster-event.ts';

export interface Storage {
  readonly claims: Lister<PersistentVolumeClaim>;
  readonly volumes: Lister<PersistentVolume>;
  readonly classes: Lister<StorageClass>;
  /** Checks `isDone` now and whenever a claim changes. Resolves to true once it holds, or to false after `timeoutMs`. */
  waitForClaims(isDone: () => boolean, timeoutMs: number): Promise<boolean>;
}

type StorageResource = 'PersistentVolumeClaim' | 'PersistentVolume' | 'StorageClass';

/** Watches claims, volumes and classes, and calls `onEvent` when one is added or updated. */
export function storageOf(informers: InformerFactory, clock: Clock, onEvent: (event: ClusterEvent) => void): Storage {
  const claims = informers.informer(resources.persistentvolumeclaims);
  const volumes = informers.informer(resources.persistentvolumes);
  const classes = informers.informer(resources.storageclasses);
  const waiting = new Set<() => void>();
  const follow = <T extends KubeObject>(informer: Informer<T>, resource: StorageResource): void => {
    const handler: InformerHandler<T> = {
      added: () => onEvent({ resource, action: 'Add' }),
      updated: () => onEvent({ resource, action: 'Update' }),
    };
    informer.addHandler(handler);
  };
  follow(claims, 'PersistentVolumeClaim');
  follow(volumes, 'PersistentVolume');
  follow(classes, 'StorageClass');
  const checkWaiting = (): void => {
    for (const check of [...waiting]) check();
  };
  claims.addHandler({ updated: checkWaiting, deleted: checkWaiting });
  return {
    claims: claims.lister,
    volumes: volumes.lister,
    classes: classes.lister,
    waitForClaims: (isDone, timeoutMs) =>
      new Promise((resolve) => {
        if (isDone()) return resolve(true);
        const end = (result: boolean): void => {
          waiting.delete(check);
          stop();
          resolve(result);
        };
        const check = (): void => {
          if (isDone()) end(true);
        };
        const stop = clock.after(timeoutMs, () => end(false));
        waiting.add(check);
      }),
  };
}
