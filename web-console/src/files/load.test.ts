import { expect, test } from 'vitest';
import { Failure, type Schema } from '../api/client';
import { explain, withControls } from './load';

test('the parameters that the node suggests become the controls of the dialog, if it has them', () => {
  expect(withControls('Why.', ['dateOrder=dmy', 'null=NULL', 'format=csv', 'keySeparator'])).toBe(
    'Why. Use “Date order” with dmy or “Text for no value” with NULL or “Format: CSV or TSV”.',
  );
  expect(withControls('Why.', ['drop', 'rename'])).toBe('Why. Use “Header and columns”.');
  expect(withControls('Is ?format one?', ['Idempotency-Key=1'])).toBe('Is ?format one?');
});

test('an invalid parameter is named by its control', () => {
  const errors = [{ pointer: '?headerLine', code: 'INVALID_PARAMETER', detail: 'It is wrong.' }];
  expect(explain(new Failure('Invalid.', { errors } as Schema['Problem']))).toBe('Header line: It is wrong.');
  expect(explain(new Error('No response.'))).toBe('No response.');
});
