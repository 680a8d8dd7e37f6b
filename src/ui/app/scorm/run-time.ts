/** SCORM's run-time environment, 1.2 and 2004: finds the platform's API, and speaks to it in the names and forms of its version. */
import type { ScormVersion } from '../../state/course/scorm-package.ts';

/** What a platform puts into one of its windows. */
export type ScormApi = Readonly<Record<string, (...values: string[]) => unknown>>;

/** What a platform is told. */
export interface Report {
  /** Whole, 0 to 100. */
  readonly score: number;
  /** 0 to 1, which is complete. */
  readonly progress: number;
  readonly suspendData: string;
  readonly sessionMs: number;
}

const clockTime = (seconds: number): string =>
  [seconds / 3_600, (seconds / 60) % 60, seconds % 60].map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');

/** Both always leave by "suspend": after any other exit a platform may begin a new attempt with nothing. */
const DIALECTS = {
  '1.2': {
    api: 'API',
    prefix: 'LMS',
    end: 'Finish',
    suspendLengthMax: 4_096,
    elements: ({ score, progress, sessionMs }: Report) => ({
      'cmi.core.exit': 'suspend',
      'cmi.core.score.min': 0,
      'cmi.core.score.max': 100,
      'cmi.core.score.raw': score,
      'cmi.core.lesson_status': progress === 1 ? 'completed' : 'incomplete',
      'cmi.core.session_time': clockTime(sessionMs / 1_000),
    }),
  },
  '2004': {
    api: 'API_1484_11',
    prefix: '',
    end: 'Terminate',
    suspendLengthMax: 64_000,
    elements: ({ score, progress, sessionMs }: Report) => ({
      'cmi.exit': 'suspend',
      'cmi.score.min': 0,
      'cmi.score.max': 100,
      'cmi.score.raw': score,
      'cmi.score.scaled': score / 100,
      'cmi.progress_measure': Number(progress.toFixed(4)),
      'cmi.completion_status': progress === 1 ? 'completed' : 'incomplete',
      'cmi.success_status': score === 100 ? 'passed' : 'unknown',
      'cmi.session_time': `PT${Math.floor(sessionMs / 1_000)}S`,
    }),
  },
} as const;

/** No error, and 2004's "not initialized", which is how a first visit reads. */
const READ_CODES: readonly string[] = ['0', '403'];

const upFrom = (from: Window | null): readonly Window[] => (from ? [from, ...(from.parent === from ? [] : upFrom(from.parent))] : []);

/** The nearest API in the windows above `from`, or above the one that opened them. Windows of other origins are passed over. */
export function findApi(version: ScormVersion, from: Window): ScormApi | undefined {
  const { api, prefix } = DIALECTS[version];
  const windows = [...upFrom(from), ...upFrom(from.top?.opener as Window | null)];
  // A window of another origin shows no prototype.
  const found = windows
    .filter((each) => Object.getPrototypeOf(each) !== null)
    .map((each) => Reflect.get(each, api) as ScormApi | undefined);
  return found.find((each) => typeof each?.[`${prefix}Initialize`] === 'function');
}

/** Begins a session. This and each of its calls throws what the platform refuses, in the platform's words. */
export function beginSession(version: ScormVersion, api: ScormApi) {
  const { prefix, end, elements, suspendLengthMax } = DIALECTS[version];
  const call = (name: string, ...values: string[]): string => String(api[prefix + name]?.(...values) ?? '');
  const lastError = (what: string): string => `${what}: ${call('GetErrorString', call('GetLastError'))}`;
  const refusalOf = (name: string, ...values: string[]): string => (call(name, ...values) === 'true' ? '' : lastError(values[0] || name));
  const demand = (...refusals: readonly string[]): void => {
    const first = refusals.find(Boolean);
    if (first) throw new Error(first);
  };
  demand(refusalOf('Initialize', ''));
  return {
    suspendLengthMax,
    suspendData(): string {
      const text = call('GetValue', 'cmi.suspend_data');
      if (!READ_CODES.includes(call('GetLastError'))) demand(lastError('cmi.suspend_data'));
      return text;
    },
    /** One element that is refused does not keep the others back. */
    report(report: Report): void {
      const values = Object.entries({ 'cmi.suspend_data': report.suspendData, ...elements(report) });
      demand(...values.map(([name, value]) => refusalOf('SetValue', name, String(value))), refusalOf('Commit', ''));
    },
    end: (): void => demand(refusalOf(end, '')),
  };
}
