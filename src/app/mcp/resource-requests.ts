/**
 * `resources/list`, `resources/templates/list` and `resources/read`.
 */
import { ProtocolError, ProtocolErrorCode, ResourceNotFoundError, type Server } from '@modelcontextprotocol/server';
import { FailureError, renderFailure } from '../../kernel/failure.ts';
import { showsPages, VIEWER } from './mcp-apps.ts';
import type { ResourceCatalog, ResourceText } from './resource-catalog.ts';

export function serveResources(server: Server, catalog: ResourceCatalog): void {
  server.setRequestHandler('resources/list', (_, context) => ({
    resources: showsPages(server, context) ? [...catalog.listed, VIEWER] : catalog.listed,
  }));
  server.setRequestHandler('resources/templates/list', () => ({ resourceTemplates: catalog.templates }));
  server.setRequestHandler('resources/read', async ({ params: { uri } }) => {
    if (uri === VIEWER.uri) return { contents: [await readViewer()] };
    const resource = await readResource(catalog, uri);
    if (resource === undefined) throw new ResourceNotFoundError(uri, `there is no resource ${uri.slice(0, 200)}`);
    return { contents: [{ uri, ...resource }] };
  });
}

/** Loaded only for hosts that show it. */
async function readViewer() {
  const { renderViewer } = await import('../../render/viewer/viewer-page.ts');
  const { uri, mimeType, _meta } = VIEWER;
  return { uri, mimeType, text: renderViewer(), _meta };
}

async function readResource(catalog: ResourceCatalog, uri: string): Promise<ResourceText | undefined> {
  try {
    return await catalog.read(uri);
  } catch (error) {
    if (!(error instanceof FailureError)) throw error;
    // A missing run is a missing resource; any other failure is a server error.
    if (error.failure.code === 'run/not_found') throw new ResourceNotFoundError(uri, renderFailure(error.failure));
    throw new ProtocolError(ProtocolErrorCode.InternalError, renderFailure(error.failure));
  }
}
