import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { reuseUnchanged } from '#stores';

test('reuseUnchanged keeps the identity of unchanged objects at every depth', () => {
  const before = {
    nodes: [
      { id: 'NODE1', tone: 'online' },
      { id: 'NODE2', tone: 'online' },
    ],
  };
  const after = {
    nodes: [
      { id: 'NODE1', tone: 'failed' },
      { id: 'NODE2', tone: 'online' },
    ],
  };
  const merged = reuseUnchanged(before, after);
  expect(merged).toEqual(after);
  expect(merged.nodes[1]).toBe(before.nodes[1]);
  expect(merged.nodes[0]).not.toBe(before.nodes[0]);
  expect(reuseUnchanged(before, structuredClone(before))).toBe(before);
});

test('reuseUnchanged treats a removed key, a shorter array or a different type as a change', () => {
  const before = { caption: { about: 'NODE1' }, marks: [true, true] };
  const after: object = { caption: null, marks: [true] };
  expect(reuseUnchanged(before, after)).toEqual(after);
  expect(reuseUnchanged({ a: 1, b: 2 }, { a: 1 } as object)).toEqual({ a: 1 });
  expect(reuseUnchanged([1], { 0: 1 } as object)).toEqual({ 0: 1 });
});

test('the result of structural sharing is always deeply equal to the new value', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.jsonValue(), (before, after) => {
      expect(reuseUnchanged(before, after)).toEqual(after);
      expect(reuseUnchanged(before, structuredClone(before))).toBe(before);
    }),
  );
});

test('reuseUnchanged does not mutate its arguments', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.jsonValue(), (before, after) => {
      const copies = structuredClone([before, after]);
      reuseUnchanged(before, after);
      expect([before, after]).toEqual(copies);
    }),
  );
});
