declare module '*.svg' {
  /** Relative to the scripts. */
  const path: string;
  export default path;
}
