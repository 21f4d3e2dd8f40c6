/** Recognizes the findings and scenarios that quorate saves in a project. Its code does not depend on them. */

const OUTPUT_NAME = /^quorate-(?:findings|(?:scenario|finding)-[\w.-]+\.yaml)$/;

export function isOutputName(name: string): boolean {
  return OUTPUT_NAME.test(name);
}
