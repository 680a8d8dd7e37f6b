/** The German catalog, by region of the page. */
import type { Translation } from '../catalogue.ts';
import { addons } from './addons.ts';
import { address } from './address.ts';
import { beats } from './beats.ts';
import { browser } from './browser.ts';
import { coach } from './coach.ts';
import { compare } from './compare.ts';
import { components } from './components.ts';
import { dock } from './dock.ts';
import { downloads } from './downloads.ts';
import { drill } from './drill.ts';
import { drillFindings } from './drill-findings.ts';
import { drillRemedies } from './drill-remedies.ts';
import { editor } from './editor.ts';
import { election } from './election.ts';
import { embed } from './embed.ts';
import { exam } from './exam.ts';
import { explanations } from './explanations.ts';
import { etcd } from './etcd.ts';
import { failures } from './failures.ts';
import { faultActions } from './fault-actions.ts';
import { faults } from './faults.ts';
import { dashboard } from './dashboard.ts';
import { dashboardActions } from './dashboard-actions.ts';
import { dashboardObjects } from './dashboard-objects.ts';
import { figure } from './figure.ts';
import { files } from './files.ts';
import { frame } from './frame.ts';
import { happenings } from './happenings.ts';
import { help } from './help.ts';
import { home } from './home.ts';
import { invitation } from './invitation.ts';
import { keep } from './keep.ts';
import { lab } from './lab.ts';
import { learn } from './learn.ts';
import { logs } from './logs.ts';
import { map } from './map.ts';
import { monitoring } from './monitoring.ts';
import { clusterScene } from './cluster-scene.ts';
import { controlPlaneScenes } from './control-plane-scenes.ts';
import { loadScene } from './load-scene.ts';
import { nodeScene } from './node-scene.ts';
import { offline } from './offline.ts';
import { panel } from './panel.ts';
import { panelTitles } from './panel-titles.ts';
import { practice } from './practice.ts';
import { replay } from './replay.ts';
import { review } from './review.ts';
import { saving } from './saving.ts';
import { serviceScene } from './service-scene.ts';
import { stateChart } from './state-chart.ts';
import { states } from './states.ts';
import { status } from './status.ts';
import { teach } from './teach.ts';
import { terminal } from './terminal.ts';
import { story } from './story.ts';
import { time } from './time.ts';
import { topology } from './topology.ts';
import { trace } from './trace.ts';
import { traffic } from './traffic.ts';
import { reasons } from './reasons.ts';
import { undo } from './undo.ts';
import { visitors } from './visitors.ts';
import { without } from './without.ts';
import { work } from './work.ts';
import { workspace } from './workspace.ts';
import type { translation as findings } from './findings.ts';
import type { translation as glossary } from './glossary.ts';
import type { translation as handbook } from './handbook.ts';
import type { translation as handbookChapter } from './handbook-chapter.ts';
import type { translation as handbookReference } from './handbook-reference.ts';
import type { translation as incident } from './incident.ts';
import type { translation as live } from './live.ts';
import type { translation as quizQuestions } from './quiz-questions.ts';
import type { translation as scenario } from './scenario.ts';
import type { translation as scorm } from './scorm.ts';
import type { translation as site } from './site.ts';

interface Bundled {
  findings: typeof findings;
  glossary: typeof glossary;
  handbook: typeof handbook;
  handbookChapter: typeof handbookChapter;
  handbookReference: typeof handbookReference;
  incident: typeof incident;
  live: typeof live;
  quizQuestions: typeof quizQuestions;
  scenario: typeof scenario;
  scorm: typeof scorm;
  site: typeof site;
}

export const catalogue: Translation<Bundled> = {
  addons,
  address,
  beats,
  browser,
  coach,
  compare,
  components,
  downloads,
  drill,
  drillFindings,
  drillRemedies,
  editor,
  dock,
  election,
  embed,
  exam,
  explanations,
  etcd,
  failures,
  faultActions,
  faults,
  dashboard,
  dashboardActions,
  dashboardObjects,
  figure,
  files,
  frame,
  happenings,
  help,
  home,
  invitation,
  keep,
  lab,
  learn,
  logs,
  map,
  monitoring,
  clusterScene,
  controlPlaneScenes,
  loadScene,
  nodeScene,
  offline,
  panel,
  panelTitles,
  practice,
  replay,
  review,
  saving,
  serviceScene,
  stateChart,
  states,
  status,
  teach,
  terminal,
  story,
  time,
  topology,
  trace,
  traffic,
  reasons,
  undo,
  visitors,
  without,
  work,
  workspace,
};
