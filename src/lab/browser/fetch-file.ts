/** Downloads files of the build. */

/** Rejects if the server doesn't have the file. */
export async function fetchFile(address: string, priority: RequestPriority = 'auto'): Promise<Response> {
  const response = await fetch(address, { priority });
  // Some hosts answer for a missing file with their start page.
  if (!response.ok || response.headers.get('content-type')?.includes('html')) throw new Error(`the file ${address} could not be loaded`);
  return response;
}
