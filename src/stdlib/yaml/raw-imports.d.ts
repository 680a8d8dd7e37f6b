/** The bundler turns an import of `NAME.yaml?raw` into the file's text. */
declare module '*.yaml?raw' {
  const text: string;
  export default text;
}

declare module '*.txt?raw' {
  const text: string;
  export default text;
}
