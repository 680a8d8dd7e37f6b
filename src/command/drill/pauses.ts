/** Reads how long a hook or an init container is sure to sleep, without running it. Pure. */
import { posix } from 'node:path';
import { forEachChild, parse, type AndOr, type Command, type Statement, type SyntaxNode, type Word, type WordPart } from 'unbash';
import type { Container } from '#api';

export interface Pause {
  readonly seconds: number;
  /** Whether it does nothing else that takes time. */
  readonly isComplete: boolean;
}

type Hook = NonNullable<Container['lifecycle']>['preStop'];

const UNREAD: Pause = { seconds: 0, isComplete: false };
const INSTANT: Pause = { seconds: 0, isComplete: true };
const UNIT_SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 };
const SHELLS = ['sh', 'bash', 'ash', 'dash', 'ksh', 'zsh'];
/** These succeed at once, so a `sleep` after them and `&&` is sure to run. */
const INSTANT_COMMANDS = [':', 'true', 'echo', 'printf', 'date', 'set', 'touch'];
const ENDING_COMMANDS = ['exit', 'return', 'exec'];
const ASSIGNING_COMMANDS = ['.', 'source', 'eval', 'read', 'unset', 'let'];

const sumOf = (pauses: readonly Pause[]): Pause => ({
  seconds: pauses.reduce((total, { seconds }) => total + seconds, 0),
  isComplete: pauses.every(({ isComplete }) => isComplete),
});

/** A container's variables. A value is undefined if only the running container would know it. */
class Variables {
  readonly values = new Map<string, string | undefined>();
  /** Whether variables that aren't in `values` could be set. */
  hasOthers: boolean;

  constructor({ env = [], envFrom = [] }: Container) {
    this.hasOthers = envFrom.length > 0;
    for (const { name = '', value = '', valueFrom } of env) this.values.set(name, valueFrom ? undefined : this.expand(value));
  }

  /** Replaces `$(NAME)`, as the kubelet does in `env`, `command` and `args`, but not in a hook. */
  expand(text: string): string {
    return text.replace(/\$\$|\$\(([^)]+)\)/g, (whole, name?: string) => (name === undefined ? '$' : (this.values.get(name) ?? whole)));
  }

  forget(): void {
    this.values.clear();
    this.hasOthers = true;
  }

  valueOf({ value, parts }: Word): string | undefined {
    return parts ? this.#join(parts) : value;
  }

  #join(parts: readonly WordPart[]): string | undefined {
    const values = parts.map((part) => this.#partOf(part));
    return values.includes(undefined) ? undefined : values.join('');
  }

  #partOf(part: WordPart): string | undefined {
    if (part.type === 'Literal' || part.type === 'SingleQuoted') return part.value;
    if (part.type === 'DoubleQuoted') return this.#join(part.parts);
    if (part.type === 'SimpleExpansion') return this.values.get(part.text.slice(1));
    if (part.type !== 'ParameterExpansion' || part.prefix || part.index) return undefined;
    const { parameter, operation } = part;
    const value = this.values.get(parameter);
    if (!operation) return value;
    if (operation.type !== 'Default' || ![':-', '-'].includes(operation.operator)) return undefined;
    const isUnset = !this.values.has(parameter) && !this.hasOthers;
    return isUnset || (value === '' && operation.operator === ':-') ? this.valueOf(operation.operand) : value;
  }
}

function sleepOf(durations: readonly (string | undefined)[]): Pause {
  const pauses = durations.map((text = ''): Pause => {
    const [, number, unit = ''] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text) ?? [];
    return number === undefined ? UNREAD : { seconds: Number(number) * UNIT_SECONDS[unit]!, isComplete: true };
  });
  const sum = sumOf(pauses);
  return pauses.length > 0 && sum.isComplete ? sum : UNREAD;
}

