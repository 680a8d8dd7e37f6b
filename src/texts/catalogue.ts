/** The type of a complete translation, derived from the English texts. */
import type { english as addons } from './en/addons.ts';
import type { english as address } from './en/address.ts';
import type { english as beats } from './en/beats.ts';
import type { english as browser } from './en/browser.ts';
import type { english as coach } from './en/coach.ts';
import type { english as compare } from './en/compare.ts';
import type { english as components } from './en/components.ts';
import type { english as downloads } from './en/downloads.ts';
import type { english as drill } from './en/drill.ts';
import type { english as drillFindings } from './en/drill-findings.ts';
import type { english as drillRemedies } from './en/drill-remedies.ts';
import type { english as editor } from './en/editor.ts';
import type { english as dock } from './en/dock.ts';
import type { english as election } from './en/election.ts';
import type { english as embed } from './en/embed.ts';
import type { english as exam } from './en/exam.ts';
import type { english as explanations } from './en/explanations.ts';
import type { english as etcd } from './en/etcd.ts';
import type { english as failures } from './en/failures.ts';
import type { english as faultActions } from './en/fault-actions.ts';
import type { english as faults } from './en/faults.ts';
import type { english as dashboard } from './en/dashboard.ts';
import type { english as dashboardActions } from './en/dashboard-actions.ts';
import type { english as dashboardObjects } from './en/dashboard-objects.ts';
import type { english as figure } from './en/figure.ts';
import type { english as files } from './en/files.ts';
import type { english as frame } from './en/frame.ts';
import type { english as happenings } from './en/happenings.ts';
import type { english as help } from './en/help.ts';
import type { english as home } from './en/home.ts';
import type { english as invitation } from './en/invitation.ts';
import type { english as keep } from './en/keep.ts';
import type { english as lab } from './en/lab.ts';
import type { english as learn } from './en/learn.ts';
import type { english as logs } from './en/logs.ts';
import type { english as map } from './en/map.ts';
import type { english as monitoring } from './en/monitoring.ts';
import type { english as clusterScene } from './en/cluster-scene.ts';
import type { english as controlPlaneScenes } from './en/control-plane-scenes.ts';
import type { english as loadScene } from './en/load-scene.ts';
import type { english as nodeScene } from './en/node-scene.ts';
import type { english as offline } from './en/offline.ts';
import type { english as panel } from './en/panel.ts';
import type { english as panelTitles } from './en/panel-titles.ts';
import type { english as practice } from './en/practice.ts';
import type { english as replay } from './en/replay.ts';
import type { english as review } from './en/review.ts';
import type { english as saving } from './en/saving.ts';
import type { english as serviceScene } from './en/service-scene.ts';
import type { english as stateChart } from './en/state-chart.ts';
import type { english as states } from './en/states.ts';
import type { english as status } from './en/status.ts';
import type { english as teach } from './en/teach.ts';
import type { english as terminal } from './en/terminal.ts';
import type { english as story } from './en/story.ts';
import type { english as time } from './en/time.ts';
import type { english as topology } from './en/topology.ts';
import type { english as trace } from './en/trace.ts';
import type { english as traffic } from './en/traffic.ts';
import type { english as reasons } from './en/reasons.ts';
import type { english as undo } from './en/undo.ts';
import type { english as visitors } from './en/visitors.ts';
import type { english as without } from './en/without.ts';
import type { english as workspace } from './en/workspace.ts';
import type { english as work } from './en/work.ts';

/** The texts by region of the page. A missing text is a type error. */
export interface Catalogue {
  readonly addons: typeof addons;
  readonly address: typeof address;
  readonly beats: typeof beats;
  readonly browser: typeof browser;
  readonly coach: typeof coach;
  readonly compare: typeof compare;
  readonly components: typeof components;
  readonly downloads: typeof downloads;
  readonly drill: typeof drill;
  readonly drillFindings: typeof drillFindings;
  readonly drillRemedies: typeof drillRemedies;
  readonly editor: typeof editor;
  readonly dock: typeof dock;
  readonly election: typeof election;
  readonly embed: typeof embed;
  readonly exam: typeof exam;
  readonly explanations: typeof explanations;
  readonly etcd: typeof etcd;
  readonly failures: typeof failures;
  readonly faultActions: typeof faultActions;
  readonly faults: typeof faults;
  readonly dashboard: typeof dashboard;
  readonly dashboardActions: typeof dashboardActions;
  readonly dashboardObjects: typeof dashboardObjects;
  readonly figure: typeof figure;
  readonly files: typeof files;
  readonly frame: typeof frame;
  readonly happenings: typeof happenings;
  readonly help: typeof help;
  readonly home: typeof home;
  readonly invitation: typeof invitation;
  readonly keep: typeof keep;
  readonly lab: typeof lab;
  readonly learn: typeof learn;
  readonly logs: typeof logs;
  readonly map: typeof map;
  readonly monitoring: typeof monitoring;
  readonly clusterScene: typeof clusterScene;
  readonly controlPlaneScenes: typeof controlPlaneScenes;
  readonly loadScene: typeof loadScene;
  readonly nodeScene: typeof nodeScene;
  readonly offline: typeof offline;
  readonly panel: typeof panel;
  readonly panelTitles: typeof panelTitles;
  readonly practice: typeof practice;
  readonly replay: typeof replay;
  readonly review: typeof review;
  readonly saving: typeof saving;
  readonly serviceScene: typeof serviceScene;
  readonly stateChart: typeof stateChart;
  readonly states: typeof states;
  readonly status: typeof status;
  readonly teach: typeof teach;
  readonly terminal: typeof terminal;
  readonly story: typeof story;
  readonly time: typeof time;
  readonly topology: typeof topology;
  readonly trace: typeof trace;
  readonly traffic: typeof traffic;
  readonly reasons: typeof reasons;
  readonly undo: typeof undo;
  readonly visitors: typeof visitors;
  readonly without: typeof without;
  readonly work: typeof work;
  readonly workspace: typeof workspace;
}

/** The catalogs that load without their language's index.ts (see bundled.ts). Each translation's own file states its type. */
type BundledRegion =
  | 'findings'
  | 'glossary'
  | 'handbook'
  | 'handbookChapter'
  | 'handbookReference'
  | 'incident'
  | 'live'
  | 'quizQuestions'
  | 'scenario'
  | 'scorm'
  | 'site';

/** The type of a language's index.ts. It names the bundled catalogs' types, so that a missing file is a type error too. */
export type Translation<_Bundled extends Record<BundledRegion, object>> = Catalogue;
