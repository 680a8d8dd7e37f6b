// @ts-check
/** The help of each command. `tabernetes check` has its own. */
import { CURRENT, MINORS } from '#releases';

const lab = `A Kubernetes cluster in a browser tab.

Usage:
  tabernetes                 serve the lab and print its address
  tabernetes lab             the same, and let a real kubectl work on the tab's cluster
  tabernetes lab --headless  run the cluster in an installed Chromium without a window;
                             prints "ready ADDRESS", for kubectl --server ADDRESS
  tabernetes lab --simulated run the cluster in this process, without a browser; prints
                             "kubeconfig FILE" and "ready ADDRESS". By default, it has one
                             control plane node and one worker node, on any free port

Options:
  --port N       where to listen on 127.0.0.1 (default: 5173 or the next free one; 0: any)
  --open         open the lab in your browser
  --query Q      the parameters of the page's address: 'kubernetesVersion=${CURRENT}&workers=2'
                 (versions: ${MINORS.join(', ')}; default: ${CURRENT})
  --verbose      with --headless: print what the page's console says
  --kubeconfig F with --simulated: the file to create, which is deleted at the end
                 (default: a temporary file)
  -v, --version
  -h, --help

Test an application's manifests, kustomization or chart (see "tabernetes drill --help"):
  tabernetes drill PATH...   power off and drain each worker node, and report the outages

Commands for course authors, each with its own --help:
  tabernetes build [FOLDER]  build a lab with your course, or a whole site with --pages
  tabernetes dev [FOLDER]    preview the course, and reload when you save
  tabernetes check FOLDER    play its commands and solutions without a browser
  tabernetes texts           print the interface texts, for translation`;

const courseOptions = `FOLDER has the course and its optional course.yaml (default: the current folder).

Options:
  --tracked              use only files that Git tracks, whatever course.yaml names
  --files DIR            the folder whose contents go into the learner's home directory,
                         relative to FOLDER (default: "files" in course.yaml, or FOLDER)
  --id ID                the name of the course's stored cluster (default: "id" in
                         course.yaml, or one that comes from the repository)`;

const build = `Build a lab with your course's files, lessons and tasks, and print what it publishes.

In a Git checkout, it publishes what Git tracks and what course.yaml names. Elsewhere, it publishes
what course.yaml names and what the home page leads to, asks once about the other files, and saves
your answer in course.yaml. Without a terminal, it leaves them out. Drafts always stay out.

Usage:
  tabernetes build [FOLDER] --pages                a whole site, from your Markdown
  tabernetes build [FOLDER] --out docs/tabernetes  the lab, for your site generator

${courseOptions}
  --pages                publish the Markdown pages too, with the lab in tabernetes/
  --out DIR              where to write (default: tabernetes-out); other files there are kept
  --format LIST          any of site, zip, scorm and single, with commas (default: site);
                         --pages works with site and zip
  --verbose              list each published file and warning, instead of a summary
  --no-remote-downloads  turn off the lab's downloads from GitHub
  -h, --help`;

const dev = `Preview a course's pages, lessons and tasks, and reload when you save. It marks what a build
won't publish, and writes no files.

Usage:
  tabernetes dev [FOLDER]

${courseOptions}
  --port N               where to listen on 127.0.0.1 (default: 5273 or the next free one; 0: any)
  --open                 open the preview in your browser
  -h, --help`;

const texts = `Print the English interface texts as JSON.

Usage:
  tabernetes texts > fr.json

Translate the texts that you need, and set "language: fr" and "texts: fr.json" in course.yaml.`;

const drill = `Test what happens to an application when a worker node dies or is drained. Each trial runs on
a fresh copy of a simulated cluster, without a browser or a network.

Usage:
  tabernetes drill PATH...

A PATH is a YAML or JSON file, a folder of them, a kustomization, a chart (a folder or a .tgz),
or - for standard input.

The application:
  -n, --namespace NAME    for objects that name none (default: default)
  -f, --values FILE       values for the charts; can be repeated
  --set KEY=VALUE         as in Helm, and so is --set-string; can be repeated
  --release-name NAME     the charts' release name (default: each chart's name)
  --ignore NAME           leave out a workload, Service or Ingress, or any object as KIND/NAME;
                          can be repeated
  --allow-missing         accept what was supplied, such as Secrets and node labels, as well as
                          images that look misspelled and Services that select no pods

The cluster:
  --workers N             the number of worker nodes (default: 3)
  --cpus N                each worker node's CPUs (default: 4)
  --memory SIZE           each worker node's memory (default: 8Gi)
  --zones N               the zones that they're spread over (default: up to 3)
  --kubernetes-version V  ${MINORS.join(', ')} (default: ${CURRENT})
  --storage KIND          block: a disk is attached to one node at a time; zonal: and stays in its
                          zone; network: any node can mount it; local: it stays on its node
                          (default: block, unless a class's name or a claim says otherwise)
  --seed N                the same seed gives the same report (default: 1)

The trials:
  --strict                add a rolling drain, and also fail on a total outage, a workload that
                          doesn't return, and anything that wasn't measured
  --action ACTION         only power-off, drain or rolling-drain (default: the first two)
  --node NAME             only this node, such as worker-1; can be repeated
  --max-outage TIME       fail if a Service or Ingress fails for longer, even if only in part;
                          in seconds, or such as 90s or 2m
  --json                  print the report as JSON
  -h, --help

The exit code is 1 if a Service or Ingress stays down, a drain is blocked, or an outage exceeds
--max-outage. It's 2 for bad input, if the application isn't healthy to begin with, or if something
had to be supplied. Whatever can run is still tested.`;

/** @type {Readonly<Record<string, string>>} */
export const HELP = { lab, build, dev, drill, texts };
