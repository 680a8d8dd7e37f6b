/** These keys are typed into the lab and into the real bash, on a screen of 60 by 20. A number is a pause in milliseconds. */
import { seededRandom } from '#host';
import { bracketed, type Step } from '../terminal/typist.ts';
import { pick } from './mutator.ts';

const [UP, DOWN, RIGHT, LEFT] = ['\x1b[A', '\x1b[B', '\x1b[C', '\x1b[D'] as const;
const ctrl = (letter: string): string => String.fromCharCode(letter.toUpperCase().charCodeAt(0) - 64);
const alt = (key: string): string => `\x1b${key}`;
const [INTERRUPT, EOF, SUSPEND, ERASE] = [ctrl('c'), ctrl('d'), ctrl('z'), '\x7f'] as const;
const HISTORY = ['echo alpha beta\r', 'echo gamma "a b"\r', 'echo /tmp/alpine.yaml\r'];
const LONG = `echo ${'0123456789 '.repeat(7)}`;

export const DIALOGUES: Readonly<Record<string, readonly Step[]>> = {
  'a command': ['echo one\r', '\r'],
  'output without a newline': ['printf abc\r', 'echo x', ERASE, 'y\r', 'echo aGVsbG8= | base64 -d\r'],
  'output that wraps': ['printf "%070d" 7\r', '\r', 'printf "%060d" 7\r', '\r', 'printf "%050d" 7\r', 'echo x\r'],
  'colored and wide output': ['printf "\\e[31ma\\tb日本\\e[m"\r', 'echo xy', LEFT, 'z'],
  'a line that fills its row': [`echo ${'x'.repeat(32)}`, '\r', `echo ${'x'.repeat(33)}`, ERASE, ERASE],
  'a line typed ahead': ['sleep 1\r', 'echo one\r', 'echo two\r', 1500],
  'half a line typed ahead': ['sleep 1\r', 'echo onx', ERASE, 1500, 'e\r'],
  'an arrow typed ahead': ['sleep 1\r', UP, 1500],
  'input typed ahead': ['sleep 1; read a; echo "<$a>"\r', 'one\r', 'echo two\r', 1500],
  'two lines at once': ['echo one\recho two\r'],
  'Ctrl+D during a command': ['sleep 1\r', EOF, 1500, 'echo alive\r'],
  'Ctrl+C during a command': ['sleep 9; echo never\r', 'echo dropped\r', INTERRUPT, 'echo $?\r'],
  'Ctrl+C in a loop': ['while true; do sleep 1; done\r', INTERRUPT, 'sleep 9 | cat\r', INTERRUPT, 'echo $?\r'],
  'Ctrl+C in a script': ["bash -c 'sleep 9; echo never'\r", INTERRUPT, 'echo $?\r'],
  'Ctrl+C with a trap': [`bash -c 'trap "echo bye; exit 0" INT; sleep 9'; echo $?\r`, INTERRUPT],
  'Ctrl+C at the prompt': ['echo never', INTERRUPT, 'echo $?\r', 'echo never', ctrl('a'), INTERRUPT, 'echo "a\r', INTERRUPT],
  'Ctrl+backslash': ['sleep 9\r', ctrl('\\'), 'echo $?\r'],
  'Ctrl+Z and fg': ['cat\r', SUSPEND, 'echo $?\r', 'fg\r', 'one\r', SUSPEND, 'fg\r', EOF, 'jobs\r'],
  'Ctrl+Z and bg': ['sleep 9\r', SUSPEND, 'bg\r', 'jobs\r', 'fg\r', INTERRUPT, 'echo $?\r'],
  'exit with a stopped job': ['cat\r', SUSPEND, 'exit\r', 'echo\r', EOF],
  'erase keys': ['cat\r', 'one two', ctrl('w'), 'three\r', 'wrong', ctrl('u'), 'a/b-c  ', ctrl('w'), 'xü', ERASE, '\r', EOF],
  'erased tabs and control keys': ['cat\r', 'a\tb', ERASE, ERASE, ctrl('a'), ERASE, LEFT, 'c'],
  'Ctrl+V and Ctrl+R in a line': ['wc -c\r', 'a', ctrl('v'), INTERRUPT, ctrl('r'), '\r', EOF],
  'Ctrl+D in a line': ['cat\r', 'abc', EOF, EOF],
  'two readers in a row': ['cat; wc -l\r', 'a\r', EOF, 'b\r', EOF, 'head -1\r', 'c\r', 'echo d\r'],
  'a password': ['read -s -p "Password: " p\r', 'secrex', ERASE, 't\r', 'echo $p\r'],
  'an interrupted password': ['read -sp "Password: " p\r', 'sec', INTERRUPT, 'cat\r', 'seen\r', EOF],
  'one key': ['read -n1 -p "Sure? " a; echo " $a"\r', 'y', 'read -sn2 a; echo $a\r', 'üb', 'read -d, a; echo $a\r', 'x,'],
  'a read that times out': ['read -t 0.3 a; echo $?\r', 600, 'echo next\r'],
  'a read with editing': ['read -e -p "Name: " -i web a\r', ctrl('a'), 'my-\r', 'echo $a\r'],
  'a prompt in a script': [`bash -c 'read -p "Name: " n; echo $n'\r`, 'web\r', 'echo a | read -p never\r'],
  '/dev/tty': ['echo a | { read b </dev/tty; echo $b; }\r', 'typed\r', '(echo c >/dev/tty) >/dev/null\r'],
  'redirected streams': [
    '[ -t 1 ]; echo $?; [ -t 1 ] >/dev/null; echo $?\r',
    'echo | tty\r',
    'echo echo piped | bash\r',
    'ls -d /etc /tmp | cat\r',
  ],
  'a here-document': ['cat <<END\r', 'a: Hi!there\r', 'END\r', "sh -c 'cat <<END\r", 'a\r', "END'\r"],
  'a continued line': ['echo a \\\r', 'b\r', UP, '\r', 'echo c |\r', 'cat\r', UP],
  'a loop in the history': ['for n in 1 2\r', 'do echo $n\r', 'done\r', UP, '\r', 'if true; then\r', 'echo a\r', 'fi\r', UP],
  'a function in the history': ['f() {\r', 'case a in\r', 'a) echo a\r', ';;\r', 'esac\r', '}\r', UP],
  'a quote in the history': ['echo "a\r', 'b"\r', UP, ctrl('a')],
  'a here-document in the history': ['cat <<E\r', 'a\r', 'E\r', UP],
  'a paste': [bracketed('echo one\recho two'), '\r', bracketed('echo "a\tb"\r'), '\r'],
  'a pasted here-document': [bracketed('cat <<E\rHi!there\r  b\rE'), '\r'],
  'a paste taller than the screen': [bracketed(`wc -l <<LAST\r${'line\r'.repeat(30)}LAST`), '\r'],
  'history expansion': ['echo one two\r', 'echo !$\r', '^two^three\r', '!!\r', 'echo !-3:1 !^ "!*" \'!!\'\r', '!nothing\r'],
  'history modifiers': [...HISTORY, 'echo !$:t !$:h\r', '!?gamma?:s/gamma/delta/\r', '!ec:p\r', '^nothing^x\r', 'echo !!:9\r'],
  'walking the history': [...HISTORY, 'draft', UP, UP, 'x', UP, DOWN, '\r', 'draft', UP, DOWN],
  'a long line in the history': [`${LONG}\r`, 'echo a\r', UP, UP, DOWN],
  'the last argument': [...HISTORY, 'echo ', alt('.'), alt('.'), ' ', alt('.')],
  'a search': [...HISTORY, ctrl('r'), 'alp', ctrl('r')],
  'a failed search': [...HISTORY, ctrl('r'), 'gamx'],
  'ending a search': [...HISTORY, ctrl('r'), 'gam', '\r', 'echo d', ctrl('r'), 'be', ctrl('g'), '\r', ctrl('r'), 'be', RIGHT, 'x'],
  'an interrupted search': [...HISTORY, ctrl('r'), 'gam', INTERRUPT],
  'a count and a comment': ['echo ', alt('1'), '2', 'x', alt('3'), LEFT, 'y', alt('#'), ctrl('v'), ctrl('a')],
  'Ctrl+L': ['echo a\r', LONG, ctrl('l'), 'x'],
  'a prompt of two lines': ["PS1='top\\n> '\r", LONG, ctrl('a'), '\r'],
  'completion of files': ['touch zz-one zz-two "zy b"\r', 'echo zz\t', '\t', '\t', 'o\t', '--a=zy\t', '"zy\t', '<zz-t\t', '\r'],
  'a nested shell': ["PS1='in$ ' bash --norc\r", 'sleep 9\r', INTERRUPT, 'exit 3\r', 'echo $?\r', "PS1='in$ ' bash --norc\r", EOF],
  'the window size': ['stty size; tput cols; echo $(tput lines) $COLUMNS $LINES\r'],
  'a narrower window': ['echo a\r', LONG, { columns: 40, rows: 20 }, ctrl('w'), '\r', 'stty size\r'],
  'a wider window': ['echo a\r', LONG, LEFT, { columns: 110, rows: 15 }, 'x'],
  'stty -echo': ['stty -echo\r', 'echo hidden\r', 'stty echo\r', 'echo shown\r'],
  'saved settings': ['s=$(stty -g); stty -echo; read a; stty $s\r', 'secret\r', 'echo $a\r'],
  'other special keys': ['stty intr ^X erase ^H; cat\r', 'ab\bc\r', ctrl('x'), 'stty sane -onlcr; seq 2; stty sane\r'],
  'raw mode': ['stty raw; head -c2 | wc -c; stty -raw\r', INTERRUPT, 'a'],
  'mistakes with stty and tput': ['stty nothing; stty rows; echo | stty; tput nothing; echo $?\r'],
  tput: ['tput clear; tput cup 3 10; tput bold setaf 1 sgr0 | cat -v\r'],
  reset: ['stty -echo\r', 'reset\r', 1500, 'echo shown\r'],
};

const LINES = [
  'kubectl get pods -n kube-system',
  'kubectl create deployment web --image=nginx:1.27 --replicas=3',
  'echo grüße 日本語 /etc/hosts',
  'echo ÄÖ_x 日本語のテキストは二つのセルを使います end',
  `kubectl get pods -o jsonpath='{.items[*].metadata.name}'  | tr ' ' '\\n' | grep -v NODE_NAME | sort`,
];
const EDITING_KEYS = [
  ...[...'aebfkuwyth_'].map(ctrl),
  ...['b', 'b', 'f', 'd', 't', 'u', 'l', 'c', 'y', '\\', ERASE, '[H', '[F', '[3~', '[1;5D', '[1;5C'].map(alt),
  ...[LEFT, RIGHT, ERASE, 'x', ' -A', '語', bracketed('a b')],
];

/** Each case is a line and eight editing keys, in two batches. It never has Enter, so bash runs nothing. */
export function generateLineEdits(seed: string, count: number): Step[][] {
  const random = seededRandom(seed);
  const keys = (): string => Array.from({ length: 4 }, () => pick(random, EDITING_KEYS)).join('');
  return Array.from({ length: count }, () => [pick(random, LINES), keys(), keys()]);
}
