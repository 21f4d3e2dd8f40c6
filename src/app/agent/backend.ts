/**
 * Whatever takes the model's turns: the model itself, or a script.
 */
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
  /** Earlier turns, including those that `messages` no longer holds. */
  readonly turnsTaken: number;
}

export interface TurnListener {
  readonly signal: AbortSignal;
  /** Receives the model's text as it is written. */
  readonly onText: (text: string, kind: 'text' | 'thinking') => void;
  /** Receives the reason for a delay. */
  readonly onRemark: (text: string) => void;
}

export interface ModelBackend {
  /** What reports call it. */
  readonly name: string;
  /** The price to count with if the model is not known. */
  readonly assumedPrice?: Price;
  /** Fails with `agent/…`; after an abort it may reject with anything. */
  respond(request: ModelRequest, listener: TurnListener): Promise<ModelTurn>;
}
