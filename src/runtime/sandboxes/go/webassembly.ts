/** Types for the parts of the global `WebAssembly` that are used here. TypeScript declares it only in its DOM library. */

export interface CompiledModule {
  readonly [Symbol.toStringTag]: 'WebAssembly.Module';
}

export interface WasmMemory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

export interface WasmGlobal<Value = number> {
  value: Value;
}

/** A host function. 64-bit parameters are bigints, and pointers are offsets into the memory. */
export type HostFunction = (...parameters: never[]) => unknown;

interface WebAssemblyApi {
  readonly Module: {
    new (bytes: Uint8Array): CompiledModule;
    imports(module: CompiledModule): { readonly module: string; readonly name: string }[];
  };
  readonly Instance: new (
    module: CompiledModule,
    imports: Record<string, Record<string, HostFunction>>,
  ) => { readonly exports: Record<string, unknown> };
  readonly RuntimeError: new () => Error;
}

export const webAssembly: WebAssemblyApi = (globalThis as unknown as { WebAssembly: WebAssemblyApi }).WebAssembly;
