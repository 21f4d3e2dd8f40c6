/** The interface for producing model turns, implemented by the real model and by a script. */
import type { ObjectSchema } from '../../runtime/registry/json-schema.ts';
import type { Message, ModelTurn } from './conversation.ts';
import type { Price } from './models.ts';

export interface ToolSpecification {
  readonly name: string;
  readonly description: string;
  readonly inputSchema: ObjectSchema;
}

export interface ModelRequest {
  readonly system: string;
  readonly tools: readonly ToolSpecification[];
  readonly messages: readonly Message[];
  /** Number of earlier turns, including any that were dropped from `messages`. */
  readonly turnsTaken: number;
}

export interface TurnListener {
  readonly signal: AbortSignal;
  /** Receives the model's text as it streams. */
  readonly onText: (text: string, kind: 'text' | 'thinking') => void;
  /** Receives the reason for a delay. */
  readonly onRemark: (text: string) => void;
}

export interface ModelBackend {
  /** The name shown in reports. */
  readonly name: string;
  /** The price to assume for an unknown model. */
  readonly assumedPrice?: Price;
  /** Fails with `agent/…`; after an abort it may reject with anything. */
  respond(request: ModelRequest, listener: TurnListener): Promise<ModelTurn>;
}
