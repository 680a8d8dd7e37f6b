/** The topics of the handbook's URLs that aren't a page or a section, as in `#handbook/glossary/quorum`. */

export const termTopic = (id: string): string => `glossary/${id}`;

/** Returns the topic for a search. An empty query gives '', the handbook's first page. */
export const searchTopic = (query: string): string => (query.trim() === '' ? '' : `search/${query}`);

/** The query of a search's topic, and '' for any other topic. */
export const queryOf = (topic: string): string => (topic.startsWith('search/') ? topic.slice('search/'.length) : '');
