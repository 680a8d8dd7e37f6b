// Svelte reads TypeScript itself and the styles are plain CSS, so there is no preprocessor.
export default {};
