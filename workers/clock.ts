/** The Web Worker that advances the time of a page's labs. It can't run in the page, because browsers throttle a hidden page's timers. */
import { TimeKeeper, referenceWork } from '#host/browser';
import { exposeService } from './expose-service.ts';

exposeService(() => Object.assign(new TimeKeeper(), { referenceWork }));
