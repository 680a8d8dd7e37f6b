/** The Web Worker that runs a drill's copies on the simulator, with all of their machines in this one thread. */
import { createOrderedTurns, keepErrorFields } from '#host/browser';
import type { DrillService } from '#lab/browser';
import { Trials } from '#lab/drill';
import { openCopy } from '#lab/simulated/copies';
import { download } from '#loader';
import { errorMessage } from '#stdlib';
import { exposeService } from './expose-service.ts';

/** Without its file, a program would fail in a way that looks like a result of the trial. So the page is told, and ends the drill. */
async function downloadAsset(url: string | undefined, name: string): Promise<string> {
  if (url === undefined) throw new Error(`no asset ${name}`);
  try {
    return await (await download(url)).text();
  } catch (error) {
    postMessage({ failure: errorMessage(error) });
    throw error;
  }
}

function createDrillService(): DrillService {
  const closing = new AbortController();
  let trials: Trials | undefined;
  const opened = (): Trials => {
    if (!trials) throw new Error('the drill has not been opened');
    return trials;
  };
  return {
    async open({ assets, course, loop }, readCourse) {
      const options = {
        seed: 'drill',
        turn: createOrderedTurns(loop),
        asset: (name: string) => downloadAsset(assets[name], name),
        course: course && { ...course, read: readCourse },
      };
      trials = new Trials((from) => openCopy(from, options), closing.signal);
    },
    begin: (...args) => opened().begin(...args),
    run: (...args) => opened().run(...args),
    close: () => closing.abort(),
  };
}

keepErrorFields();
exposeService(createDrillService);
