/** The script of a package's launch page. */
import { launch } from '../../src/ui/scorm/launch.ts';

launch(JSON.parse(document.body.dataset.package));
