import { beforeEach, expect, test } from 'vitest';
import { replaceUrlFragment } from '#components/browser/url-fragment.ts';
import { readFromHistory, saveInHistory } from '../../components/browser/history-state.ts';

beforeEach(() => history.replaceState(null, ''));

test('a widget that saves its state keeps the state of other widgets', () => {
  saveInHistory('years', 'chart');
  saveInHistory('setUp', { step: 2 });
  saveInHistory('setUp', undefined);
  expect([readFromHistory('years'), readFromHistory('setUp')]).toEqual(['chart', undefined]);
});

test('sharing a simulation or changing a form keeps the saved state', () => {
  saveInHistory('years', 'chart');
  replaceUrlFragment('#compare=etcd');
  expect([location.hash, readFromHistory('years')]).toEqual(['#compare=etcd', 'chart']);
});
