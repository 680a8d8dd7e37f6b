/** How a lab gets files from outside for its commands. The lab itself contacts no host: it only calls these functions. */
import type { downloads } from '#contracts';
import { errorMessage } from '#stdlib';

/** Returns the file at a URL, or undefined if it has none. A rejection fails the command with its message. */
export type Downloads = (url: string) => Promise<Uint8Array | string | undefined>;

export type MissingFile = downloads.MissingFile;

/** Tries to get a file that the lab doesn't have. `signal` aborts when the command no longer waits for it. */
export type RequestFile = (file: MissingFile, signal: AbortSignal) => Promise<downloads.Result>;

export interface DownloadOptions {
  /**
   * Supplies files by URL, which override the lab's built-in files. A result marked `saved` is only a fallback for when `requestFile`
   * fails.
   */
  readonly downloads?: ((url: string) => Promise<Awaited<ReturnType<Downloads>> | { readonly saved: Uint8Array }>) | undefined;
  readonly requestFile?: RequestFile | undefined;
}

export async function answerDownload(
  options: DownloadOptions,
  request: downloads.Request,
  signal: AbortSignal,
): Promise<downloads.Result | undefined> {
  try {
    if (request.kind === 'missing') return await options.requestFile?.(request, signal);
    const file = await options.downloads?.(request.url);
    if (file === undefined) return undefined;
    if (typeof file === 'string') return { bytes: new TextEncoder().encode(file) };
    if (typeof file === 'object' && file !== null && 'saved' in file) return { bytes: file.saved, isSaved: true };
    // Copy the bytes, so that a machine's file never shares memory with the caller's array, which may be a Node Buffer.
    return ArrayBuffer.isView(file)
      ? { bytes: new Uint8Array(file) }
      : { error: 'the downloads function has to return a string, a Uint8Array or undefined' };
  } catch (error) {
    return { error: errorMessage(error) };
  }
}
