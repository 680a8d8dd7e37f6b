/**
 * The iframe's side of the embedding protocol. Start reading at protocol.ts. `element.ts` runs in the parent page and is built separately.
 */
export { fetchAllowedOrigins } from './allowed-origins.ts';
export { announceFigureStart, FIGURE_HEIGHT_PX, onOtherFigureStarted } from './figures.ts';
export { frameNameFor, restoreFrameQuery } from './frame-name.ts';
export type { FramedPage } from './methods.ts';
export { ParentLink } from './parent-link.ts';
export {
  isEnvelope,
  PROTOCOL,
  type DockAppearance,
  type DockSettings,
  type DockSize,
  type Progress,
  type ScenarioSetup,
  type Emit,
  type OpenFileOptions,
  type TerminalRunOptions,
  type TerminalRun,
} from './protocol.ts';
export { siteBackground, siteTheme, watchSiteTheme } from './site-theme.ts';
