/** The clock worker: keeps the time of a lab, or of two that are compared. A worker, because timers of hidden pages are throttled. */
import * as Comlink from 'comlink';
import { createTimeKeeper, referenceWork } from '#host/browser';

Comlink.expose({ ...createTimeKeeper(), referenceWork });
