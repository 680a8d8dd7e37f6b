/** What the lab's record of visits and the page's verdict on it have to agree on. */

/** Some failures come and go by chance. Successes between them that last less than this belong to the same period. */
export const CHANCE_SUCCESS_MS = 8_000;