/** Returns the script of a shell's `-c`, unless the shell runs a file. */
function scriptIn(args: readonly (string | undefined)[]): string | undefined {
  const isFlag = (arg = ''): boolean => /^[-+]/.test(arg);
  const at = args.findIndex((arg, index) => !isFlag(arg) && !/^[-+][a-z]*o$/.test(args[index - 1] ?? ''));
  return at > 0 && args.slice(0, at).some((arg = '') => /^-[a-z]*c[a-z]*$/.test(arg)) ? args[at] : undefined;
}

/** Follows a script along the commands that run whatever happens. */
class Script {
  /** Whether the script may have ended by now, which makes the rest conditional. */
  #mayHaveEnded = false;

  constructor(private readonly variables: Variables) {}

  program([path = '', ...args]: readonly (string | undefined)[]): Pause {
    const name = posix.basename(path);
    if (name === 'sleep') return sleepOf(args);
    if (INSTANT_COMMANDS.includes(name)) return INSTANT;
    const source = SHELLS.includes(name) ? scriptIn(args) : undefined;
    if (source === undefined) return UNREAD;
    const { commands, errors = [] } = parse(source);
    return errors.length > 0 ? UNREAD : new Script(this.variables).#list(commands);
  }

  #list(statements: readonly Statement[]): Pause {
    return sumOf(statements.map(({ command, background }) => (background ? UNREAD : this.#node(command))));
  }

  #node(node: Statement['command']): Pause {
    if (this.#mayHaveEnded) return UNREAD;
    if (node.type === 'Command') return this.#command(node);
    if (node.type === 'AndOr') return this.#chain(node);
    if (node.type === 'Redirected') return this.#node(node.command);
    if (node.type === 'BraceGroup' || node.type === 'Subshell') return this.#list(node.body.commands);
    return this.#skip(node);
  }

  #chain({ commands, operators }: AndOr): Pause {
    const pauses: Pause[] = [];
    for (const [at, command] of commands.entries()) {
      const hasSucceeded = pauses.every(({ isComplete }) => isComplete);
      if (!hasSucceeded) pauses.push(this.#skip(command));
      else if (operators[at - 1] !== '||') pauses.push(this.#node(command));
    }
    return sumOf(pauses);
  }

  #command(command: Command): Pause {
    const { variables } = this;
    const name = command.name && variables.valueOf(command.name);
    if (!command.name || name === 'export') {
      const assignments = [...command.prefix, ...command.args].filter((each) => each.type === 'Assignment');
      for (const { name: variable, value, append } of assignments)
        variables.values.set(variable, value.type === 'Word' && !append ? variables.valueOf(value) : undefined);
      return assignments.every((each) => variables.values.get(each.name) !== undefined) ? INSTANT : UNREAD;
    }
    const args = command.args.map((each) => (each.type === 'Word' ? variables.valueOf(each) : undefined));
    if (name === 'exec' && args.length === 0) return INSTANT;
    const pause = name === 'exit' ? INSTANT : this.program(name === 'exec' ? args : [name, ...args]);
    this.#skip(command);
    return pause;
  }

  /** Notes what the commands in `node` could do to those after it. */
  #skip(node: SyntaxNode): Pause {
    const name = node.type === 'Command' ? (node.name?.value ?? '') : '';
    if (ENDING_COMMANDS.includes(name)) this.#mayHaveEnded = true;
    if (ASSIGNING_COMMANDS.includes(name)) this.variables.forget();
    if (node.type === 'Assignment') this.variables.values.set(node.name, undefined);
    if (node.type === 'For') this.variables.values.set(node.name.value, undefined);
    forEachChild(node, (child) => void this.#skip(child));
    return UNREAD;
  }
}

export function pauseOfHook(hook: Hook, container: Container): Pause {
  if (!hook) return INSTANT;
  if (hook.sleep) return { seconds: hook.sleep.seconds ?? 0, isComplete: true };
  return new Script(new Variables(container)).program(hook.exec?.command ?? []);
}

export function pauseOfCommand(container: Container): Pause {
  const variables = new Variables(container);
  const { command = [], args = [] } = container;
  return new Script(variables).program([...command, ...args].map((word) => variables.expand(word)));
}
