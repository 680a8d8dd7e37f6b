/** User-defined images, a lab-only feature. A ConfigMap with the label `tabernetes.dev/image: NAME` defines `lab.local/NAME:TAG`. */

/** Where to look for the definition of an image. */
export interface OwnImage {
  readonly labelSelector: string;
  readonly tag: string;
}

/** Returns where to find a `lab.local` image's definition, or undefined for an image from another registry. */
export function ownImageOf(image: string): OwnImage | undefined {
  const [, name, tag = 'latest'] = /^lab\.local\/([\w./-]+)(?::([\w.-]+))?/.exec(image) ?? [];
  return name === undefined ? undefined : { labelSelector: `tabernetes.dev/image=${name}`, tag };
}
