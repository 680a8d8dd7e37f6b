/** The kinds of shell errors, and the contexts in which each one is compared with bash, dash and BusyBox ash. */

const linesOf = (text: string): string[] => text.trim().split('\n').filter(Boolean);

/** These run in every context. `r` is read-only, `v` is `3 4`, and `u` is unset. `§` stands for `$`, which a template would expand. */
const IN_EVERY_CONTEXT = String.raw`
false
echo $((1/0))
echo §{u u}
echo §{u:?}
set -u; echo $u
set -e; false
r=2
r=2 true
export r=2
echo x >none/f
: >none/f
{ echo x; } >none/f
. ./none
eval 'fi'
fi
shift 3
missing
`;

const BASH_IN_EVERY_CONTEXT = String.raw`
((v > 1))
[[ $v -gt 0 ]]
declare -i n; n=1/0
echo §{a[1/0]}
a[-1]=x
`;

/** These run in a script file only. `⏎` starts a new line. */
const IN_A_FILE = String.raw`
echo $((v))
echo $(( $v + 1 ))
echo $(( 1 + ))
echo $(( 4 % 0 + 1 ))
echo $((1.5))
echo $((08))
echo $((2x))
echo $((1 ? 2))
echo $((1 = 2))
echo $((* 2))
echo $((1 @ 2))
x='(1'; echo $(($x))
x='1)'; echo $(($x))
x=100m; echo $((x + 1))
x=x; echo $((x))
x=1; echo $((x /= 0))
echo $((r = 2))
echo $((2 ** -1))
echo $((0 && 1/0)) $((1 || 1/0)) $((1 ? 2 : 1/0))
echo $((9223372036854775807 + 1)) $((1 << 62)) $((-7 / 2)) $((-7 % 2)) $((0x1f + 010)) $((1 - -1))
echo $(( ))
set -u; echo $((u + 1))
x=$((1/0))
for i in $((1/0)); do :; done
case $((1/0)) in *) ;; esac
echo x >$((1/0))
cat <§{u:?}
echo §{}
echo "a §{u u} b"
echo §{1x}
echo §{u?}
echo §{u:?is needed}
echo §{1:?usage}
echo §{1:=x}
echo §{v:1/0}
echo §{v:2:-5}
echo §{!u}
echo §{v[0]}
set -u; echo $1
set -u; echo §{1}
set -u; echo §{#u}
set -u; echo §{u%x}
set -u; echo $!
set -u; echo "$@" §{u-} §{u:+x}
false; x=$?; echo $x
set -e; false && true
set -e; { false && true; }
set -e; for i in 1; do false && true; done
set -e; if true; then ! true; fi
set -e; g() { false && true; }; g
set -e; (false && true)
set -e; x=$(false)
set -e; x=$(false; echo y); echo $x
set -e; if x=$(false; echo y); then echo $x; fi
set -e; export x=$(false)
set -e; false | true
set -e; true | false
set -e; eval 'false && true'
set -e; g() { false; echo in; }; g || echo no
trap 'exit 7' EXIT
trap 'echo $?' EXIT; echo §{u?}
r=2 :
r=2 cat /dev/null
readonly r=2
unset r
for r in 1; do echo in; done
read r </dev/null
getopts a r -a
g() { local r=2; echo in; }; g
local x
export 1x=2
unset -z
set -Z
set -o nothing
shift x
exit x
return
g() { return x; }; g
break
for i in 1; do break 5; done
for i in 1; do break 0; done
for i in 1; do break x; done
trap : NOTHING
cd none
mkdir d; cd d; rmdir ../d; pwd >/dev/null
exec missing
exec /none/program
exec >none/f
exec 3<none
exec 3>f; echo x >&3; exec 3>&-; echo y >&3
command . ./none
command : >none/f
. none
. /tmp
>none/f
x=1 >none/f
cat <none
cat /dev/null >/tmp
echo x >>/tmp
echo x >>none/f
echo x >main.sh/f
echo x >$u
echo x >""
echo x >$v
echo x >&7
echo x 2>/dev/null >none/f
echo x >none/f 2>/dev/null
echo x >/dev/full
printf x >/dev/full
cat <>new; ls new
set -C; echo x >main.sh
(echo x) >none/f
while read x; do :; done <none
g() { echo in; }; g >none/f
x=$(cat <none)
[ $v -gt 0 ]
[ x -gt 0 ]
echo )
echo a | | cat
echo a;; echo b
echo >
if true; then
if true; then fi
for i in 1; do
{ echo x
echo "open
echo 'open
echo $(open
echo $(fi)
if true; then⏎echo x⏎done
if true⏎echo x⏎fi
for i in 1⏎echo x⏎done
while false; do⏎echo x⏎fi
case a in⏎a) echo a⏎b) echo b;;⏎esac
g() {⏎}
echo a(b)
echo >⏎echo x
echo x &&⏎missing
missing a \⏎b \⏎c
true |⏎missing
while read x; do⏎:⏎done <none
cat <<END; echo $((1/0)); echo no⏎text⏎END⏎echo yes
cat <<END⏎$((1/0))⏎END⏎echo $?
⏎⏎# comment⏎echo $((1/0)) # comment⏎echo yes
echo $((1/0)) & wait $!
ln -s loop loop; [ -f loop ]; echo $? loop/*
ln -s loop loop; cd loop
ln -s loop loop; PATH=loop:$PATH; cat /dev/null
[ -f /dev/null ]; echo $?; [ -c /dev/null ]; echo $?; [ -e /dev/stdin ]
g() { local -; set -e; }; g; false
mkdir b; echo 'echo found' >b/lib; PATH=b:$PATH; . lib
trap : 6 13 14
trap 'echo never' EXIT; exec cat /dev/null
(exec >f; echo hidden); echo shown
alias g='echo get'⏎g pods
sh -c 'trap "echo got; exit 3" TERM; sleep 0.6 & wait; echo never' & sleep 0.3; kill $!; wait $!
sleep 0.6 | timeout 0.3 sh -c 'trap "echo got" TERM; read a; echo $?' || :
timeout 0.2 sh -c 'trap : TERM; trap - TERM; sleep 0.6; echo never' & sleep 0.7
`;

