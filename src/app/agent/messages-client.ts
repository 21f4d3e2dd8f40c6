/**
 * A minimal Anthropic client with only messages, batches and model information. The SDK's full client pulls in every
 * other endpoint, a third of the bundle, which Node would load on every server start.
 */
import { BaseAnthropic, type ClientOptions } from '@anthropic-ai/sdk/client';
import { Messages } from '@anthropic-ai/sdk/resources/messages/messages';
import { Models } from '@anthropic-ai/sdk/resources/models';

export { AnthropicError } from '@anthropic-ai/sdk/core/error';

export interface MessagesClient {
  readonly messages: Messages;
  readonly models: Models;
}

export function createMessagesClient(options: ClientOptions): MessagesClient {
  const client = new BaseAnthropic(options);
  return { messages: new Messages(client), models: new Models(client) };
}
