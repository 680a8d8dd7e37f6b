/** The Web Worker for the workstation, which has the learner's shell and kubectl. */
import { startWorkstation } from '#cluster';
import { exposeMachine } from './expose-machine.ts';

exposeMachine(startWorkstation);
