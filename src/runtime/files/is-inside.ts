/** Path containment, by whole segments: `..data` is an ordinary name, as in a Kubernetes ConfigMap mount. */
import { isAbsolute, relative, sep } from 'node:path';

/** Whether `path` is `folder` or lies below it. Links are not resolved. */
export function isInside(folder: string, path: string): boolean {
  const route = relative(folder, path);
  // On Windows, the route to another drive is absolute.
  return route.split(sep)[0] !== '..' && !isAbsolute(route);
}
