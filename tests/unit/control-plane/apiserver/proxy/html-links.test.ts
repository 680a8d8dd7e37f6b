import { describe, expect, it, test } from 'vitest';
import { rewriteLinks, throughProxy } from '../../../../../src/control-plane/apiserver/proxy/html-links.ts';

describe('links of a proxied page', () => {
  const rewrite = (url: string): string => throughProxy(url, '/p', ['10.244.1.2:80']);
  it.each([
    ['<a href="/a/">', '<a href="/p/a/">'],
    ["<IMG SRC='/a.png' alt=x>", '<img src="/p/a.png" alt="x">'],
    ['<link href=/a.css />', '<link href="/p/a.css"/>'],
    ['<a href="a">', '<a href="a">'],
    ['<a href="http://other/a">', '<a href="http://other/a">'],
    ['<a href="http://10.244.1.2:80/a">', '<a href="/p/a">'],
    ['<a href="/p/a">', '<a href="/p/a">'],
    ['<!-- <a href="/a"> --><br>', '<!-- <a href="/a"> --><br>'],
    ['<script src="/a.js">if (a < b) x = "<a href=\'/a\'>";</script>', '<script src="/p/a.js">if (a < b) x = "<a href=\'/a\'>";</script>'],
    ['1 < 2 & 3', '1 < 2 & 3'],
  ])('%s becomes %s', (page, expected) => {
    expect(rewriteLinks(page, rewrite)).toBe(expected);
  });
});

// With quadratic time, this would run past the test's time limit.
test.each(['a<', '<!--', '<script ', '<a b="'])('a proxied page of unclosed %s stays as it is', (piece) => {
  const page = piece.repeat(100_000);
  expect(rewriteLinks(page, (link) => `/proxy${link}`)).toBe(page);
});
