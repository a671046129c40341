import { expect, test } from 'vitest';
import { rootOf } from './root';

test('the console finds the API behind a proxy path', () => {
  expect(
    ['/console/', '/console', '/jofka/console/topics/console', '/my-console/console/live', '/'].map(rootOf),
  ).toEqual(['', '', '/jofka', '/my-console', '']);
});
