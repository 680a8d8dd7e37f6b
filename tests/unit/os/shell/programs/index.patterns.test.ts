/** Patterns in the shell's programs: none freezes the machine, and a bad one gets the program's own error and exit code. */
// @covers src/os/shell/bc
// @covers src/os/shell/jq/regex-functions.ts
// @covers src/os/shell/programs/files/find-patterns.ts
// @covers src/os/shell/regular-expression.ts
// @covers src/stdlib/regexp/limits.ts
// @covers src/stdlib/regexp/perl-errors.ts
import { beforeAll, describe, expect, test } from 'vitest';
import { createWorkbench, type Workbench } from '../workbench.ts';

const MANY = `${'a'.repeat(40)}!`;

let bench: Workbench;
beforeAll(async () => {
  bench = await createWorkbench();
});

async function answer(line: string, shell?: 'busybox'): Promise<string> {
  const { stdout, stderr, code } = await bench.alone(line, shell);
  return `${stderr}${stdout}${code}`;
}

describe('a pattern that would backtrack', () => {
  test.each([
    [`echo '${MANY}' | grep -E '^(a+)+$'`, '1'],
    [`echo '${MANY}' | grep -wE '(a+)+-'`, '1'],
    [`echo '${MANY}' | sed -E 's/^(a+)+$/x/'`, `${MANY}\n0`],
    [`echo '${MANY}' | awk '/^(a+)+$/'`, '0'],
    [`echo '"${MANY}"' | jq 'test("^(a+)+$")'`, 'false\n0'],
    [`expr '${MANY}' : '\\(a*\\)*b'`, '\n1'],
    [`p='^(a+)+$'; [[ '${MANY}' =~ $p ]]`, '1'],
    [`touch '${MANY}'; find . -regex './\\(a+\\)+' -o -name '${'*a'.repeat(15)}b'`, '0'],
    [`x='${MANY}'; case $x in ${'*a'.repeat(15)}b) echo yes;; esac; echo "\${x//${'*a'.repeat(15)}b/}"`, `${MANY}\n0`],
    [`echo '${MANY}' | grep -P '^(a+)+\\1$'`, "grep: (standard input): exceeded PCRE's backtracking limit\n2"],
    [`echo '${MANY}' | sed -E 's/^(a+)+\\1$/x/'`, 'sed: regular expression exceeded the match limit\n1'],
  ])('%s', async (line, expected) => {
    expect(await answer(line)).toBe(expected);
  });
});

describe('a bad pattern', () => {
  test.each([
    ["echo ab | grep -E '*b'", 'grep: warning: * at start of expression\nab\n0'],
    ["echo a | grep -E '(a'", 'grep: Unmatched ( or \\(\n2'],
    ["echo a | grep '[:space:]'", 'grep: character class syntax is [[:space:]], not [:space:]\n2'],
    ["echo a | grep -E '(a{1000}){1000}'", 'grep: Regular expression too big\n2'],
    ["echo a | grep -P '(a'", 'grep: missing closing parenthesis\n2'],
    ["echo a | sed -E 's/(a/b/;p'", 'sed: -e expression #1, char 8: Unmatched ( or \\(\n1'],
    ["echo a | sed 's//b/'", 'sed: -e expression #1, char 0: no previous regular expression\n1'],
    ["echo a | awk 'BEGIN {print 1} /(a/'", "awk: line 1: regular expression compile failed (missing ')')\n(a\n2"],
    ["echo a | awk -v p='*a' '$0 ~ p'", 'awk: run time error: regular expression compile failed (missing operand)\n*a\n2'],
    ["expr a : '\\('", 'expr: Unmatched ( or \\(\n2'],
    ["pgrep '*let'", 'pgrep: regex error: Invalid preceding regular expression\n2'],
    ["pkill '(a'", 'pkill: regex error: Unmatched ( or \\(\n2'],
    ["touch a.yaml; find . -regex '*.yaml'", '0'],
    ["find . -regex '\\(a'", "find: failed to compile regular expression '\\(a': Unmatched ( or \\(\n1"],
    [`echo '"a  b"' | jq -c '[splits(" +")]'`, '["a","b"]\n0'],
    [`echo '"a"' | jq 'try test("(a") catch .'`, '"Regex failure: end pattern with unmatched parenthesis"\n0'],
    ["p='(a'; [[ a =~ $p ]] 2>/dev/null; echo $?", '2\n0'],
    ['case b in [z-a]) echo yes;; esac', '0'],
  ])('%s', async (line, expected) => {
    expect(await answer(line)).toBe(expected);
  });

  test("gets busybox's words there", async () => {
    expect(await answer("echo a | sed -E 's/(a/b/'", 'busybox')).toBe("sed: bad regex '(a': Unmatched ( or \\(\n1");
  });
});

describe('each program reads its own dialect', () => {
  test.each([
    ["echo abcd | grep -oE 'a|abc'", 'abc\n0'],
    ["echo 'port: 8080' | grep -oP 'port: \\K\\d+'", '8080\n0'],
    ["printf 'ab\\naa\\n' | grep '\\(.\\)\\1'", 'aa\n0'],
    ["printf 'a/b\\tc' | sed 's/[[:alpha:]/]*[\\t]/-/; s|-\\|x|+|'", '-c0'],
    ['echo abc | awk \'{gsub(/b*/, "-"); print}\'', '-a-c-\n0'],
    ["touch a.yml B.YAML; find . -regextype posix-extended -iregex '.*\\.ya?ml' | sort", './B.YAML\n./a.yml\n0'],
    [
      `echo '"äb"' | jq -c '[test("^[[:alpha:]]+$"), test("ä b # c"; "x"), (match("(x)?(?<n>b)") | .offset, .captures[1].name)]'`,
      '[true,true,1,"n"]\n0',
    ],
    ["p='^a\\.b'; [[ axb =~ $p ]] || [[ axb =~ a'.'b ]] || [[ v1.2 =~ ^v([0-9]+)\\.(.)$ ]] && echo ${BASH_REMATCH[@]}", 'v1.2 1 2\n0'],
    ['x=ab; echo ${x/#/-} ${x/%/-} ${x//@(a|ab)/-}', '-ab ab- -\n0'],
  ])('%s', async (line, expected) => {
    expect(await answer(line)).toBe(expected);
  });
});
