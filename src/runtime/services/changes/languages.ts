/** The languages whose programs load their sources at run time. JavaScript and TypeScript import each other. */
const LANGUAGES = Object.entries({
  python: /\.py$/,
  javascript: /\.[cm]?[jt]sx?$/,
  ruby: /\.rb$/,
  php: /\.php$/,
  perl: /\.p[lm]$/,
  lua: /\.lua$/,
  shell: /\.sh$/,
});

/** Undefined for data, and for a language that is compiled before it runs. */
export function languageOf(path: string): string | undefined {
  return LANGUAGES.find(([, extension]) => extension.test(path))?.[0];
}
