/** `live.js` runs in a course's own pages and is built separately, from `start.ts`. Other modules need only its texts. */
export { LIVE_TEXTS } from './texts.ts';
