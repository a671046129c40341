import { expect, test } from 'vitest';
import { type Acl, commandOf, matrixOf, operationsOf } from './matrix';

const acl = (principal: string, operation: Acl['operation'], more: Partial<Acl> = {}): Acl => ({
  principal,
  operation,
  resourceType: 'topic',
  resourceName: 'orders',
  patternType: 'literal',
  permission: 'allow',
  host: '*',
  ...more,
});

test('ACLs are arranged by resource and principal, a prefix apart from the name', () => {
  const { principals, rows } = matrixOf([
    acl('User:bob', 'read'),
    acl('User:ann', 'write'),
    acl('User:ann', 'read', { patternType: 'prefixed' }),
    acl('User:ann', 'read', { resourceType: 'group', resourceName: 'billing' }),
  ]);
  expect(principals).toEqual(['User:ann', 'User:bob']);
  expect(rows.map(({ type, name, cells }) => [type, name, ...cells.keys()])).toEqual([
    ['group', 'billing', 'User:ann'],
    ['topic', 'orders', 'User:bob', 'User:ann'],
    ['topic', 'orders*', 'User:ann'],
  ]);
});

test('the filter finds resources and principals', () => {
  const all = [acl('User:ann', 'read'), acl('User:bob', 'read', { resourceName: 'annual' }), acl('User:bob', 'read')];
  expect(matrixOf(all, 'ANN').rows.map(({ name }) => name)).toEqual(['annual', 'orders']);
  expect(matrixOf(all, 'ANN').principals).toEqual(['User:ann', 'User:bob']);
});

test('a cell lists each operation once, allowed and denied apart', () => {
  const cell = [
    acl('a', 'write'),
    acl('a', 'read', { host: '10.0.0.1' }),
    acl('a', 'read'),
    acl('a', 'delete', { permission: 'deny' }),
  ];
  expect(operationsOf(cell, 'allow')).toEqual(['read', 'write']);
  expect(operationsOf(cell, 'deny')).toEqual(['delete']);
});

test('the command for an ACL works in a shell', () => {
  expect(commandOf(acl('User:ann', 'read', { patternType: 'prefixed' }))).toBe(
    `./jofka acl allow ann read topic 'orders*'`,
  );
  expect(
    commandOf(
      acl('User:*', 'alter', {
        resourceType: 'cluster',
        resourceName: 'kafka-cluster',
        permission: 'deny',
        host: '10.0.0.1',
      }),
    ),
  ).toBe(`./jofka acl deny '*' alter cluster --host 10.0.0.1`);
  expect(commandOf(acl('User:a:b', 'read'))).toBe('./jofka acl allow User:a:b read topic orders');
});
