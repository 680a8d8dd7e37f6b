/** The script of a package's launch page. */
import { launch } from '../../src/ui/app/scorm/launch.ts';

launch(JSON.parse(document.body.dataset.package));
