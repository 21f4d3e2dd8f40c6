/** `Map.prototype.getOrInsertComputed`, which the Node.js of the Desktop bundle's host lacks. */
export function getOrCompute<Key, Value>(map: Map<Key, Value>, key: Key, compute: (key: Key) => Value): Value {
  if (!map.has(key)) map.set(key, compute(key));
  return map.get(key) as Value;
}
