import { expect, test } from 'vitest';
import { insertProbes } from './coverage-probes.ts';

// `@` marks each expected probe.
test.each([
  ['func (s *Log[T]) Get() interface{} {@ return []func(){a, func() {@}} }', 'Log.Get,anonymous function'],
  ['func f() {@ for _, x := range []struct{ a int }{{1}} {@ g(x) }; @h() }', 'f'],
  ['func f() {@ if m := map[int]p.T{}; m[0] {@} else if err := g(); err != nil {@} else {@} }', 'f,if err != nil'],
  ['func f() {@ if func() bool {@ return x }() {@ /* { */ s := `}` + "{" } }', 'f,anonymous function'],
  ['func f() {@ switch v := x.(type) { case []int, func():@ g(v[1:]); default:@ } }', 'f'],
  ['func f() {@ outer:\n for {@ continue outer }\n @again:\n @goto again }', 'f'],
  ['type T func()\nfunc external() struct{}\nvar _ = n.Handle("read", func() {@})', 'Handle("read") callback'],
])('%s', (marked, names) => {
  const { code, sites } = insertProbes(marked.replaceAll('@', ''), () => '@');
  expect(code.replaceAll('@;', '@')).toBe(marked);
  expect(sites.flatMap(({ name }) => name || []).join()).toBe(names);
});
