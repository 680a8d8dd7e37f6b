/** The lab commands in the README and docs/learn work as they're written. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { playRecipe, recipesIn, unplayedIn } from './recipes.ts';

describe.each(['README.md', ...readdirSync('docs/learn').map((name) => `docs/learn/${name}`)])('%s', (path) => {
  const markdown = readFileSync(path, 'utf8');

  test("has a reason for each block that isn't played", () => expect(unplayedIn(markdown)).toEqual([]));

  test.each(recipesIn(markdown))('has a working recipe from line $line', async (recipe) => {
    expect(await playRecipe(recipe)).toEqual([]);
  });
});

describe('the player', () => {
  const SMALL = '?controlPlanes=1&workers=1';
  const play = (markdown: string) => playRecipe(recipesIn(markdown)[0]!);

  test('notices a failed command, wrong output and a missing effect', async () => {
    expect(
      await play(
        `<!-- recipe: ${SMALL} -->\n~~~sh\nkubectl delete pod none\necho one\n~~~\n<!-- prints: two -->\n<!-- afterwards: false -->`,
      ),
    ).toEqual([
      expect.stringContaining('line 3: error: exit code 1'),
      expect.stringContaining('line 6: expected two'),
      expect.stringContaining('line 7: '),
    ]);
  });

  test('notices a cluster that fails minutes after its recipe', async () => {
    const crash = "kubectl run late --image=busybox -- sh -c 'sleep 400; false'";
    expect(await play(`<!-- recipe: ${SMALL} cut-all-power -->\n~~~sh\nsleep 60\n${crash}\n~~~`)).toEqual([
      expect.stringContaining('ten minutes later: containers have restarted'),
    ]);
  });

  test('wants a reason for a skip, and the URL in the text', () => {
    expect(unplayedIn('<!-- recipe: ?workers=1 -->\n`kubectl get pods`\n\n<!-- tabernetes: skip -->\n~~~sh\nls\n~~~')).toEqual([
      'line 4: a skip needs a reason',
      "the text doesn't name ?workers=1",
    ]);
  });
});
