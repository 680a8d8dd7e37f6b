// The events in a watch response (meta/v1 WatchEvent).
import type { KubeObject, ListMeta } from './meta.ts';
import type { Status } from './status.ts';

export type WatchEventType = 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
export interface ObjectWatchEvent<T extends KubeObject = KubeObject> {
  type: 'ADDED' | 'MODIFIED' | 'DELETED';
  object: T;
}
/** Reports the resource version that the watch has reached, without a change to any object. */
export interface BookmarkWatchEvent {
  type: 'BOOKMARK';
  object: { kind: string; apiVersion: string; metadata: ListMeta & { annotations?: Record<string, string> } };
}
/** Ends the watch. */
export interface ErrorWatchEvent {
  type: 'ERROR';
  object: Status;
}
/** One line of a watch. */
export type WatchEvent<T extends KubeObject = KubeObject> = ObjectWatchEvent<T> | BookmarkWatchEvent | ErrorWatchEvent;
