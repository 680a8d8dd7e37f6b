/** Normalizes repository URLs, so that git and a course identify a repository by the same name. */

/** Returns `host/owner/name` for each form in which git takes a remote repository. */
export function repositoryOf(url: string): string | undefined {
  const [, host, path] =
    /^(?:https?|ssh|git):\/\/(?:[^/@]*@)?([a-zA-Z][\w.-]*)(?::\d+)?\/(.+)$/.exec(url) ??
    /^(?:[^/:@]*@)?([a-zA-Z][\w.-]*):\/?([^/].*)$/.exec(url) ??
    [];
  return path && `${host!.replace(/^www\./, '')}/${path.replace(/(?:\.git)?\/?$/, '')}`;
}

/** Returns the URL of GitHub's archive of the default branch, which the lab's `git clone` downloads. */
export const repositoryArchiveUrl = (repository: string): string => `https://${repository}/archive/HEAD.zip`;
