/** The worker that holds the disks of a lab that runs from memory, and copies disks for a save or a load. Started when it is needed. */
import * as Comlink from 'comlink';
import { createMemoryDisks } from '#host/browser';

Comlink.expose(createMemoryDisks());
