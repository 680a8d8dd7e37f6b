/**
 * Reads a container's log for the kubelet's API. It strips the CRI prefix from each line, applies the tail, time and size limits, and can
 * follow the file as it grows.
 */
import { maybeParseTime } from '#apimachinery';
import type { Clock, Files } from '#host';
import { byteLength, bytesOf, textOf } from '#stdlib';

/** The supported PodLogOptions. */
export interface LogOptions {
  readonly follow: boolean;
  readonly tailLines: number | undefined;
  readonly sinceMs: number | undefined;
  readonly timestamps: boolean;
  readonly limitBytes: number | undefined;
}

interface Entry {
  readonly time: string;
  readonly isPartial: boolean;
  readonly text: string;
}

function entryOf(line: string): Entry | undefined {
  const first = line.indexOf(' ');
  const second = line.indexOf(' ', first + 1);
  const third = line.indexOf(' ', second + 1);
  if (third < 0) return undefined;
  return { time: line.slice(0, first), isPartial: line.slice(second + 1, third) === 'P', text: line.slice(third + 1) };
}

/** The chunk size in characters. With backpressure, only a few chunks are sent ahead of a slow reader. */
const PIECE_LENGTH = 16 * 1024;

/** Formats CRI log lines and yields them in chunks. */
function* format(lines: readonly string[], options: LogOptions): Generator<string> {
  let text = '';
  let isContinued = false;
  for (const line of lines) {
    const entry = entryOf(line);
    if (!entry) continue;
    if (options.sinceMs !== undefined && (maybeParseTime(entry.time) ?? 0) < options.sinceMs) continue;
    text += `${options.timestamps && !isContinued ? `${entry.time} ` : ''}${entry.text}${entry.isPartial ? '' : '\n'}`;
    isContinued = entry.isPartial;
    if (text.length < PIECE_LENGTH) continue;
    yield text;
    text = '';
  }
  if (text) yield text;
}

/** Returns the text of a log's last lines, or the empty string if there is no log. */
export function logTail(files: Files, path: string, count: number): string {
  const lines = files.stat(path)
    ? files
        .readText(path)
        .split('\n')
        .slice(-count - 1, -1)
    : [];
  return [...format(lines, { follow: false, tailLines: undefined, sinceMs: undefined, timestamps: false, limitBytes: undefined })].join('');
}

/** How often to check whether the container is still running, while following an idle log. */
const FOLLOW_POLL_MS = 1_000;

/** Yields the log in chunks until the end of the file, or with `follow` until `isRunning` returns false. */
export async function* readLog(
  files: Files,
  clock: Clock,
  path: string,
  options: LogOptions,
  isRunning: () => Promise<boolean>,
  signal: { readonly aborted: boolean },
): AsyncGenerator<string> {
  let leftBytes = options.limitBytes ?? Infinity;
  const cut = function* (pieces: Iterable<string>): Generator<string> {
    for (const piece of pieces) {
      const part = byteLength(piece) > leftBytes ? textOf(bytesOf(piece).subarray(0, Math.max(leftBytes, 0))) : piece;
      leftBytes -= byteLength(part);
      if (part) yield part;
      if (leftBytes <= 0) return;
    }
  };
  const content = (): string => (files.stat(path) ? files.readText(path) : '');
  let whole = content();
  let end = whole.lastIndexOf('\n') + 1;
  let lines = whole.slice(0, end).split('\n').slice(0, -1);
  if (options.tailLines !== undefined) lines = options.tailLines === 0 ? [] : lines.slice(-options.tailLines);
  yield* cut(format(lines, options));
  if (!options.follow) return;
  while (leftBytes > 0 && !signal.aborted) {
    const running = await isRunning();
    whole = content();
    // A log that became shorter was rotated: the new file is read from its beginning.
    if (whole.length < end) end = 0;
    const next = whole.lastIndexOf('\n') + 1;
    if (next > end) {
      const added = whole.slice(end, next).split('\n').slice(0, -1);
      end = next;
      yield* cut(format(added, options));
      continue;
    }
    if (!running) return;
    await changed(files, clock, path);
  }
}

/** Resolves when the file changes, or after a timeout so that the caller can check whether the container is still running. */
function changed(files: Files, clock: Clock, path: string): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      stopTimer();
      stopWatch();
      resolve();
    };
    const stopTimer = clock.after(FOLLOW_POLL_MS, done);
    const stopWatch = files.watch(path, done);
  });
}
