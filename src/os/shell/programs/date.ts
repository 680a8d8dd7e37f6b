/** date prints a time, always in UTC. It can't set the clock. */
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../applet.ts';
import { formatDate } from '../date/format.ts';
import { readKeyword } from '../options.ts';
import { resolvePath } from '../paths.ts';

const loadParser = () => import('../date/parse.ts');

async function timeOf(process: Tool, options: GivenOptions): Promise<number> {
  const [text, file, nowMs] = [options.value('d'), options.value('r'), process.clock.wallMs()];
  if (file === undefined) return text === undefined ? nowMs : (await process.load(loadParser)).readDate(text, nowMs);
  if (text !== undefined) throw new MisuseError('the options to specify dates for printing are mutually exclusive');
  const stat = process.files.stat(resolvePath(process.cwd, file));
  if (!stat) throw new UsageError(`${process.isBusybox ? `can't stat '${file}'` : file}: No such file or directory`);
  return stat.modifiedMs;
}

const ISO_8601 = {
  hours: '%FT%H+00:00',
  minutes: '%FT%R+00:00',
  date: '%F',
  seconds: '%FT%T+00:00',
  ns: '%FT%T,%N+00:00',
};
const RFC_3339 = { date: '%F', seconds: '%F %T+00:00', ns: '%F %T.%N+00:00' };

/** Returns the one output format that the command line asks for. Throws UsageError. */
function formatOf({ isBusybox }: Tool, options: GivenOptions): string {
  const [operand, extra] = options.operands;
  if (extra !== undefined) throw new MisuseError(isBusybox ? '' : `extra operand '${extra}'`);
  if (operand?.startsWith('+') === false && options.last('d', 'r'))
    throw new MisuseError(
      isBusybox
        ? ''
        : `the argument '${operand}' lacks a leading '+';\nwhen using an option to specify date(s), any non-option\nargument must be a format string beginning with '+'`,
    );
  if (operand !== undefined && !operand.startsWith('+')) throw new UsageError(`invalid date '${operand}'`);
  const formats = [
    ...options.values('I').map((precision) => readKeyword('--iso-8601', precision || 'date', ISO_8601)),
    ...options.values('rfc-3339').map((precision) => readKeyword('--rfc-3339', precision, RFC_3339)),
    ...options.values('R').map(() => '%a, %d %b %Y %T +0000'),
    ...(operand === undefined ? [] : [operand.slice(1)]),
  ];
  if (formats.length > 1 && !isBusybox) throw new UsageError('multiple output formats specified');
  return formats.at(-1) ?? '%a %b %e %T UTC %Y';
}

export const date = applet(
  {
    flags: 'uR',
    values: 'dr',
    unsupported: 's',
    optionalValues: 'I',
    long: { utc: 'u', universal: 'u', date: 'd', reference: 'r', 'iso-8601': 'I', 'rfc-email': 'R' },
    longValues: ['rfc-3339'],
  },
  async (process, options) => {
    const format = formatOf(process, options);
    await process.stdout.write(`${formatDate(await timeOf(process, options), format)}\n`);
    return 0;
  },
);