const BASH_IN_A_FILE = String.raw`
let v+1
((a[1/0]))
(( $(echo "a  b" | wc -c) == 5 ))
echo $(( $(missing) + $(for ((i = 0; i < 2; i++)); do printf 1; done) ))
a=(1 2 3); i=1; let 'a[$i]++'; unset 'a[$i+1]'; x='a[@]'; echo §{!x} §{!u[@]} §{#} §{#@} §{#a[@]}
g() { local -r x=1; h; }; h() { local x=2; echo $x; }; g
echo 'a=(1); echo $((a++))' >s; chmod +x s; ./s
x=$(case a in a) echo y;; esac); echo $x
let 1/0 x=2
let r=2
(( 1 + ))
(( $u > 1 ))
(( r++ ))
(( $((1/0)) ))
set -u; ((u))
set -e; ((0))
set -e; [[ a == b ]]
[[ 1.5 -gt 1 || a == a ]]
[[ ! 1x -gt 1 ]]
x=$'0\n0'; [[ $x -gt 0 ]]
for ((i = 1/0; i < 1; i++)); do echo in; done
for ((i = 0; i < v; i++)); do echo in; done
for ((i = 0; i < 2; i += 1/0)); do echo in; done
declare -i n=v
echo $[1/0]
echo $((1#1))
echo $((2#2))
echo $((5++))
echo $((1 ? : 2))
echo $(('1'))
echo $((a[1))
x=1; echo $((x++ + ++x)) $((--5)) $((1++2)) $((64#_)) $((-2 ** 2)) $((2 ** 3 ** 2)) $((3 ** 99)) $((x <<= 2, x)) $(("1" + 1))
declare -A m; k='a b'; ((m[$k]++, m[c] += 2)); echo §{m[a b]} §{m[c]}
a=(1 2); a[-1]=5; echo $((a[-1] + a[a[0]-1])) §{a[@]}
a=(1); echo §{a[-5]}
a=(1); echo $((a[-5]))
a=(1); unset 'a[-5]'
a[1/0]=x
a=([1/0]=x)
echo §{a[]}
declare -A m; m[$u]=x
declare -A m; echo §{m[$u]}
set -u; a=(1); echo §{a[3]}
echo §{!v}
echo §{v@Z}
r=(1)
r[1]=2
declare -rA m=([k]=1); m[k]=2
declare r=2 x=3; echo $x
declare -p u
printf -v r x
mapfile r </dev/null
x=$(<none)
exit 1 2
for 1x in a; do :; done
set -eo pipefail; false | true
declare -A m=([a]=1); unset "m['a']"; echo §{#m[@]}
sleep 0.5 & (exit 3) & wait -n
timeout 0.3 bash -c 'trap "echo cleanup" EXIT; sleep 1 & wait; echo never'
cat <<END⏎text⏎  END
shopt -s expand_aliases; alias g='cat -n'⏎g <<END⏎g⏎END⏎g </dev/null; missing⏎fi
shopt -s inherit_errexit; set -e; x=$(false; echo y)
shopt -s failglob; echo none*
trap 'echo ERR $LINENO' ERR; { false; }
trap 'echo ERR' ERR; g() { false; true; }; g
set -E; trap 'echo ERR' ERR; g() { false; true; }; g; (false; true)
set -e; g() { trap 'echo ERR' ERR; false; }; g
`;

