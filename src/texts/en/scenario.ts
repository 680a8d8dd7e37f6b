/** The texts of scenario.js. */
import { withTranslations } from '../bundled.ts';

export const english = {
  starting: 'Waiting for the lab…',
  running: 'Setting up the scenario…',
  ready: 'The scenario is ready.',
  setupFailed: 'The scenario’s setup failed, so its steps may not work.',
  incomplete: 'The setup needs a program or URL that the lab lacks, so the steps may not work.',
  unfinished: 'A setup script was still running at its time limit, so the scenario may not be ready.',
  seeTerminal: 'The terminal shows the command that failed.',
  startOver: 'Start over',
  check: 'Check',
  checking: 'Checking…',
  passed: 'Passed',
  passedEarlier: 'Passed earlier',
  handIn: 'Hand in results',
  failed: 'Not yet',
  timeout: 'Not yet: the check reached its time limit.',
  notChecked: 'The check didn’t finish.',
  tryAgain: 'Try again.',
  output: 'Show output',
  noOutput: 'The script printed nothing.',
  copy: 'Copy',
  copied: 'Copied',
  notCopied: 'Selected. Press Ctrl+C to copy it.',
  open: 'Open in editor',
  edit: 'Copy to editor',
  keys: 'Send keys',
  done: 'Done',
  error: 'Failed',
};

export type ScenarioTexts = typeof english;

export const SCENARIO_TEXTS = withTranslations(english, import.meta.glob('../*/scenario.ts', { import: 'translation', eager: true }));
