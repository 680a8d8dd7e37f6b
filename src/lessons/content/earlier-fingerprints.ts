/** The fingerprints of released lessons that have changed since, but whose stored attempts can still be finished. */
export const EARLIER_FINGERPRINTS: Readonly<Partial<Record<string, readonly number[]>>> = {
  // Setup wrote an ask.sh that counted the responses itself.
  'service-is-a-rule': [1589224114],
  // Setup wrote a script that no step uses now.
  'from-outside-in': [505680397],
};
