import { expect, test } from 'vitest';
import { titleOf } from './titles';

test('the title names the content of the page', () => {
  expect(['/', '/live', '/topics/orders/messages', '/console/nodes/2', '/groups/a%20b'].map(titleOf)).toEqual([
    'Home · Jofka',
    'Home · Jofka',
    'orders · Jofka',
    'Node 2 · Jofka',
    'a b · Jofka',
  ]);
});
