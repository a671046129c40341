import { createRootRoute, createRoute, createRouter, lazyRouteComponent, redirect } from '@tanstack/react-router';
import { root as nodeRoot } from '../api/root';
import { ErrorPage } from './ErrorPage';
import { NotFound } from './NotFound';
import { parseSearchParams, formatSearchParams, stringParams } from './search';
import { Shell } from './Shell';

const root = createRootRoute({ component: Shell, notFoundComponent: NotFound });

const home = createRoute({
  getParentRoute: () => root,
  path: '/',
  beforeLoad: () => {
    throw redirect({ to: '/live' });
  },
});

const live = createRoute({
  getParentRoute: () => root,
  path: '/live',
  validateSearch: stringParams('at', 'speed', 'node'),
  component: lazyRouteComponent(() => import('../live/LiveScreen'), 'LiveScreen'),
});

const topics = createRoute({
  getParentRoute: () => root,
  path: '/topics',
  validateSearch: stringParams('q', 'sort', 'internal', 'create'),
  component: lazyRouteComponent(() => import('../topics/TopicsScreen'), 'TopicsScreen'),
});

const topic = createRoute({
  getParentRoute: () => root,
  path: '/topics/$topic',
  component: lazyRouteComponent(() => import('../topics/TopicLayout'), 'TopicLayout'),
});

const topicHome = createRoute({
  getParentRoute: () => topic,
  path: '/',
  beforeLoad: ({ params }) => {
    throw redirect({ to: '/topics/$topic/messages', params });
  },
});

const messages = createRoute({
  getParentRoute: () => topic,
  path: '/messages',
  validateSearch: stringParams(
    'from',
    'partition',
    'where',
    'since',
    'until',
    'key',
    'text',
    'header',
    'pointer',
    'equals',
    'readerVersion',
    'record',
    'produce',
    'file',
    'latest',
  ),
  component: lazyRouteComponent(() => import('../messages/MessagesTab'), 'MessagesTab'),
});

const partitions = createRoute({
  getParentRoute: () => topic,
  path: '/partitions',
  component: lazyRouteComponent(() => import('../topics/PartitionsTab'), 'PartitionsTab'),
});

const partition = createRoute({
  getParentRoute: () => topic,
  path: '/partitions/$partition',
  component: lazyRouteComponent(() => import('../topics/PartitionScreen'), 'PartitionScreen'),
});

const topicGroups = createRoute({
  getParentRoute: () => topic,
  path: '/groups',
  component: lazyRouteComponent(() => import('../topics/GroupsTab'), 'GroupsTab'),
});

const topicSchemas = createRoute({
  getParentRoute: () => topic,
  path: '/schemas',
  component: lazyRouteComponent(() => import('../schemas/SchemasTab'), 'SchemasTab'),
});

/** Keeps bookmarks working. */
const configuration = createRoute({
  getParentRoute: () => topic,
  path: '/configuration',
  validateSearch: stringParams('q'),
  beforeLoad: ({ params, search }) => {
    throw redirect({ to: '/topics/$topic/settings', params, search });
  },
});

const settings = createRoute({
  getParentRoute: () => topic,
  path: '/settings',
  validateSearch: stringParams('q'),
  component: lazyRouteComponent(() => import('../topics/SettingsTab'), 'SettingsTab'),
});

const groups = createRoute({
  getParentRoute: () => root,
  path: '/groups',
  validateSearch: stringParams('q', 'sort'),
  component: lazyRouteComponent(() => import('../groups/GroupsScreen'), 'GroupsScreen'),
});

const group = createRoute({
  getParentRoute: () => root,
  path: '/groups/$group',
  validateSearch: stringParams('reset', 'sort'),
  component: lazyRouteComponent(() => import('../groups/GroupScreen'), 'GroupScreen'),
});

const queues = createRoute({
  getParentRoute: () => root,
  path: '/queues',
  validateSearch: stringParams('q', 'sort', 'create'),
  component: lazyRouteComponent(() => import('../queues/QueuesScreen'), 'QueuesScreen'),
});

const queue = createRoute({
  getParentRoute: () => root,
  path: '/queues/$queue',
  validateSearch: stringParams('state'),
  component: lazyRouteComponent(() => import('../queues/QueueScreen'), 'QueueScreen'),
});

