import { expect, test } from 'vitest';
import { withLabels } from './load';

test('a message names the fields of the dialog, and leaves other question marks alone', () => {
  expect(withLabels('Add ?dateOrder=dmy. If quotes are text, add ?quotes=false. Is ?x what?format')).toBe(
    'Set “Date order” to dmy. If quotes are text, set “Quotes are text”. Is ?x what?format',
  );
});
