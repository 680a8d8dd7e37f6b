/** Gives component tests the page's styles and an accessibility check. */
import axe from 'axe-core';
import '../../../../src/ui/components/styles/tokens.css';
import '../../../../src/ui/components/styles/controls.css';
import '../../../../src/ui/components/styles/patterns.css';

/** A component that is shown alone is in no landmark, so that rule is off. */
export async function violations(): Promise<string[]> {
  const results = await axe.run(document.body, { rules: { region: { enabled: false } } });
  return results.violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
}