const schemas = createRoute({
  getParentRoute: () => root,
  path: '/schemas',
  validateSearch: stringParams('q', 'sort', 'deleted', 'id'),
  component: lazyRouteComponent(() => import('../schemas/SchemasScreen'), 'SchemasScreen'),
});

const subject = createRoute({
  getParentRoute: () => root,
  path: '/schemas/$subject',
  validateSearch: stringParams('version', 'compare'),
  component: lazyRouteComponent(() => import('../schemas/SubjectScreen'), 'SubjectScreen'),
});

const transactions = createRoute({
  getParentRoute: () => root,
  path: '/transactions',
  validateSearch: stringParams('q', 'sort'),
  component: lazyRouteComponent(() => import('../transactions/TransactionsScreen'), 'TransactionsScreen'),
});

const transaction = createRoute({
  getParentRoute: () => root,
  path: '/transactions/$transaction',
  component: lazyRouteComponent(() => import('../transactions/TransactionScreen'), 'TransactionScreen'),
});

const streams = createRoute({
  getParentRoute: () => root,
  path: '/streams',
  validateSearch: stringParams('q', 'sort'),
  component: lazyRouteComponent(() => import('../streams/StreamsScreen'), 'StreamsScreen'),
});

const application = createRoute({
  getParentRoute: () => root,
  path: '/streams/$application',
  validateSearch: stringParams('table', 'key'),
  component: lazyRouteComponent(() => import('../streams/ApplicationScreen'), 'ApplicationScreen'),
});

const nodes = createRoute({
  getParentRoute: () => root,
  path: '/nodes',
  component: lazyRouteComponent(() => import('../nodes/NodesScreen'), 'NodesScreen'),
});

const node = createRoute({
  getParentRoute: () => root,
  path: '/nodes/$node',
  component: lazyRouteComponent(() => import('../nodes/NodeScreen'), 'NodeScreen'),
});

const raft = createRoute({
  getParentRoute: () => root,
  path: '/raft',
  validateSearch: stringParams('from', 'type', 'index'),
  component: lazyRouteComponent(() => import('../raft/RaftScreen'), 'RaftScreen'),
});

const metrics = createRoute({
  getParentRoute: () => root,
  path: '/metrics',
  validateSearch: stringParams('node', 'minutes'),
  component: lazyRouteComponent(() => import('../metrics/MetricsScreen'), 'MetricsScreen'),
});

const users = createRoute({
  getParentRoute: () => root,
  path: '/users',
  validateSearch: stringParams('q', 'sort'),
  component: lazyRouteComponent(() => import('../users/UsersScreen'), 'UsersScreen'),
});

const access = createRoute({
  getParentRoute: () => root,
  path: '/access',
  validateSearch: stringParams('q'),
  component: lazyRouteComponent(() => import('../access/AccessScreen'), 'AccessScreen'),
});

const links = createRoute({
  getParentRoute: () => root,
  path: '/links',
  component: lazyRouteComponent(() => import('../links/LinksScreen'), 'LinksScreen'),
});

const quotas = createRoute({
  getParentRoute: () => root,
  path: '/quotas',
  component: lazyRouteComponent(() => import('../quotas/QuotasScreen'), 'QuotasScreen'),
});

const about = createRoute({
  getParentRoute: () => root,
  path: '/about',
  component: lazyRouteComponent(() => import('../about/AboutScreen'), 'AboutScreen'),
});

export const router = createRouter({
  routeTree: root.addChildren([
    home,
    live,
    topics,
    topic.addChildren([topicHome, messages, partitions, partition, topicGroups, topicSchemas, configuration, settings]),
    groups,
    group,
    queues,
    queue,
    schemas,
    subject,
    transactions,
    transaction,
    streams,
    application,
    nodes,
    node,
    raft,
    metrics,
    users,
    access,
    quotas,
    links,
    about,
  ]),
  basepath: `${nodeRoot}/console`,
  parseSearch: parseSearchParams,
  stringifySearch: formatSearchParams,
  scrollRestoration: true,
  defaultPreload: 'intent',
  defaultErrorComponent: ErrorPage,
});

declare module '@tanstack/react-router' {
  interface Register {
    router: typeof router;
  }
}
