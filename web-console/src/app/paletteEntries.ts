import {
  IconApi,
  IconBook,
  IconKeyboard,
  IconLayoutList,
  IconMoon,
  IconPlus,
  IconServer2,
  IconUsersGroup,
} from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import type { ComponentType } from 'react';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { root } from '../api/root';
import { PAGE_SIZE } from '../api/pages';
import { matches } from '../ui/filter';
import { screens } from './screens';
import { setTheme } from './theme';

export interface Entry {
  kind: string;
  name: string;
  icon: ComponentType<{ size: number; stroke: number }>;
  go: () => void;
}

const MAX_RESULTS = 8;

export function usePaletteEntries(text: string, help: () => void): Entry[] {
  const navigate = useNavigate();
  // The node looks for the longest word, and the others are applied here.
  const [longest, ...others] = text
    .trim()
    .split(/\s+/)
    .sort((a, b) => b.length - a.length);
  const query = { limit: others.length > 0 ? PAGE_SIZE : MAX_RESULTS, ...(longest && { nameContains: longest }) };
  const options = { everyMs: false, keep: true } as const;
  const topics = useApiQuery(
    ['palette', 'topics', text],
    (fetch) => api.GET('/api/v1/topics', { params: { query: { ...query, ...(!text && { internal: false }) } }, fetch }),
    options,
  );
  const groups = useApiQuery(
    ['palette', 'groups', text],
    (fetch) => api.GET('/api/v1/groups', { params: { query }, fetch }),
    options,
  );
  const nodes = useApiQuery(['nodes'], (fetch) => api.GET('/api/v1/nodes', { fetch }), options);

  const fixed: Entry[] = [
    ...screens.map(({ to, name, icon }) => ({ kind: 'Screen', name, icon, go: () => void navigate({ to }) })),
    {
      kind: 'Action',
      name: 'Create topic',
      icon: IconPlus,
      go: () => void navigate({ to: '/topics', search: { create: 'yes' } }),
    },
    { kind: 'Action', name: 'Use dark theme', icon: IconMoon, go: () => setTheme('dark') },
    { kind: 'Action', name: 'Use light theme', icon: IconMoon, go: () => setTheme('light') },
    { kind: 'Help', name: 'Keyboard shortcuts', icon: IconKeyboard, go: help },
    { kind: 'Help', name: 'Manual', icon: IconBook, go: () => location.assign(`${root}/docs/`) },
    { kind: 'Help', name: 'REST API', icon: IconApi, go: () => location.assign(`${root}/openapi/ui`) },
  ];
  // Results for the previous text stay until the node responds. Filter them, so that Enter does not open one.
  const isMatch = ({ name, kind }: Entry) => matches(`${kind} ${name}`, text);
  return [
    ...fixed.filter(isMatch),
    ...(nodes.data?.items ?? [])
      .map(({ id }) => ({
        kind: 'Node',
        name: `Node ${id}`,
        icon: IconServer2,
        go: () => void navigate({ to: '/nodes/$node', params: { node: String(id) } }),
      }))
      .filter(isMatch)
      .slice(0, MAX_RESULTS),
    ...(topics.data?.items ?? [])
      .map(({ name }) => ({
        kind: 'Topic',
        name,
        icon: IconLayoutList,
        go: () => void navigate({ to: '/topics/$topic', params: { topic: name } }),
      }))
      .filter(isMatch)
      .slice(0, MAX_RESULTS),
    ...(groups.data?.items ?? [])
      .map(({ name }) => ({
        kind: 'Group',
        name,
        icon: IconUsersGroup,
        go: () => void navigate({ to: '/groups/$group', params: { group: name } }),
      }))
      .filter(isMatch)
      .slice(0, MAX_RESULTS),
  ];
}
