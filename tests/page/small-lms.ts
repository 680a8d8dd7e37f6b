/** A learning platform as far as a SCO meets it: the API of SCORM 1.2 or 2004, strict about order, names and forms. */

/** What it keeps, and the calls that it has refused. Sessions that were opened with the same object commit into it. */
export interface SmallLms {
  committed: Record<string, string>;
  readonly refused: string[];
  state: 'new' | 'running' | 'ended';
  isDown: boolean;
  /** Whether reads see what other sessions have committed since the launch. */
  isLive: boolean;
}

/** Puts the API of a new session into `host`, and itself as `lms`. Uses nothing around it, so that it can be evaluated in a page. */
export function openLms([version, kept]: readonly [string, Record<string, string>], host: object = globalThis): SmallLms {
  const isOld = version === '1.2';
  const allowed = isOld
    ? [
        /^cmi\.core\.score\.(raw|min|max)=(100|\d\d?)$/,
        /^cmi\.core\.lesson_status=(passed|completed|failed|incomplete|browsed)$/,
        /^cmi\.core\.exit=(time-out|suspend|logout|)$/,
        /^cmi\.core\.session_time=\d{2,4}:[0-5]\d:[0-5]\d$/,
        /^cmi\.suspend_data=[ -~]{0,4096}$/,
      ]
    : [
        /^cmi\.score\.(raw|min|max)=\d+$/,
        /^cmi\.(score\.scaled|progress_measure)=(1|0(\.\d{1,7})?)$/,
        /^cmi\.completion_status=(completed|incomplete|not attempted|unknown)$/,
        /^cmi\.success_status=(passed|failed|unknown)$/,
        /^cmi\.exit=(time-out|suspend|logout|normal|)$/,
        /^cmi\.session_time=PT(\d+H)?(\d+M)?\d+S$/,
        /^cmi\.suspend_data=.{0,64000}$/,
      ];
  const values = isOld || kept['cmi.exit'] === 'suspend' ? { ...kept } : {};
  const lms: SmallLms = { committed: kept, refused: [], state: 'new', isDown: false, isLive: false };
  let pending: Record<string, string> = {};
  function commit(): void {
    Object.assign(kept, pending);
    pending = {};
  }
  let code = '0';
  const answer = (what: string, isRight: boolean, effect: () => unknown): string => {
    code = isRight ? '0' : '101';
    if (isRight) effect();
    else lms.refused.push(what);
    return String(isRight);
  };
  const runs = (): boolean => lms.state === 'running';
  const calls = {
    Initialize: (empty: string) => answer('Initialize', empty === '' && lms.state === 'new', () => (lms.state = 'running')),
    [isOld ? 'Finish' : 'Terminate']: (empty: string) => answer('end', empty === '' && runs(), () => (lms.state = 'ended')),
    Commit: (empty: string) => answer('Commit', empty === '' && runs() && !lms.isDown, commit),
    SetValue: (name: string, value: string) =>
      answer(name, runs() && allowed.some((form) => form.test(`${name}=${value}`)), () => (values[name] = pending[name] = value)),
    GetValue(name: string) {
      if (lms.isLive) Object.assign(values, kept, pending);
      answer(name, runs(), () => (code = isOld || name in values ? '0' : '403'));
      return values[name] ?? '';
    },
    GetLastError: () => code,
    GetErrorString: (asked: string) => (asked === '101' ? 'General exception' : ''),
  };
  const api = Object.fromEntries(Object.entries(calls).map(([name, call]) => [isOld ? `LMS${name}` : name, call]));
  Object.assign(host, { lms, [isOld ? 'API' : 'API_1484_11']: api });
  return lms;
}
