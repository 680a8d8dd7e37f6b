/**
 * Checks a scenario. It first plays all commands in reading order. Those without {{exec}} may be examples or alternatives that spoil a
 * later step, so after a warning it plays the scenario again without them, and reports that play if the warning is gone.
 */
import { errorMessage } from '#stdlib';
import type { FolderCourse } from '../../folder/read-course.ts';
import type { FolderScenario } from '../../scenarios/read-scenario.ts';
import type { StartCluster } from '../cluster.ts';
import { Imitations } from '../imitations.ts';
import type { Report } from '../report.ts';
import { emptyVerdict, oneLine, type Remark } from '../verdict.ts';
import { ScenarioCheck, type Play } from './scenario-check.ts';
import { ScenarioSession } from './session.ts';

async function playOnce(scenario: FolderScenario, course: FolderCourse, start: StartCluster, playsAll: boolean): Promise<Play> {
  const play: Play = { playsAll, verdict: emptyVerdict(scenario.path), log: [], warnings: [], hasPlayedOptional: false };
  let session: ScenarioSession | undefined;
  try {
    session = new ScenarioSession(scenario, await start('scenario', scenario.cluster, { leavesHomeEmpty: true }));
    const imitations = new Imitations(session.cluster, course.images);
    // What the cluster starts with isn't the scenario's doing.
    await imitations.started();
    await new ScenarioCheck(session, play, imitations).play();
  } catch (error) {
    const message = `the scenario can't be played to its end: ${oneLine(errorMessage(error))}`;
    play.log.push((report) => report.forFile(scenario.path).add({ level: 'warning', at: 1, message }));
    play.warnings.push({ file: scenario.path, line: 1, message });
    play.verdict.stops.push({ line: 1, message, level: 'warning' });
  } finally {
    session?.close();
  }
  return play;
}

async function bestPlay(scenario: FolderScenario, course: FolderCourse, start: StartCluster): Promise<Play> {
  const whole = await playOnce(scenario, course, start, true);
  if (!whole.hasPlayedOptional || whole.warnings.length === 0) return whole;
  const marked = await playOnce(scenario, course, start, false);
  const remains = ({ file, line }: Remark): boolean => marked.warnings.some((each) => each.file === file && each.line === line);
  const caused = whole.warnings.find((warning) => !remains(warning));
  if (!caused) return whole;
  const message = `the commands without {{exec}} were left out, because they lead to this: ${oneLine(caused.message)}`;
  marked.log.push((report) => report.forFile(caused.file!).add({ level: 'result', at: caused.line, message }));
  marked.verdict.doubts.unshift({ ...caused, message });
  return marked;
}

/** Checks the scenario whose index.json is at `path`, and adds its verdict to the report. */
export async function checkScenario(path: string, course: FolderCourse, report: Report, start: StartCluster): Promise<void> {
  const { playable, broken, warnings } = course.foundScenarios;
  report.played.scenario++;
  const scenario = playable.get(path);
  const problems = scenario ? warnings.filter(({ file }) => file === path) : [broken.get(path)!];
  const remarks = problems.map(({ line, message }) => ({ line, message }));
  for (const { line, message, neverFails } of problems)
    report.forFile(path).add({ level: neverFails ? 'skipped' : 'warning', at: line, message });
  if (!scenario) {
    report.verdicts.push({ ...emptyVerdict(path), stops: [{ ...remarks[0]!, level: 'warning' }] });
    return;
  }
  const { verdict, log } = await bestPlay(scenario, course, start);
  for (const printTo of log) printTo(report);
  verdict.remarks.push(...remarks);
  report.verdicts.push(verdict);
}
