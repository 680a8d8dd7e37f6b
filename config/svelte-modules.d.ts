/** Lets the root project import components. Only svelte-check reads their real types. */
declare module '*.svelte' {
  const component: import('svelte').Component<any, any>;
  export default component;
}
