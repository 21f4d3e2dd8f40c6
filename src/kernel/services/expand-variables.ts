/** Expands `$NAME` and its form with braces in the text of a test file. `$$` is a dollar sign. */

const REFERENCE = /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;

/** A reference stays as it is if `lookUp` returns undefined. */
export function expandVariables(text: string, lookUp: (name: string) => string | undefined): string {
  return text.replace(REFERENCE, (reference, bare?: string, braced?: string) => {
    const name = bare ?? braced;
    return name === undefined ? '$' : (lookUp(name) ?? reference);
  });
}

export function variableText(value: unknown): string | undefined {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** The variable that has the address of a stub or service. */
export function urlVariableOf(name: string): string {
  return `${name.toUpperCase().replaceAll('-', '_')}_URL`;
}
