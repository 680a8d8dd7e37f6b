// @ts-check
/** The entry of live.js. The lab is beside the script, and `tabernetes build` declares the course's texts around it. */
import { startLive } from '../src/live/start.ts';

const script = document.currentScript;
if (!(script instanceof HTMLScriptElement)) throw new Error('Load live.js with <script src="…" defer>, without type="module".');
// @ts-expect-error Only a course's build declares the variable.
startLive(script.src, typeof TABERNETES_COURSE === 'undefined' ? {} : TABERNETES_COURSE);
