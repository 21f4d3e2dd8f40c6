/** Finds values for the unset variables that the error of a service names. */
import type { Project } from '../../../kernel/services/project.ts';
import { PLACEHOLDER_SECRET, settingNames } from './environment.ts';

const SECRET_VARIABLE = /_(?:SECRET|KEY|TOKEN|SALT)$/;
/** A compose file comes first, because a README may annotate its values. */
const DOCUMENTS = [/^[\w.-]*compose[\w.-]*\.ya?ml$/, /^readme(?:\.\w+)?$/i];
/** The value is a plain word or number, so it is never a URL or a path. */
const ASSIGNMENT = /^[ -]*(?:export )?([A-Z][A-Z\d_]+) *[=:] *(["']?)([\w-]+)\2 *$/gm;

/** A secret gets a placeholder. Another variable gets the value that the project documents, if there is one. */
export function missingSettings(output: string, project: Project): Map<string, string> {
  const documented = documentedValues(project);
  const declared = new Set(settingNames(project).map(([name]) => name));
  const settings = new Map<string, string>();
  for (const word of output.match(/\b[a-z]\w+/gi) ?? []) {
    // A validation library may report a variable in lowercase.
    const name = word.toUpperCase();
    if (word !== name && !declared.has(name) && !documented.has(name)) continue;
    const value = SECRET_VARIABLE.test(name) ? PLACEHOLDER_SECRET : documented.get(name);
    if (value !== undefined && !isProvided(name, project)) settings.set(name, value);
  }
  return settings;
}

function documentedValues(project: Project): Map<string, string> {
  const paths = DOCUMENTS.flatMap((pattern) => project.files.filter((path) => pattern.test(path)));
  const assignments = paths.flatMap((path) => [...project.read(path).matchAll(ASSIGNMENT)]);
  return new Map(assignments.toReversed().map(([, name = '', , value = '']) => [name, value]));
}

/** The test sets the port and the addresses of the stores itself. */
function isProvided(name: string, project: Project): boolean {
  if (name in project.localVariables() || name === 'PORT') return true;
  return project.storeKinds.some(({ address }) => address.prefix !== '' && name.startsWith(address.prefix));
}
