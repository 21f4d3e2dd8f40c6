/** A longer copy, filled up with zeros. */
export function enlarged<T extends Int32Array | Uint8Array>(numbers: T, length: number): T {
  const larger = new (numbers.constructor as new (length: number) => T)(length);
  larger.set(numbers);
  return larger;
}
