/**
 * Lets a SCORM launch page store the lab's progress instead of the device. It sets properties on the iframe element, which only the same
 * origin can read.
 */

/** Returns the platform's store for a key of the device's local storage. `read` may return what another window wrote. */
export type PlatformProgress = (key: string) => { read(): string | null; write(text: string): void };

/** The iframe element that holds a lab, with the properties that a SCORM launch page sets on it. */
export type LabFrame = HTMLIFrameElement & { platformProgress?: PlatformProgress; platformStudent?: string; isUncounted?: boolean };

/** The platform's progress stores, or undefined outside a learning platform. */
export const platformProgress = (): PlatformProgress | undefined => (window.frameElement as LabFrame | null)?.platformProgress;

/** The platform's ID of the student. It's undefined outside a learning platform, and if the platform gives none. */
export const platformStudent = (): string | undefined => (window.frameElement as LabFrame | null)?.platformStudent;

/** Whether the platform launched the lab without credit. Work from such a launch must not carry over to a graded one. */
export const isUncounted = (): boolean => (window.frameElement as LabFrame | null)?.isUncounted === true;