export const SHELLS = ['bash', 'dash', 'ash'] as const;
export type ShellName = (typeof SHELLS)[number];

/** A script, and how the shell gets it. `library` is the text of lib.sh. */
export interface ShellCase {
  readonly input: 'file' | 'argument' | 'stdin' | 'prompt';
  readonly script: string;
  readonly library: string;
}

/** The echo commands show whether an error ended nothing, its line, the commands around it, or the shell. */
const CONTEXTS: Readonly<Record<string, readonly [ShellCase['input'], (lines: string) => string]>> = {
  file: ['file', (lines) => lines],
  '-c': ['argument', (lines) => lines],
  stdin: ['stdin', (lines) => lines],
  prompt: ['prompt', (lines) => lines],
  function: ['file', (lines) => `f() {\n${lines}\n}\nf; echo after $?`],
  'function in -c': ['argument', (lines) => `f() {\n${lines}\n}\nf; echo after $?`],
  'tested under set -e': ['file', (lines) => `set -e; f() {\n${lines}\n}\nf || echo after $?`],
  'eval in a subshell': ['file', () => '(eval "$(cat lib.sh)"; echo inside $?); echo after $?'],
  subshell: ['file', (lines) => `(\n${lines}\n); echo after $?`],
  'subshell in -c': ['argument', (lines) => `(${lines.split('\n')[0]}); echo after $?`],
  substitution: ['file', (lines) => `x=$(${lines.split('\n')[0]}); echo after $? $x`],
  pipeline: ['file', (lines) => `true | {\n${lines}\n}; echo after $?`],
  condition: ['file', (lines) => `if\n${lines}\nthen echo yes; else echo no; fi`],
  eval: ['file', () => 'eval "$(cat lib.sh)"; echo after $?'],
  source: ['file', () => '. ./lib.sh; echo after $?'],
  'source at the prompt': ['prompt', () => '. ./lib.sh; echo after $?'],
  trap: ['file', () => 'trap "$(cat lib.sh)" EXIT'],
  'set -e': ['file', (lines) => `set -e\n${lines}`],
};

/** Returns a shell's cases by name. */
export function casesOf(shell: ShellName): Map<string, ShellCase> {
  const cases = new Map<string, ShellCase>();
  const add = (kinds: string, contexts: readonly string[]): void => {
    for (const kind of linesOf(kinds.replaceAll('§', '$')))
      for (const context of contexts) {
        const [input, wrap] = CONTEXTS[context]!;
        const lines = `${kind.replaceAll('⏎', '\n')}; echo same $?\necho next $?`;
        cases.set(`${context}: ${kind}`, { input, script: `readonly r=1; v='3 4'\n${wrap(lines)}\necho end $?\n`, library: `${lines}\n` });
      }
  };
  add(IN_EVERY_CONTEXT + (shell === 'bash' ? BASH_IN_EVERY_CONTEXT : ''), Object.keys(CONTEXTS));
  add(IN_A_FILE + (shell === 'bash' ? BASH_IN_A_FILE : ''), ['file']);
  return cases;
}
