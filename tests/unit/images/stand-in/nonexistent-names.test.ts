import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { isNonexistentName, isNonexistentTag } from '../../../../src/images/stand-in/nonexistent-names.ts';

const words = (text: string): string[] => text.split(/\s+/);

test('no commit hash, build number or date looks mistaken', () => {
  const tags = Array.from({ length: 10_000 }, (_, number) => {
    const hash = createHash('sha1').update(String(number)).digest('hex');
    const date = new Date(Date.UTC(1999, 0, number)).toISOString().slice(0, 10);
    const ofHash = [hash, hash.slice(0, 7), `sha-${hash.slice(0, 7)}`, `v1.2.3-${number}-g${hash.slice(0, 8)}`];
    return [...ofHash, `build-${number}`, `1.4.0-${number}`, `pr-${number}`, date, date.replaceAll('-', ''), date.replaceAll('-', '.')];
  });
  expect([...tags.flat(), '1999', '9990', '1.0.1999'].filter(isNonexistentTag)).toEqual([]);
});

test('ordinary names that contain a telling word exist', () => {
  const names = words(`martinhelmich/typo3 acme/typo3-cms acme/cache-invalidator acme/invalidation-service acme/typography crateci/typos
    jeroenwillemsen/wrongsecrets acme/client-existence-check acme/tenant-exists acme/knot-foundry acme/casino-suche john999/web
    acme/web-1999 acme/4f3a999`);
  expect(names.filter(isNonexistentName)).toEqual([]);
});

test("names and tags that are meant to fail don't exist", () => {
  const marks =
    words(`wrong wrongimage wrong-image wrong_image mywrongimage nginxwrong wrongtag123 web-wrong invalid invalidimage invalid-tag
    bogus typo typo1 nonexistent non-existent non-existing-image nonexistingimage doesnotexist does-not-exist doesnt-exist doesntexist
    thisimagedoesnotexist not-exists nosuchimage no-such-tag notfound not-found imagenotfound 999 9999`);
  expect([...marks, 'app999'].filter((mark) => !isNonexistentName(`acme/${mark}`))).toEqual([]);
  const tags = [...marks, ...words('v999 1.999 999.0.0 9.9.999 999-alpine v2-typo 1.0-invalid DoesNotExist')];
  expect(tags.filter((tag) => !isNonexistentTag(tag))).toEqual([]);
});
