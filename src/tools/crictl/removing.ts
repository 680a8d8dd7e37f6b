/** crictl stop, stopp, rm, rmp and rmi. */
import type { cri } from '#contracts';
import type { Process } from '#host';
import { idsOf, log, type CrictlAction, type CrictlCommand } from './command.ts';
import { CrictlError, findImage, type Runtime } from './runtime-client.ts';

const stop: CrictlAction = async (process, runtime, flags) => {
  for (const prefix of idsOf(flags)) {
    const { id } = await runtime.container(prefix);
    await runtime.call('Runtime/StopContainer', { containerId: id, timeoutSeconds: flags.number('timeout') }, Infinity);
    await process.stdout.write(`${prefix}\n`);
  }
};

const stopp: CrictlAction = async (process, runtime, flags) => {
  for (const prefix of idsOf(flags)) {
    await runtime.call('Runtime/StopPodSandbox', { podSandboxId: (await runtime.sandbox(prefix)).id }, Infinity);
    await process.stdout.write(`Stopped sandbox ${prefix}\n`);
  }
};

/** Tries to remove each of `ids`, and then reports all failures together. */
async function removeEach(process: Process, what: string, ids: readonly string[], remove: (id: string) => Promise<string>): Promise<void> {
  if (ids.length === 0) return log(process, 'info', `No ${what} to remove`);
  const failures: string[] = [];
  for (const id of ids) {
    try {
      await process.stdout.write(await remove(id));
    } catch (error) {
      if (!(error instanceof CrictlError)) throw error;
      failures.push(error.message);
    }
  }
  if (failures.length > 0) throw new CrictlError(failures.length > 1 ? `[${failures.join(', ')}]` : failures[0]);
}

const idOf = ({ id }: { readonly id: string }): string => id;

/** Rejects an empty argument, even with `--all`, which otherwise ignores arguments. */
function checkNoneEmpty(args: readonly string[], what = 'ID'): void {
  if (args.includes('')) throw new CrictlError(`${what} cannot be empty`);
}

const rm: CrictlAction = async (process, runtime, flags) => {
  checkNoneEmpty(flags.args);
  const ids = flags.on('all') ? (await runtime.containers()).map(idOf) : idsOf(flags);
  await removeEach(process, 'containers', ids, async (prefix) => {
    const { id, state } = await runtime.container(prefix);
    if (state === 'CONTAINER_RUNNING') {
      if (!flags.on('force')) throw new CrictlError(`container "${prefix}" is running, please stop it first`);
      await runtime.call('Runtime/StopContainer', { containerId: id, timeoutSeconds: 0 }, Infinity);
    }
    await runtime.call('Runtime/RemoveContainer', { containerId: id });
    return `${prefix}\n`;
  });
};

const rmp: CrictlAction = async (process, runtime, flags) => {
  checkNoneEmpty(flags.args);
  const ids = flags.on('all') ? (await runtime.sandboxes()).map(idOf) : idsOf(flags);
  await removeEach(process, 'pods', ids, async (prefix) => {
    const { id, state } = await runtime.sandbox(prefix);
    if (state === 'SANDBOX_READY' && !flags.on('force')) throw new CrictlError(`pod sandbox "${prefix}" is running, please stop it first`);
    await runtime.call('Runtime/RemovePodSandbox', { podSandboxId: id }, Infinity);
    return `${state === 'SANDBOX_READY' ? `Stopped sandbox ${prefix}\n` : ''}Removed sandbox ${prefix}\n`;
  });
};

/** Returns the images that `--prune` keeps: every image that a container uses, and the sandbox image, which containerd pins. */
async function keptImages(runtime: Runtime, images: readonly cri.Image[]): Promise<ReadonlySet<cri.Image | undefined>> {
  const used = (await runtime.containers()).flatMap(({ image, imageRef }) => [findImage(images, image), findImage(images, imageRef)]);
  return new Set([...used, ...images.filter(({ repoTags }) => repoTags.some((tag) => tag.startsWith('registry.k8s.io/pause:')))]);
}

const rmi: CrictlAction = async (process, runtime, flags) => {
  checkNoneEmpty(flags.args, 'ImageID');
  const images = await runtime.images();
  const kept = flags.on('prune') ? await keptImages(runtime, images) : new Set();
  const names = flags.on('all') || flags.on('prune') ? images.filter((image) => !kept.has(image)).map(idOf) : idsOf(flags, 'ImageID');
  await removeEach(process, 'images', names, async (name) => {
    const found = findImage(images, name);
    if (!found) throw new CrictlError(`no such image ${name}`);
    await runtime.call('Image/RemoveImage', { image: found.id });
    return (found.repoTags.length > 0 ? found.repoTags : found.repoDigests).map((tag) => `Deleted: ${tag}\n`).join('');
  });
};

export const removingCommands: Readonly<Record<string, CrictlCommand>> = Object.freeze({
  stop: { run: stop, flags: { int: 'timeout,t' } },
  stopp: { run: stopp },
  rm: { run: rm, flags: { bool: 'all,a force,f' }, unsupported: { bool: 'keep-logs,k' } },
  rmp: { run: rmp, flags: { bool: 'all,a force,f' } },
  rmi: { run: rmi, flags: { bool: 'all,a prune,q' } },
});
