/**
 * The costs of the API server's work, in CPU milliseconds and bytes. `npm run test:real -- --only costs` measures them on a real server.
 */

export const MIB: number = 1 << 20;

export const API_COSTS = {
  /** The base cost of every request: HTTP, authentication and authorization. */
  requestMs: 1,
  /** The extra cost of writing a small object, including the call to etcd. */
  writeMs: 0.8,
  writeMsPerMiB: 60,
  etcdReadMs: 0.45,
  /** The cost of testing one cached object against a list's selectors. */
  scanMs: 0.0015,
  decodeMs: 0.045,
  decodeMsPerMiB: 7,
  encodeMs: 0.09,
  encodeMsPerMiB: 12.5,
  initialEventMs: 0.14,
  /** The cost of sending one event to one watcher. It's small because a change is encoded only once for all watchers. */
  eventMs: 0.025,
  /** The bytes of memory that a request holds for each byte that it sends. */
  sentBytesPerByte: 0.75,
  /** The bytes of memory that a request holds for each byte that it reads from etcd. */
  readBytesPerByte: 3,
  storedObjectBytes: 11_500,
  storedBytesPerByte: 1,
  watchBytes: 45_000,
} as const;

/** The CPU cost of sending one MiB of watch events. Estimated, not measured: about the time that etcd needs to send the same amount. */
export const EVENT_MS_PER_MIB = 3;
/** Estimated, not measured: the most bytes charged for a Table row or an object's metadata. */
export const ROW_BYTES = 1_024;
